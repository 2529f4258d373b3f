// How a random drill acts on twins and observes them. Everything goes through the lab and its consoles, because the
// faults also cut SSH. Each fault has a timer, in the lab's supervisor or on the twin, that ends it if the drill dies.
// Healing only removes the fault: it never starts a service.
import { consoleRun } from '../../lab/console.ts';
import { type Lab, twinOf } from '../../lab/context.ts';
import { cut, cutBmc, cutPower, endFault, partition } from '../../lab/faults.ts';
import { fillableMemory, qemuProcesses } from '../../lab/inspect.ts';
import { type PowerCommand, readPowerLog } from '../../lab/power-log.ts';
import { hasOwnKernel } from '../../lab/prepare.ts';
import { initOf } from '../../lab/twin.ts';
import { endYielding } from '../../lab/yielding.ts';
import type { RandomFault } from '../../model/random-drill.ts';
import { sh } from '../../remote/shell.ts';
import type { Fault } from '../faults/fault.ts';
import { fillMemory, takeMemory } from '../faults/memory-short.ts';
import { freezeUnit, killUnit, starveUnit } from '../faults/unit-faults.ts';
import type { DrillHosts } from '../hosts.ts';
import { until } from '../quiet.ts';

export interface Injection {
  readonly inject: () => Promise<void>;
  /** Safe to call after a failed injection. */
  readonly heal: () => Promise<void>;
}

export interface Twins {
  /** A string says why the fault cannot be injected now. `seconds`: how long it will be held. */
  readonly prepare: (fault: RandomFault, seconds: number) => Promise<Injection | string>;
  /** Differs for every boot; undefined while the host is off. */
  readonly bootOf: (host: string) => Promise<number | undefined>;
  readonly qemuProcesses: (host: string) => Promise<readonly string[] | undefined>;
  readonly powerLog: () => Promise<readonly PowerCommand[]>;
  /** Gives booting twins normal CPU priority. */
  readonly endYielding: () => Promise<void>;
}

/** A timer runs this much longer than its fault, because an injection may take a minute. */
const GUARD_SECONDS = 60;
const HEAL_MS = 120_000;

export function labTwins(lab: Lab): Twins {
  return {
    prepare: async (fault, seconds) => prepare(lab, fault, seconds + GUARD_SECONDS),
    bootOf: async (host) => initOf(lab, host),
    qemuProcesses: async (host) => qemuProcesses(lab, host),
    powerLog: async () => readPowerLog(lab),
    endYielding: async () => endYielding(lab),
  };
}

async function prepare(lab: Lab, fault: RandomFault, healAfter: number): Promise<Injection | string> {
  const { host } = fault;
  if (fault.kind === 'bmc-down') return labFault(lab, async () => cutBmc(lab, host, { healAfter }));
  const boot = await initOf(lab, host);
  if (boot === undefined) return `${host} is off`;
  if (fault.kind === 'host-power-off') return labFault(lab, async () => cutPower(lab, host, { healAfter }));
  if (fault.kind === 'nic-cut') return labFault(lab, async () => cut(lab, fault, { healAfter }));
  if (fault.kind === 'partition-one-way') {
    const sides = fault.drops === 'inbound' ? { from: fault.peers, to: [host] } : { from: [host], to: fault.peers };
    return labFault(lab, async () => partition(lab, { ...sides, oneWay: true, healAfter }));
  }
  const inside = await faultInside(lab, fault);
  if (typeof inside === 'string') return inside;
  if (fault.kind === 'process-killed') return { inject: inside.inject, heal: async () => undefined };
  return {
    inject: async () => {
      await inside.guard(healAfter);
      await inside.inject();
    },
    heal: async () => healInside(lab, inside, async () => (await initOf(lab, host)) !== boot),
  };
}

function labFault(lab: Lab, make: () => Promise<string>): Injection {
  let made: Promise<string> | undefined;
  return {
    inject: async () => {
      made = make();
      await made;
    },
    // If the lab itself failed, this rejects too and stops the drill; the supervisor still ends the fault.
    heal: async () => (made === undefined ? undefined : endFault(lab, await made)),
  };
}

async function faultInside(lab: Lab, fault: RandomFault): Promise<Fault | string> {
  const { host } = fault;
  const hosts = consoles(lab);
  if ('unit' in fault) {
    const { unit } = fault;
    const { code } = await hosts.run(host, sh`[ "$(systemctl show --property=MainPID --value ${unit})" -gt 0 ]`);
    if (code !== 0) return `${unit} is not running`;
    const make = { 'process-killed': killUnit, 'unit-frozen': freezeUnit, 'unit-starved': starveUnit }[fault.kind];
    return make({ hosts, host, unit, unattended: true });
  }
  if (await hasOwnKernel(twinOf(lab, host))) return takeMemory({ hosts, host });
  const mib = await fillableMemory(lab, host);
  return mib === undefined
    ? 'this machine has too little free memory, or no limit for twins'
    : fillMemory({ hosts, host }, mib);
}

/** A fault inside a host also ends when the host is fenced. */
async function healInside({ clock }: Lab, fault: Fault, wasReset: () => Promise<boolean>): Promise<void> {
  let failure: unknown;
  const healed = await until({ clock, deadlineMs: HEAL_MS, periodMs: 2000 }, async () => {
    try {
      if (!(await wasReset())) await fault.heal();
      return true;
    } catch (error) {
      failure = error;
      return false;
    }
  });
  if (!healed) throw failure;
}

function consoles(lab: Lab): DrillHosts {
  return {
    // The console's shell reads the script from standard input, which no command of it may consume.
    run: async (host, text, { timeout = 30 } = {}) =>
      consoleRun(lab, host, { text: `set -e\n{\n${text}\n} </dev/null\n`, timeout }),
    close: async () => undefined,
  };
}
