// One twin host: a systemd-nspawn container, a kernel of its own (kernel-twin.ts) or a machine (machine.ts). It is started,
// found and killed here.
// The twin's disk and root are mounted in a mount namespace of its own, which goes with its last process: no
// kill at any moment leaves a mount or a loop device. Found again from the system alone: its processes are in
// its cgroup, its init (or its kernel) is the one that is number 1 in its own process namespace.
// Contained (decision 4): no setting of the clock, no kernel modules, limited memory and disk.
// Manuals: systemd-nspawn(1), unshare(1), pid_namespaces(7).
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { HastackError } from '../model/error.ts';
import { cgroupProcesses, createTwinCgroup, removeCgroup } from './cgroup.ts';
import { command, lastLines, launch } from './command.ts';
import { type Lab, type Twin, readJson, requireUp, twinOf } from './context.ts';
import { cutLinks, readFaults } from './fault-state.ts';
import { rootDisk } from './kernel-root.ts';
import { consoleLink, kernelProgram, writeBootFiles } from './kernel-twin.ts';
import { plugsOf } from './delay.ts';
import { EMULATOR_MIB, machineProgram, setCarriers } from './machine.ts';
import { batch, inLab, links } from './namespace.ts';
import type { TwinSettings } from './prepare.ts';
import { START_CONTAINER, START_KERNEL, START_MACHINE } from './start-script.ts';
import type { Nic } from './topology.ts';
import { waitFor } from './wait.ts';
import { writeWatchdog } from './watchdog.ts';

const START_SECONDS = 30;
const STOP_SECONDS = 30;
/** A controller of the whole cloud starts its services for about three minutes on two cores. */
const YIELD_SECONDS = 300;
/** What a kernel of its own takes on this machine besides the memory that it gives its programs. */
const KERNEL_MIB = 512;

/**
 * Starts the twin with its cables plugged in; does not wait for it to boot. With `yielding` its processes come after those of
 * the others until its services have started (docs/design/0027).
 */
export async function startTwin(lab: Lab, twin: Twin, { yielding }: { readonly yielding: boolean }): Promise<void> {
  const { memoryMiB } = requireUp(lab);
  const settings = await readJson<TwinSettings>(twin.paths.settings);
  if (settings === undefined) throw notPrepared(twin);
  await diskIsFree(lab, twin);
  await unplug(lab, twin);
  await removeCgroup(lab.names.cgroup, twin.host.name);
  const own = settings.machine === true ? EMULATOR_MIB : settings.kernel === undefined ? 0 : KERNEL_MIB;
  const group = await createTwinCgroup(lab.names.cgroup, twin.host.name, memoryMiB + own);
  await rm(twin.paths.console, { force: true });
  const { script, parameters } = await startOf(lab, twin, settings);
  const common = [group.launcher, group.container, group.memory ?? '', String(yielding ? YIELD_SECONDS : 0)];
  const isolated = ['unshare', '--mount', '--propagation', 'slave', 'sh', '-eu', '-c', script, 'twin'] as const;
  launch(inLab(lab.names, [...isolated, ...common, ...parameters]), twin.paths.console);
  await waitForCables(lab, twin, settings);
  await plugIn(lab);
}

interface Start {
  readonly script: string;
  readonly parameters: readonly string[];
}

async function startOf(lab: Lab, twin: Twin, settings: TwinSettings): Promise<Start> {
  const { memoryMiB } = requireUp(lab);
  const { kernel, layers, machine } = settings;
  if (machine === undefined && kernel === undefined) return containerStart(lab, twin, settings);
  await createTaps(lab, twin);
  if (kernel !== undefined) return kernelStart(lab, twin, { kernel, layers, memoryMiB });
  const program = await machineProgram(lab, twin, { nics: nicsOfTwin(lab, twin), memoryMiB });
  const root = [twin.paths.merged, layers.join(':'), twin.paths.root, lab.names.consoleDir];
  return { script: START_MACHINE, parameters: [...root, ...program] };
}

/**
 * nspawn makes its cables itself; these stay while a kernel restarts.
 * The twin lacks CAP_NET_ADMIN: some kernels then let it open only a tap that it owns.
 */
async function createTaps(lab: Lab, twin: Twin): Promise<void> {
  const [console, taps] = [consoleLink(twin.host.name), nicsOfTwin(lab, twin).map(({ link }) => link)];
  await batch(lab.names, [
    ...[...taps, console].map((name) => `tuntap add dev ${name} mode tap user 0`),
    `link set dev ${console} up`,
    `address add fe80::1/64 dev ${console} nodad`,
  ]);
}

async function containerStart(lab: Lab, twin: Twin, { layers }: TwinSettings): Promise<Start> {
  const { disk, merged, writable } = twin.paths;
  const program = ['systemd-nspawn', ...nspawnParameters(lab, twin, nicsOfTwin(lab, twin))];
  const watchdog = (await writeWatchdog(lab, twin)) ?? '';
  return { script: START_CONTAINER, parameters: [disk, writable, merged, layers.join(':'), watchdog, ...program] };
}

async function kernelStart(
  lab: Lab,
  twin: Twin,
  { kernel, layers, memoryMiB }: { kernel: string; layers: readonly string[]; memoryMiB: number },
): Promise<Start> {
  const { boot, disk, merged, spare } = twin.paths;
  const nics = nicsOfTwin(lab, twin);
  await writeBootFiles(lab, twin, nics);
  const root = [boot, merged, layers.join(':'), kernel, String(memoryMiB), disk, spare, await rootDisk(lab, layers)];
  const place = lab.cluster.hosts.findIndex(({ name }) => name === twin.host.name);
  const program = kernelProgram(twin, nics, { memoryMiB, processor: place % availableParallelism() });
  return { script: START_KERNEL, parameters: [...root, ...program] };
}

function nspawnParameters(lab: Lab, twin: Twin, nics: readonly Nic[]): readonly string[] {
  const virtualization = twin.host.roles.includes('compute') || twin.host.roles.includes('network');
  return [
    '--quiet',
    '--boot',
    '--register=no',
    '--keep-unit',
    `--directory=${twin.paths.merged}`,
    `--machine=${lab.names.id}-${twin.host.name}`.slice(0, 74),
    `--hostname=${twin.host.name}`,
    '--link-journal=no',
    '--resolv-conf=off',
    '--timezone=off',
    '--private-network',
    '--capability=CAP_NET_ADMIN,CAP_IPC_LOCK',
    // Open vSwitch in user space and qemu's taps.
    ...(virtualization ? ['--bind=/dev/net/tun'] : []),
    '--drop-capability=CAP_SYS_TIME,CAP_SYS_MODULE',
    ...nics.map((nic) => `--network-veth-extra=${nic.link}:${nic.interface}`),
    // The image has NFS for twins with a kernel of their own.
    'systemd.mask=run-rpc_pipefs.mount',
  ];
}

/** The id of the twin's init as this machine sees it; undefined: the power is off. */
export async function initOf(lab: Lab, host: string): Promise<number | undefined> {
  for (const id of await cgroupProcesses(lab.names.cgroup, host)) {
    const status = await readFile(`/proc/${id}/status`, 'utf8').catch(() => '');
    if (/^State:\s+Z/m.test(status)) continue;
    if (/^NSpid:\s+\d+\s+1$/m.test(status)) return id;
  }
  return undefined;
}

/** Pulls all cables first, so that no FIN or RST of the dying host gets out; then everything dies at once. */
export async function killTwin(lab: Lab, twin: Twin): Promise<void> {
  await unplug(lab, twin);
  const init = await initOf(lab, twin.host.name);
  if (init !== undefined) kill(init);
  await waitFor({
    clock: lab.clock,
    seconds: STOP_SECONDS,
    every: 20,
    look: async () => {
      const left = await cgroupProcesses(lab.names.cgroup, twin.host.name);
      left.forEach(kill);
      return left.length === 0 ? true : undefined;
    },
    late: () => stuck(twin, 'its processes do not die'),
  });
  await forgetTwin(lab, twin);
  await diskIsFree(lab, twin);
}

/** What a container leaves behind outside of its namespaces. */
export async function forgetTwin(lab: Lab, twin: Twin): Promise<void> {
  await unplug(lab, twin);
  await removeCgroup(lab.names.cgroup, twin.host.name);
  const machine = `${lab.names.id}-${twin.host.name}`;
  for (const directory of ['propagate', 'unix-export']) {
    await rm(`/run/systemd/nspawn/${directory}/${machine}`, { recursive: true, force: true });
  }
}

function nicsOfTwin(lab: Lab, twin: Twin): readonly Nic[] {
  return lab.topology.nics.filter((nic) => nic.host === twin.host.name);
}

/**
 * Puts every cable that is not plugged into its bridge, and pulls those that a fault cuts. Also needed after a
 * reboot from inside: the container then makes new ones.
 */
export async function plugIn(lab: Lab): Promise<void> {
  const present = new Map((await links(lab.names)).map((link) => [link.name, link]));
  const faults = await readFaults(lab);
  const cut = cutLinks(faults, lab.topology);
  const plugs = plugsOf(faults, lab.topology);
  const lines = lab.topology.nics.flatMap((nic) => {
    const link = present.get(nic.link);
    const bridge = plugs.get(nic.link);
    if (link === undefined || bridge === undefined) return [];
    // User-Mode Linux stops sending for good after a write to a tap that is down, so only nftables cuts a tap.
    const up = link.isTap || !cut.has(nic.link);
    return [
      ...(link.bridge === bridge ? [] : [`link set dev ${nic.link} mtu ${nic.mtu} master ${bridge}`]),
      ...(link.up === up ? [] : [`link set dev ${nic.link} ${up ? 'up' : 'down'}`]),
    ];
  });
  // A cable may go while this runs (its host is powered off): the others are plugged in all the same.
  if (lines.length > 0) await batch(lab.names, lines, true);
  for (const host of lab.cluster.lab?.machines ?? []) {
    const nics = nicsOfTwin(lab, twinOf(lab, host));
    await setCarriers(lab, host, new Map(nics.map(({ link }) => [link, !cut.has(link)])));
  }
}

async function unplug(lab: Lab, twin: Twin): Promise<void> {
  const present = new Set((await links(lab.names)).map((link) => link.name));
  const names = [...nicsOfTwin(lab, twin).map(({ link }) => link), consoleLink(twin.host.name)];
  const lines = names.filter((name) => present.has(name)).map((name) => `link delete dev ${name}`);
  if (lines.length > 0) await batch(lab.names, lines, true);
}

async function waitForCables(lab: Lab, twin: Twin, { machine }: TwinSettings): Promise<void> {
  await waitFor({
    clock: lab.clock,
    seconds: START_SECONDS,
    every: 50,
    signal: lab.signal,
    look: async () => {
      const present = new Set((await links(lab.names)).map((link) => link.name));
      const ready =
        nicsOfTwin(lab, twin).every((nic) => present.has(nic.link)) &&
        (await initOf(lab, twin.host.name)) !== undefined &&
        (machine === undefined || (await setCarriers(lab, twin.host.name, new Map())));
      return ready ? true : undefined;
    },
    late: () => stuck(twin, 'it did not start'),
  }).catch(async (error: unknown) => {
    throw await withConsole(twin, error);
  });
}

/** Mounting a disk twice would destroy it: wait until the kernel has let go of it. */
async function diskIsFree(lab: Lab, twin: Twin): Promise<void> {
  if (!existsSync(twin.paths.disk)) return;
  await waitFor({
    clock: lab.clock,
    seconds: STOP_SECONDS,
    every: 50,
    look: async () => ((await command(['losetup', '--associated', twin.paths.disk])).trim() === '' ? true : undefined),
    late: () => stuck(twin, 'its disk is still mounted by something'),
  });
}

function kill(id: number): void {
  try {
    process.kill(id, 'SIGKILL');
  } catch {
    // it died by itself meanwhile
  }
}

async function withConsole(twin: Twin, error: unknown): Promise<unknown> {
  if (!(error instanceof HastackError)) return error;
  const log = await readFile(twin.paths.console, 'utf8').catch(() => '');
  return new HastackError({
    code: error.code,
    message: `${error.message}: ${lastLines(log, 6)}`,
    hint: error.hint,
    host: twin.host.name,
  });
}

function stuck(twin: Twin, what: string): HastackError {
  return new HastackError({
    code: 'environment',
    message: `${twin.host.name}: ${what}`,
    hint: `see ${twin.paths.console}; \`hastack lab down\` and \`lab up\` start anew`,
    host: twin.host.name,
  });
}

function notPrepared(twin: Twin): HastackError {
  return new HastackError({
    code: 'refused',
    message: `the twin of ${twin.host.name} has no disk yet`,
    hint: 'run `hastack lab up` first',
    host: twin.host.name,
  });
}
