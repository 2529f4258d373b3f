// The machine and its Debian: version, name, memory, processor flags, container or not.
// Manuals: os-release(5), systemd-detect-virt(1), proc_meminfo(5).
import type { Gatherer } from './gatherer.ts';
import { END, linesOf, wholeLines } from './gatherer.ts';

export interface SystemFacts {
  /** `debian`; empty when unknown. */
  readonly distribution: string;
  /** `13`; empty on testing and unstable. */
  readonly version: string;
  readonly codename: string;
  readonly machineId: string;
  /** What the kernel has, or the limit of the container where that can be seen. */
  readonly memoryMiB: number;
  /** vmx or svm: the processor can run virtual machines. */
  readonly virtualisation: boolean;
  readonly kvm: boolean;
  readonly watchdog: boolean;
  /** /dev/watchdog reports a timeout and does not reset the host. */
  readonly alarmOnlyWatchdog?: true;
  /** `systemd-nspawn`, `lxc`, … when it is a container. */
  readonly container: string | undefined;
}

export const WATCHDOG_SYSFS = '/sys/class/watchdog/watchdog0';

/** A shell condition: Intel AMT's device, or any with WDIOF_ALARMONLY. A container's sysfs describes its host's device. */
export const IS_ALARM_ONLY = `{ ! systemd-detect-virt --quiet --container && { grep -qsx iamt_wdt ${WATCHDOG_SYSFS}/identity ||
  [ $(($(cat ${WATCHDOG_SYSFS}/options 2>/dev/null || echo 0) & 0x400)) != 0 ]; }; }`;

const SCRIPT = `( . /etc/os-release; printf 'id %s\\nversion %s\\ncodename %s\\n' "$ID" "\${VERSION_ID:-}" "\${VERSION_CODENAME:-}" )
printf 'machine-id %s\\n' "$(cat /etc/machine-id 2>/dev/null)"
sed -n 's/^MemTotal: *\\([0-9]*\\) kB$/memory \\1/p' /proc/meminfo
[ ! -r /sys/fs/cgroup/memory.max ] || printf 'limit %s\\n' "$(cat /sys/fs/cgroup/memory.max)"
printf 'flags %s\\n' "$(grep -m 1 -ow -E 'vmx|svm' /proc/cpuinfo | head -n 1)"
[ ! -c /dev/kvm ] || echo 'kvm yes'
[ ! -c /dev/watchdog ] || echo 'watchdog yes'
if ${IS_ALARM_ONLY}; then echo 'alarm-only yes'; fi
printf 'container %s\\n' "$(systemd-detect-virt --container 2>/dev/null)"
echo ${END}
`;

export const system: Gatherer<SystemFacts> = {
  read: () => ({ text: SCRIPT, timeout: 10 }),
  parse(output) {
    const lines = wholeLines(output);
    const one = (word: string): string => linesOf(lines, word)[0]?.trim() ?? '';
    const memory = Number(one('memory')) / 1024;
    if (!(memory > 0)) throw new Error('/proc/meminfo shows no MemTotal');
    const limit = Number(one('limit')) / 1024 / 1024;
    const container = one('container');
    return {
      distribution: one('id'),
      version: one('version'),
      codename: one('codename'),
      machineId: one('machine-id'),
      memoryMiB: Math.floor(limit > 0 ? Math.min(limit, memory) : memory),
      virtualisation: one('flags') !== '',
      kvm: one('kvm') === 'yes',
      watchdog: one('watchdog') === 'yes',
      ...(one('alarm-only') === 'yes' ? { alarmOnlyWatchdog: true } : {}),
      container: container === '' || container === 'none' ? undefined : container,
    };
  },
};
