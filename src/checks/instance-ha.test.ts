// What instances that run again elsewhere need of the hosts: room, and watchdogs where the spec counts on them.
import { describe, expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import type { HostFacts } from '../facts/host-facts.ts';
import type { Host } from '../model/cluster.ts';
import type { CheckInput, HostCheck } from './check.ts';
import instanceRoom from './instance-room.ts';
import watchdog from './watchdog.ts';

interface Machine {
  readonly gib: number;
  readonly watchdog?: boolean;
}

/** Hosts that all run instances; 4 GiB of each are for its services. */
function said(
  check: HostCheck,
  machines: readonly (Machine | 'unread')[],
  { fencing = 'bmc', ...changes }: Partial<Host> & { readonly fencing?: string } = {},
) {
  const { services, hosts: all } = sampleCluster();
  const hosts = all.slice(0, machines.length).map((host): Host => ({ ...host, roles: ['compute'], ...changes }));
  const facts = machines.map((machine, index) => {
    const system =
      machine === 'unread'
        ? { known: false, reason: 'it was cut off' }
        : { known: true, state: { memoryMiB: machine.gib * 1024, watchdog: machine.watchdog === true } };
    return [hosts[index]?.name ?? '', { system } as unknown as HostFacts] as const;
  });
  const budget = { servicesMiB: 2048, perOsdMiB: 0, ratio: 1, overrideMiB: 4096 };
  const needs = { budget, ports: [], units: [], bridgePorts: [], memoryMiB: 1024, diskMiB: 0 };
  const members = fencing === 'watchdog' ? { pacemaker: { hosts: hosts.map(({ name }) => name) } } : {};
  const input: CheckInput = {
    cluster: sampleCluster({ services: { ...services, ...members, 'instance-ha': { fencing } }, hosts }),
    facts: new Map(facts),
    unreachable: new Map(),
    needs: new Map(hosts.map(({ name }) => [name, needs])),
    bmcs: new Map(),
  };
  return check
    .check(input)
    .map((each) =>
      'missing' in each ? `undecided: ${each.missing}` : `${each.severity ?? check.severity}: ${each.message}`,
    );
}

describe('room for the instances of the largest host', () => {
  it('is there while the hosts are not too full', () => {
    expect(said(instanceRoom, [{ gib: 20 }, { gib: 20 }, { gib: 20 }])).toEqual([
      'info: Instances of ctl1 fit on the other compute hosts while no more than 66 % of all memory is taken.',
    ]);
  });

  it('is not there for all that a host can hold when it is larger than all others together', () => {
    expect(said(instanceRoom, [{ gib: 20 }, { gib: 68 }, { gib: 20 }])).toEqual([
      'warning: ctl2 has 64 GiB of memory for instances, all other compute hosts together 32.',
    ]);
  });

  it('is unknown while the memory of a host is', () => {
    expect(said(instanceRoom, [{ gib: 20 }, 'unread'])).toEqual(['undecided: the memory of ctl2']);
  });
});

describe('a watchdog', () => {
  const machines = [{ gib: 20, watchdog: true }, { gib: 20 }];

  it('is missed where the spec counts on it', () => {
    expect(said(watchdog, machines, { watchdog: true })).toEqual(['critical: ctl2 has no /dev/watchdog.']);
    expect(said(watchdog, machines, { fencing: 'watchdog' })).toEqual(['critical: ctl2 has no /dev/watchdog.']);
  });

  it('is missed nowhere else', () => {
    expect(said(watchdog, machines)).toEqual([]);
    expect(said(watchdog, machines, { watchdog: true, roles: ['control'] })).toEqual([]);
  });
});
