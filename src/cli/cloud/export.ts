// hastack cloud export: the projects, users, networks, flavors and images of any cloud as a file that makes them in another.
import { indent } from '../../lib/text.ts';
import { quote } from '../../remote/shell.ts';
import { command } from '../command.ts';
import type { Call } from '../command.ts';
import { osCloudFlag, otherAccess } from '../other-cloud.ts';
import type { OsCloudFlag } from '../other-cloud.ts';
import { prepareRun } from '../run-input.ts';
import { specArgument } from '../spec-argument.ts';

interface ExportFlags extends OsCloudFlag {
  readonly output?: string;
}

export const cloudExportCommand = command<ExportFlags, [string]>({
  brief: 'Export the projects, networks and other resources of a cloud as YAML',
  usage: '[--os-cloud NAME] [--lab] [-o FILE] [SPEC]',
  description: ["Reads the cluster of the spec, or with --os-cloud any cloud in your clouds.yaml. Changes nothing. Passwords and",
"image data are not exported; other omissions are listed. `hastack apply --cloud FILE` creates the resources in",
"another cloud. The format is that of `cloud:` in a spec."].join('\n'),
  examples: [
    { command: 'hastack cloud export --os-cloud old -o old.yaml', does: 'from a cloud deployed by another tool' },
    { command: 'hastack cloud export', does: 'prints that of ./cluster.yaml' },
  ],
  uses: ['lab', 'state'],
  flags: {
    osCloud: osCloudFlag,
    output: { kind: 'parsed', parse: (text: string) => text, optional: true, placeholder: 'FILE', brief: 'Where to write it; printed unless given' },
  },
  aliases: { o: 'output' },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: exportCloud,
}); // prettier-ignore

async function exportCloud(call: Call<ExportFlags>, spec: string): Promise<number> {
  const { flags, world } = call;
  const { output, osCloud } = flags;
  const [{ exportFlow }, { foundInCloud }, { writeCloud }] = await Promise.all([
    import('../../operations/cloud/flow.ts'),
    import('../../operations/cloud/cloud-objects.ts'),
    import('../../spec/cloud/write.ts'),
  ]);
  let name: string;
  let found: Awaited<ReturnType<typeof exportFlow>>;
  if (osCloud === undefined) {
    const prepared = await prepareRun(call, { spec, command: 'cloud export', emit: () => undefined });
    if ('entered' in prepared) return prepared.entered;
    name = prepared.input.cluster.name;
    found = await exportFlow(prepared.input);
  } else {
    const access = await otherAccess(call);
    name = access.owner;
    found = await foundInCloud(access);
  }
  const { text, missing } = writeCloud(name, found);
  if (flags.json) {
    world.stdout.write(`${JSON.stringify({ text, missing })}\n`);
    return 0;
  }
  if (output === undefined) world.stdout.write(text);
  else {
    await world.files.write(output, text, { exclusive: true });
    world.stdout.write(`wrote ${quote(output)}\n`);
  }
  if (missing.length > 0) world.stderr.write(`not in it:\n${indent(missing.join('\n'))}\n`);
  return 0;
}
