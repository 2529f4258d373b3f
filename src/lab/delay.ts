// Slow networks: what a twin sends and is sent on a network arrives later. Not every kernel has netem, so the cable of such a
// twin leads to a bridge of its own, and from there through a program that holds frames back to where it was plugged in before.
// Frames stay in order, as on one line. Every change starts the programs anew, which loses what they hold.
// Manuals: the kernel's Documentation/networking/tuntap.rst; tc-netem(8) for what delay and jitter mean.
import delayProgram from '#programs/lab/delay.pl';
import { launch } from './command.ts';
import type { Lab } from './context.ts';
import type { ActiveFault } from './fault-state.ts';
import { digest } from './names.ts';
import { batch, inLab, links } from './namespace.ts';
import { processesRunning, signalProcess } from './processes.ts';
import { type Nic, type Topology, nicsOn } from './topology.ts';

interface Detour {
  readonly nic: Nic;
  /** Milliseconds in each direction; jitter to both sides of it. */
  readonly delay: number;
  readonly jitter: number;
}

interface DetourLinks {
  readonly bridge: string;
  /** In that bridge, and in the one of the others. */
  readonly near: string;
  readonly far: string;
}

/** By the lab's end of the cable; of several faults on one cable the last counts. */
export function detours(faults: readonly ActiveFault[], topology: Topology): ReadonlyMap<string, Detour> {
  return new Map(
    faults.flatMap(({ fault }) => {
      if (fault.kind !== 'loss' || fault.delay === undefined) return [];
      const { delay, jitter = 0 } = fault;
      return nicsOn(topology, fault.host, fault.network).map((nic) => [nic.link, { nic, delay, jitter }] as const);
    }),
  );
}

/** The bridge where each cable belongs. */
export function plugsOf(faults: readonly ActiveFault[], topology: Topology): ReadonlyMap<string, string> {
  const slow = detours(faults, topology);
  return new Map(
    topology.nics.map(({ link, bridge }) => [link, slow.has(link) ? detourLinks(link).bridge : bridge] as const),
  );
}

export function detourLinks(link: string): DetourLinks {
  const id = digest(link, 10);
  return { bridge: `late-${id}`, near: `d-${id}-n`, far: `d-${id}-f` };
}

/** Makes programs, taps and bridges match the faults; the cables themselves are plugged in afterwards (twin.ts). */
export async function applyDelays(lab: Lab, faults: readonly ActiveFault[]): Promise<void> {
  const wanted = detours(faults, lab.topology);
  const present = new Set((await links(lab.names)).map(({ name }) => name));
  (await processesRunning(MARK, lab.names.netns)).forEach((id) => signalProcess(id, 'SIGKILL'));
  const lines = lab.topology.nics.flatMap((nic) => {
    const names = detourLinks(nic.link);
    if (wanted.has(nic.link)) return present.has(names.bridge) ? [] : makingOf(nic, names);
    return [names.near, names.far, names.bridge]
      .filter((name) => present.has(name))
      .map((name) => `link delete ${name}`);
  });
  if (lines.length > 0) await batch(lab.names, lines);
  for (const { nic, delay, jitter } of wanted.values()) {
    const { near, far } = detourLinks(nic.link);
    const parameters = [MARK, lab.names.netns, delay, jitter, near, far].map(String);
    launch(inLab(lab.names, ['perl', '-e', HOLD_BACK, ...parameters]), `${lab.paths.root}/delay.log`);
  }
}

function makingOf(nic: Nic, { bridge, far, near }: DetourLinks): readonly string[] {
  return [
    `link add name ${bridge} type bridge stp_state 0 forward_delay 0 mcast_snooping 0`,
    `tuntap add dev ${near} mode tap`,
    `tuntap add dev ${far} mode tap`,
    // Nobody speaks there but the twin.
    ...[bridge, near, far].map((name) => `link set dev ${name} addrgenmode none mtu ${nic.mtu}`),
    `link set dev ${near} master ${bridge} up`,
    `link set dev ${far} master ${nic.bridge} up`,
    `link set dev ${bridge} up`,
  ];
}

const MARK = 'hastack-delay';

/** Perl, for it is on every Debian and can open a tap. ioctl TUNSETIFF with IFF_TAP | IFF_NO_PI, see linux/if_tun.h. */
const HOLD_BACK = delayProgram;
