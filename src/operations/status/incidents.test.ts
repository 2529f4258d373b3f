// What was seen to change becomes what happened, with its end where somebody saw it.
import { expect, it } from 'vitest';
import { incidentsOf } from './incidents.ts';
import type { WatchedChange } from './incidents.ts';

const at = (second: number): string => `2026-12-24T05:40:${String(second).padStart(2, '0')}.000Z`;

it('tells from when to when', () => {
  const changes: readonly WatchedChange[] = [
    { at: at(0), change: 'began' },
    { at: at(10), change: 'host-away', host: 'ctl1', reason: 'silent' },
    { at: at(11), change: 'lost', capabilities: ['identity'] },
    { at: at(12), change: 'vip', name: 'public', holders: ['ctl2'] },
    { at: at(13), change: 'lost', capabilities: [] },
    { at: at(41), change: 'host-back', host: 'ctl1', awaySeconds: 31 },
    { at: at(42), change: 'ill', host: 'ctl1', components: ['galera', 'rabbitmq'] },
    { at: at(50), change: 'well', host: 'ctl1', components: ['galera'] },
  ];
  expect(incidentsOf(changes)).toEqual([
    { kind: 'away', subject: 'ctl1', what: ['silent'], at: at(10), until: at(41), unseen: false },
    { kind: 'lost', subject: '', what: ['identity'], at: at(11), until: at(13), unseen: false },
    { kind: 'address', subject: 'public', what: ['ctl2'], at: at(12), until: at(12), unseen: false },
    { kind: 'ill', subject: 'ctl1', what: ['galera'], at: at(42), until: at(50), unseen: false },
    { kind: 'ill', subject: 'ctl1', what: ['rabbitmq'], at: at(42), until: null, unseen: false },
  ]);
});

it('tells an alert from when it fired, once, though nobody watched for a while', () => {
  const alert = { id: 'a1', severe: true, since: at(3), summary: 'ctl3 does not answer', users: null, remedy: null };
  const changes: readonly WatchedChange[] = [
    { at: at(10), change: 'alert', alert },
    { at: at(20), change: 'alerts-unknown' },
    // Another Prometheus had seen it earlier.
    { at: at(30), change: 'alert', alert: { ...alert, since: at(1) } },
    { at: at(31), change: 'began' },
    { at: at(32), change: 'alert', alert: { ...alert, since: at(1) } },
  ];
  expect(incidentsOf(changes)).toMatchObject([{ kind: 'alert', alert, at: at(3), until: null, unseen: false }]);
  expect(incidentsOf([...changes, { at: at(40), change: 'alert-over', alert: 'a1' }])).toMatchObject([
    { at: at(3), until: at(40) },
  ]);
  expect(incidentsOf(changes.slice(0, 2))).toMatchObject([{ until: null, unseen: true }]);
});

it('does not know the end of what nobody watched any more', () => {
  const changes: readonly WatchedChange[] = [
    { at: at(1), change: 'host-away', host: 'ctl1', reason: 'silent' },
    { at: at(20), change: 'began' },
    { at: at(21), change: 'host-back', host: 'ctl1', awaySeconds: 20 },
  ];
  expect(incidentsOf(changes)).toMatchObject([{ kind: 'away', until: null, unseen: true }]);
});
