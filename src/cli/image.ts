// hastack image: unattended Debian installer ISOs for the hosts of the spec.
import { openSpec } from './checked-spec.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { limitOf } from './limit.ts';
import { keyFlag, operatorKey } from './public-key.ts';
import { specArgument } from './spec-argument.ts';
import { asTyped } from './as-typed.ts';

interface ImageFlags {
  readonly to?: string;
  readonly key?: string;
  readonly erase?: boolean;
  readonly console?: string;
}

export const imageCommand = command<ImageFlags, [string]>({
  brief: 'Write an unattended Debian installer ISO for each host',
  usage: '[--to DIR] [--limit HOSTS] [--key FILE] [--erase] [--console PORT] [SPEC]',
  description: [
    "Each ISO boots by BIOS or UEFI and installs Debian 13 from the mirror, with the host's name, its management address and",
    'your SSH key. It holds no secret. It writes only to the disk that hosts.NAME.systemDisk names, and only if that is empty;',
    'otherwise it stops and lists the disks. The installed host shows its SSH host key on the console: compare it when',
    '`hastack host authorize` asks. Needs the packages xorriso, mtools and cpio, but not root.',
  ].join('\n'),
  examples: [
    { command: 'hastack image --to isos', does: 'one ISO for each host of ./cluster.yaml' },
    { command: 'hastack image --limit srv3 --erase', does: 'for a host whose system disk holds an old system' },
    { command: 'hastack image --console ttyS1', does: 'shows the installer on serial-over-LAN' },
  ],
  uses: ['limit'],
  flags: {
    to: {
      kind: 'parsed',
      parse: String,
      optional: true,
      placeholder: 'DIR',
      brief: 'Where to write them; here unless given',
    },
    key: keyFlag,
    erase: toggle('The ISO overwrites the system disk without asking, even if it holds data'),
    console: {
      kind: 'parsed',
      parse: parsePort,
      optional: true,
      placeholder: 'PORT',
      brief: 'Serial console, at 115200 baud',
    },
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: image,
});

function parsePort(text: string): string {
  if (!/^ttyS\d$/.test(text)) throw new Error('is not a serial port such as ttyS0');
  return text;
}

async function image({ flags, world }: Call<ImageFlags>, spec: string): Promise<void> {
  const { cluster, loaded, doubts } = await openSpec('image', spec);
  world.stderr.write(doubts);
  const { limit } = limitOf(cluster, flags.limit);
  const { imageFlow } = await import('../operations/image/flow.ts');
  const images = await imageFlow({
    cluster,
    hosts: cluster.hosts.filter(({ name }) => limit?.includes(name) ?? true),
    locate: loaded.positionOf,
    to: flags.to ?? '.',
    key: await operatorKey(world, cluster.ssh, flags.key),
    erase: flags.erase ?? false,
    console: flags.console,
    random: world.randomBytes,
    progress: (message) => world.stderr.write(`${message}\n`),
    signal: world.interruptible(),
  });
  const lines = images.map(({ host, file, systemDisk }) =>
    systemDisk === null
      ? `${file}: only lists the disks, because hosts.${host}.systemDisk is not set`
      : `${file}: installs ${host} on ${systemDisk}${flags.erase ? ', ERASING it without asking' : ' if that is empty'}`,
  );
  const next =
    'Boot each server from its ISO, then run `hastack host authorize` and compare the host key with its console.';
  world.stdout.write(
    flags.json ? `${JSON.stringify({ images })}\n` : asTyped([...lines, next, ''].join('\n'), world.env),
  );
}
