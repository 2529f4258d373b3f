// How busy every host is, asked over connections of its own, and only while somebody looks at it.
import type { HostUse } from '../console/contract/hosts.ts';
import { MARK_DIRECTORY, markName } from '../engine/marks.ts';
import type { Script } from '../model/resource.ts';
import type { RunInput } from '../run/run.ts';
import { sh } from '../remote/shell.ts';
import { HostLooks } from './host-looks.ts';

const EVERY_MS = 5000;

/** Each line begins with what it is about. Manuals: proc_loadavg(5), proc_meminfo(5), df(1), systemctl(1). */
const SCRIPT: Script = {
  text: [
    'echo "load $(cat /proc/loadavg)"',
    'echo "up $(cat /proc/uptime)"',
    'echo "processors $(nproc)"',
    'echo "kernel $(uname -r)"',
    "sed -n 's/^MemTotal: */total /p; s/^MemAvailable: */available /p' /proc/meminfo",
    // The root whatever it is made of; below /run are only files of others.
    "df -P / | sed '1d; s/^/disk /'",
    "df -P -x tmpfs -x devtmpfs -x overlay -x squashfs -x efivarfs 2>/dev/null | sed '1d; / \\/$/d; / \\/run\\//d; s/^/disk /'",
    // Left by `hastack maintenance`.
    sh`ls ${MARK_DIRECTORY} 2>/dev/null | sed -n ${`s/^${markName('drained', '')}/out /p`}`,
    "systemctl --failed --plain --no-legend --no-pager | sed 's/^/failed /'",
  ].join('\n'),
  timeout: 15,
};

export function parseUse(name: string, text: string): HostUse {
  const lines = text.split('\n').map((line) => line.trim().split(/\s+/));
  const all = (word: string): readonly (readonly string[])[] =>
    lines.filter(([first]) => first === word).map((line) => line.slice(1));
  const number = (word: string): number => Number(all(word)[0]?.[0] ?? 0);
  const [total, available] = [number('total') / 1024, number('available') / 1024];
  return {
    name,
    upSeconds: Math.floor(number('up')),
    load: number('load'),
    processors: number('processors'),
    memoryMiB: Math.round(total),
    memoryUsedMiB: Math.round(total - available),
    // File system, blocks, used, available, capacity, place.
    disks: all('disk').flatMap(([, , used = '0', free = '0', , path = '']) => {
      const size = Number(used) + Number(free);
      return size === 0 ? [] : [{ path, used: Number(used) / size }];
    }),
    failedUnits: all('failed').flatMap(([unit = '']) => (unit === '' ? [] : [unit])),
    isOut: all('out').length > 0,
    kernel: all('kernel')[0]?.[0] ?? '',
  };
}

export class HostUses extends HostLooks<HostUse> {
  constructor(input: RunInput) {
    super(input, {
      hosts: input.cluster.hosts.map(({ name }) => name),
      look: async (session, stop) => parseUse(session.host, (await session.run(SCRIPT, stop)).stdout),
      every: EVERY_MS,
    });
  }

  /** Hosts come as they answer. */
  async now(): Promise<ReadonlyMap<string, HostUse>> {
    const views = await this.views();
    return new Map(views.flatMap(({ host, seen }) => (seen === undefined ? [] : [[host, seen] as const])));
  }
}
