// The shell of updates: what Debian has that a host has not, and its installation. Configuration files stay as they are.
// Package lists are refreshed when they are older than a day. Manuals: apt-get(8), dpkg(1)
import { APT_FUNCTIONS } from './packages-scripts.ts';

/** What waits on a host. */
export interface Waiting {
  /** Names of packages. */
  readonly updates: readonly string[];
  /** Version of a kernel that is installed and does not run yet, or not with its new parameters. */
  readonly kernel: string | undefined;
}

/** Exists from a change of the kernel's parameters until the next boot. */
export const NEW_PARAMETERS = '/run/hastack-new-kernel-parameters';

/** Containers share the kernel of their machine, and have none installed. */
export const WAITING = {
  text: `${APT_FUNCTIONS}
lists_are_fresh || update_lists
patiently $apt --simulate --with-new-pkgs upgrade || fail
printf '%s\\n' "$out" | sed -n 's/^Inst \\([^ ]*\\) .*/update \\1/p'
newest=$(for image in /boot/vmlinuz-*; do [ ! -e "$image" ] || echo "\${image#/boot/vmlinuz-}"; done | sort -V | tail -n 1)
[ -z "$newest" ] || [ "$newest" = "$(uname -r)" ] || echo "kernel $newest"
[ ! -e ${NEW_PARAMETERS} ] || echo "kernel $(uname -r) with new parameters"
`,
  timeout: 600,
} as const;

export function parseWaiting(output: string): Waiting {
  const lines = output.split('\n').map((line) => line.split(' '));
  return {
    updates: lines.flatMap(([what, name = '']) => (what === 'update' ? [name] : [])),
    kernel: lines
      .find(([what]) => what === 'kernel')
      ?.slice(1)
      .join(' '),
  };
}

/** Units that a new package brings are started by nobody: the next `apply` knows them. */
export const UPDATE = {
  text: `${APT_FUNCTIONS}
finish_interrupted
lists_are_fresh || update_lists
patiently $apt --with-new-pkgs --no-install-recommends -o Dpkg::Options::=--force-confold -o Dpkg::Options::=--force-confdef upgrade || fail
printf '%s\\n' "$out" | grep -E '^[0-9]+ upgraded' || echo 'all packages are up to date'
`,
  timeout: 3600,
} as const;
