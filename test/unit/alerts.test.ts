// Alerts are about what can happen: each has a fault that fires it on twins, and a case that promtool tries
// (test/real/alert-rules.test.ts), and advises commands that there are.
import { describe, expect, it } from 'vitest';
import { alertsOf } from '../../src/components/monitoring/alerts/all.ts';
import {
  CEPH_FAULTS,
  EXTERNAL_LINK_FAULT,
  MIRROR_FAULT,
  OWN_TESTS,
  PACEMAKER_ROUNDS,
  alertRounds,
} from '../real/support/alert-faults.ts';
import { ALERT_CASES } from '../support/alert-cases.ts';
import { monitoredContext } from '../support/monitored-cluster.ts';
import { commandSurface } from '../support/surface.ts';

const alerts = alertsOf(monitoredContext());
const names = alerts.map(({ name }) => name);

describe('alerts', () => {
  it('are many, and each is one', () => {
    expect(names.length).toBeGreaterThanOrEqual(25);
    expect(new Set(names).size).toBe(names.length);
  });

  it('are fired by a fault on twins, all of them', () => {
    const faults = [
      ...alertRounds('').flat(),
      ...PACEMAKER_ROUNDS.flat(),
      ...CEPH_FAULTS,
      EXTERNAL_LINK_FAULT,
      MIRROR_FAULT,
    ];
    expect([...faults.flatMap((fault) => fault.alerts), ...OWN_TESTS].toSorted()).toEqual(names.toSorted());
  });

  it('are tried, all of them, and nothing else is', () => {
    expect([...new Set(ALERT_CASES.map(({ alert }) => alert))].toSorted()).toEqual(names.toSorted());
  });

  it('advise commands of hastack that there are', () => {
    const commands = new Set(commandSurface().map((line) => line.split(/ -| with /)[0]));
    const known = new Set([...commands].flatMap((command) => [command, command?.split(' ')[0]]));
    const advised = alerts.flatMap(({ remedy }) => [...remedy.matchAll(/\bhastack ([a-z]+)/g)].map(([, word]) => word));
    expect(advised.length).toBeGreaterThan(20);
    expect(advised.filter((word) => !known.has(word))).toEqual([]);
  });
});
