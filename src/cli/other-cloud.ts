// A cloud that hastack did not deploy: what it shall hold stands in a file by itself, the log-in in clouds.yaml, where the
// stock client looks for it.
import { dirname, join } from 'node:path';
import { HastackError, formatPosition } from '../model/error.ts';
import type { Emit } from '../model/event.ts';
import type { CloudLogin } from '../openstack/clouds-file.ts';
import type { CloudAccess, CloudWork } from '../operations/cloud/cloud-objects.ts';
import { courseDay } from '../spec/cloud/courses.ts';
import type { Call } from './command.ts';
import { stateDirectory } from './state-directory.ts';
import type { World } from './world.ts';

export interface OsCloudFlag {
  readonly osCloud?: string;
}

export const osCloudFlag = {
  kind: 'parsed',
  parse: (text: string) => text,
  optional: true,
  placeholder: 'NAME',
  brief: 'Entry in clouds.yaml of a cloud deployed by another tool',
} as const;

/** A spec says what the cluster is called; a file with nothing but objects does not. */
export async function isClusterSpec(world: Pick<World, 'files'>, file: string): Promise<boolean> {
  const text = await world.files.readIfThere(file);
  return text === undefined || /^["']?(?:cluster|hosts)["']?\s*:/m.test(text);
}

export async function otherCloud(call: Call<OsCloudFlag>, file: string, emit: Emit): Promise<CloudWork> {
  const { world, flags } = call;
  const [{ loadCloudFile }, { wantedObjects }] = await Promise.all([
    import('../spec/load.ts'),
    import('../spec/cloud/objects.ts'),
  ]);
  const today = courseDay(world.clock.now());
  const { file: parsed, findings } = await loadCloudFile(file, today);
  const wrong = findings.filter(({ severity }) => severity === 'critical');
  const [first] = wrong;
  if (parsed === undefined || first !== undefined) {
    throw new HastackError({
      code: 'spec-invalid',
      message: wrong
        .map(({ at, message, remediation }, index) => `${index === 0 ? '' : `${formatPosition(at)}: `}${message} ${remediation}`)
        .join('\n'),
      hint: `correct ${first?.at.file ?? file}`,
      ...(first === undefined ? {} : { at: first.at }),
    });
  } // prettier-ignore
  if (parsed.name === undefined) throw nameless(file);
  for (const { at, message, remediation } of findings.filter(({ severity }) => severity === 'warning'))
    emit({ event: 'warning', message: `${formatPosition(at)}: ${message} ${remediation}` });
  const access = await otherAccess(call);
  return {
    ...access,
    owner: parsed.name,
    wanted: wantedObjects({ files: [parsed], networks: [], today }),
    graceDays: parsed.spec.graceDays,
    stateRoot: stateDirectory({ spec: file, cluster: parsed.name, state: flags.state }),
    random: world.randomBytes,
    emit,
  };
}

/** `owner` is its name in clouds.yaml. */
export async function otherAccess(call: Call<OsCloudFlag>): Promise<CloudAccess> {
  const { world } = call;
  const { name, login, caFile } = await logInTo(call);
  return {
    login,
    trust: caFile === undefined ? {} : { ca: await world.files.read(caFile) },
    owner: name,
    clock: world.clock,
    signal: world.interruptible(),
  };
}

async function logInTo({ flags, world }: Call<OsCloudFlag>): Promise<CloudLogin> {
  const { cloudLogin } = await import('../openstack/clouds-file.ts');
  const { env, files } = world;
  const home = env['XDG_CONFIG_HOME'] ?? join(env['HOME'] ?? '/root', '.config');
  const places = ['clouds.yaml', join(home, 'openstack', 'clouds.yaml'), '/etc/openstack/clouds.yaml'];
  const named = env['OS_CLIENT_CONFIG_FILE'];
  for (const file of named === undefined ? places : [named]) {
    // oxlint-disable-next-line no-await-in-loop
    const text = await files.readIfThere(file);
    if (text === undefined) continue;
    // oxlint-disable-next-line no-await-in-loop
    const secure = await files.readIfThere(join(dirname(file), 'secure.yaml'));
    return cloudLogin({ file, text, secure }, flags.osCloud ?? env['OS_CLOUD']);
  }
  throw new HastackError({
    code: 'usage',
    message: `there is no clouds.yaml: looked at ${(named === undefined ? places : [named]).join(', ')}`,
    hint: 'Horizon gives you one: API Access, Download OpenStack RC File, OpenStack clouds.yaml File',
  });
}

function nameless(file: string): HastackError {
  return new HastackError({
    code: 'spec-invalid',
    at: { file, line: 1 },
    message: 'this file has no name, which hastack needs to recognise the objects that it created',
    hint: 'write a first line like `name: physics`, and keep it; no other file for this cloud may have the same',
  });
}
