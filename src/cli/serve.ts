// hastack serve: the console, a page that says whether the cloud is safe and what the next failure would cost.
import { dirname, join } from 'node:path';
import { HastackError } from '../model/error.ts';
import type { RunInput } from '../run/run.ts';
import type { AccessRole } from '../server/access.ts';
import type { Cloud } from '../server/cloud.ts';
import type { ConsoleOptions } from '../server/console.ts';
import type { Names, Place } from '../server/place.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { programOf } from './drill.ts';
import { imageFor } from './guest-image.ts';
import { prepareRun } from './run-input.ts';
import { specArgument } from './spec-argument.ts';

interface ServeFlags {
  readonly listen?: string;
  readonly certificate?: string;
  readonly key?: string;
  readonly keystone?: boolean;
  readonly socket?: string;
}

const text = (placeholder: string, brief: string) =>
  ({ kind: 'parsed', parse: (value: string) => value, optional: true, placeholder, brief }) as const;

export const serveCommand = command<ServeFlags, [string]>({
  brief: 'Start the web console',
  usage: '[--listen ADDRESS:PORT] [--certificate FILE --key FILE] [--keystone] [--lab] [SPEC]',
  description: [
    'Prints single-use login links. The console shows live health and the impact of losing each server. It listens on',
    "localhost; with --listen it uses TLS, with your certificate or one from the cluster's CA.",
    'The role act may also repair, run drills, update and reboot servers one at a time, and start, stop and',
    'live-migrate instances. Ctrl-C stops the console.',
  ].join('\n'),
  examples: [
    { command: 'hastack serve', does: 'on this machine only, port 8470' },
    { command: 'hastack serve --lab', does: 'the twins' },
    { command: 'ssh -L 8470:127.0.0.1:8470 operator@jump hastack serve', does: 'on another machine, seen on this one' },
    { command: 'hastack serve --listen 10.0.0.5:8470', does: 'for everybody in that network who has a link' },
    { command: 'hastack serve --listen 10.0.0.5:8470 --keystone', does: 'for a team: with their names and passwords' },
  ],
  uses: ['lab', 'state'],
  flags: {
    listen: text('ADDRESS:PORT', 'Address to listen on; 127.0.0.1:8470 unless given'),
    certificate: text('FILE', 'With --listen: certificate and chain, PEM; one of the cluster unless given'),
    key: text('FILE', 'Its key, PEM'),
    keystone: toggle('Also accept Keystone logins: admins of the project admin may act, its readers only view'),
    socket: { ...text('PATH', 'Listen there: how a console inside the lab is reached'), hidden: true },
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: serve,
});

async function serve(call: Call<ServeFlags>, spec: string): Promise<number> {
  const { flags, world } = call;
  const [{ openConsole }, { cloudOf }, { parsePlace, USUAL_PLACE }] = await Promise.all([
    import('../server/console.ts'),
    import('../server/cloud.ts'),
    import('../server/place.ts'),
  ]);
  const place = flags.listen === undefined ? USUAL_PLACE : placeOf(flags.listen, parsePlace);
  if (flags.lab === true && flags.socket === undefined) return serveTwins(call, spec, place);
  const prepared = await prepareRun(call, { spec, command: 'serve', emit: () => undefined });
  if ('entered' in prepared) return prepared.entered;
  const { input } = prepared;
  const { names, tls } = await identityOf(call, input, place);
  const opened = await openConsole({
    input,
    ...(await behindOf(call, input, await cloudOf(input))),
    listen: flags.socket === undefined ? place : { socket: flags.socket },
    isOurs: names.isOurs,
    ...(tls === undefined ? {} : { tls }),
    script: await world.files.read(join(dirname(world.program.at(-1) ?? ''), 'console.js')),
    version: await world.version(),
    on: {
      entered(role, from, user) {
        world.stderr.write(letIn(role, from, user));
        if (user === undefined) say(role);
      },
      // What only looks can be ended at any moment; maintenance puts its things in order first.
      working: (isWorking) => void (isWorking ? world.interruptible() : world.endAtOnce(0)),
      failed: (error) => world.stderr.write(`error: ${error instanceof Error ? (error.stack ?? '') : String(error)}\n`),
    },
  });
  const shown = names.shown.includes(':') ? `[${names.shown}]` : names.shown;
  const address = `${tls === undefined ? 'http' : 'https'}://${shown}:${flags.socket === undefined ? opened.port : place.port}`;
  const say = (role: AccessRole): void => {
    const link = `${address}/log-in?token=${opened.invite(role)}`;
    world.stdout.write(flags.json ? `${JSON.stringify({ role, link })}\n` : `  to ${role.padEnd(5)}${link}\n`);
  };
  if (!flags.json) world.stdout.write(`The console of ${input.cluster.name}. ${HOW}\n`);
  say('act');
  say('look');
  // It only looks: nothing has to be put in order when it is interrupted.
  world.endAtOnce(0);
  await new Promise((resolve) => {
    input.signal?.addEventListener('abort', resolve);
  });
  await opened.close();
  return 0;
}

async function behindOf(
  call: Call<ServeFlags>,
  input: RunInput,
  cloud: Cloud | undefined,
): Promise<Pick<ConsoleOptions, 'cloud' | 'twins' | 'drilling' | 'checkPassword'>> {
  const [{ TWIN_TOLERANCE }, { given }] = await Promise.all([
    import('./drill-options.ts'),
    import('../server/routes/cloud.ts'),
  ]);
  const twins = call.flags.lab === true;
  const keystone = call.flags.keystone === true ? given(cloud) : undefined;
  return {
    cloud,
    twins,
    drilling: {
      program: programOf(call),
      tolerance: twins ? TWIN_TOLERANCE : 1,
      image: async () => imageFor({}, input),
    },
    ...(keystone !== undefined && { checkPassword: async (password) => keystone.visitor(password) }),
  };
}

const HOW = 'Each link lets one browser in, once; then a new one comes.';

/** No browser reaches the twins: the console runs among them, and this process is its door. */
async function serveTwins(call: Call<ServeFlags>, spec: string, place: Place): Promise<number> {
  const [{ openTwins }, { entryToLab }, { openRelay }] = await Promise.all([
    import('./lab/twins.ts'),
    import('../lab/enter.ts'),
    import('../server/relay.ts'),
  ]);
  const { world, argv } = call;
  const { lab } = await openTwins(call, spec, 'serve');
  const relay = await openRelay(place);
  try {
    const entry = entryToLab(lab, [...world.program.slice(1), ...argv, '--socket', relay.socket]);
    if (entry !== undefined) return await world.attach(entry);
    throw new HastackError({ code: 'refused', message: 'this is inside the lab already', hint: 'begin outside of it' });
  } finally {
    relay.close();
  }
}

function placeOf(given: string, parse: (text: string) => Place): Place {
  try {
    return parse(given);
  } catch (cause) {
    throw new HastackError({
      code: 'usage',
      message: `--listen ${given}: it ${(cause as Error).message}`,
      hint: 'leave it out to be reached from this machine only',
      cause,
    });
  }
}

interface ConsoleIdentity {
  readonly names: Names;
  readonly tls?: { readonly certificate: string; readonly key: string };
}

async function identityOf({ flags, world }: Call<ServeFlags>, input: RunInput, place: Place): Promise<ConsoleIdentity> {
  const { isLoopback, loopbackNames, namesHere, namesOf } = await import('../server/place.ts');
  const { certificate, key } = flags;
  if ((certificate === undefined) !== (key === undefined)) {
    throw new HastackError({
      code: 'usage',
      message: '--certificate and --key belong together',
      hint: 'give both files, or neither',
    });
  }
  if (certificate !== undefined && key !== undefined) {
    const tls = { certificate: await world.files.read(certificate), key: await world.files.read(key) };
    return { names: namesOf(tls.certificate, place), tls };
  }
  if (isLoopback(place.address)) return { names: loopbackNames(place) };
  const { consoleCertificate } = await import('../run/identity/console-certificate.ts');
  const tls = await consoleCertificate(input, { commonName: 'hastack console', ...namesHere(place) });
  return { names: namesOf(tls.certificate, place), tls };
}

/** Through the relay of a lab nobody has an address. */
function letIn(role: AccessRole, from: string, user: string | undefined): string {
  return `${user === undefined ? 'a browser' : JSON.stringify(user)}${from === '' ? '' : ` at ${from}`} was let in, to ${role}\n`;
}
