import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { runShell } from '../../../test/support/run-shell.ts';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import type { HostView, RecoveryOptions } from '../../model/recovery.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { decideVips, keepalivedRecovery, parseBalancer } from './recovery.ts';
import type { BalancerEvidence } from './recovery.ts';

const PUBLIC = '10.10.1.10';
const INTERNAL = '10.10.10.10';
const vips = [
  { name: 'public', address: PUBLIC, order: ['ctl1', 'ctl2', 'ctl3'] },
  { name: 'internal', address: INTERNAL, order: ['ctl2', 'ctl3', 'ctl1'] },
];

const host = (holds: readonly string[] = [], extra: Partial<BalancerEvidence> = {}): BalancerEvidence => ({
  unit: 'active',
  frozen: false,
  balances: true,
  deaf: false,
  answers: [],
  holds,
  ...extra,
});
const read = (...hosts: readonly BalancerEvidence[]): readonly HostView<BalancerEvidence>[] =>
  hosts.map((view, index) => ({ host: `ctl${index + 1}`, read: true, view }));
const away = (name: string, power: 'off' | 'unknown' = 'unknown'): HostView<BalancerEvidence> => ({
  host: name,
  read: false,
  reason: 'no route',
  power,
});

function told(
  views: readonly HostView<BalancerEvidence>[],
  plans: Parameters<typeof decideVips>[0] = vips,
  { waited = 60, without = [] }: Partial<RecoveryOptions> = {},
) {
  const verdict = decideVips(plans, views, { without, waited });
  if (verdict.kind === 'steps') return verdict.steps.map((step) => `${step.host} ${step.does}`);
  return verdict.kind === 'nothing-to-do' ? ['nothing', ...verdict.left] : [verdict.kind];
}

const ANEW = 'restart Keepalived, which';

describe('addresses', () => {
  it.each([
    { name: 'each held by one', views: read(host([PUBLIC]), host([INTERNAL]), host()), expected: ['nothing'] },
    { name: 'both held by one', views: read(host([PUBLIC, INTERNAL]), host(), host()), expected: ['nothing'] },
    {
      name: 'held by two: the preferred host keeps it',
      views: read(host([PUBLIC]), host([INTERNAL]), host([PUBLIC])),
      expected: [`ctl3 ${ANEW} holds the VIP public beside ctl1`],
    },
    {
      name: 'held by two, one of which has no HAProxy: the sound host keeps it',
      views: read(host([PUBLIC], { balances: false }), host([INTERNAL]), host([PUBLIC])),
      expected: [`ctl1 ${ANEW} holds the VIP public beside ctl3`],
    },
    {
      name: 'held by three: one after the other',
      views: read(host([PUBLIC]), host([PUBLIC, INTERNAL]), host([PUBLIC])),
      expected: [`ctl2 ${ANEW} holds the VIP public beside ctl1`, `ctl3 ${ANEW} holds the VIP public beside ctl1`],
    },
    {
      name: 'left on a host whose Keepalived was killed',
      views: read(host([PUBLIC], { unit: 'failed' }), host([INTERNAL]), host([PUBLIC])),
      expected: [`ctl1 ${ANEW} does not run`],
    },
    {
      name: 'held by a frozen one alone',
      views: read(host([PUBLIC, INTERNAL], { frozen: true }), host(), host()),
      expected: [`ctl1 ${ANEW} is frozen`],
    },
    {
      name: 'held by none',
      views: read(host(), host([INTERNAL]), host()),
      expected: [`ctl1 ${ANEW} leaves the VIP public to nobody`],
    },
    {
      name: 'held by none, where only one host could',
      views: read(host([], { balances: false }), host([INTERNAL], { balances: false }), host()),
      expected: [`ctl3 ${ANEW} leaves the VIP public to nobody`],
    },
    {
      name: 'held by none, because HAProxy answers nowhere',
      views: read(...[1, 2, 3].map(() => host([], { balances: false }))),
      expected: [expect.stringContaining('ctl1 restart HAProxy'), expect.stringContaining('ctl2 restart HAProxy')],
    },
    {
      name: 'held by none, because no service runs that it could lead to',
      views: read(...[1, 2, 3].map(() => host([], { balances: false, deaf: true }))),
      expected: ['nothing'],
    },
    {
      name: 'held by none, while one HAProxy is cut off from the others',
      views: read(host([], { balances: false, deaf: true }), host([INTERNAL]), host()),
      expected: [`ctl2 ${ANEW} leaves the VIP public to nobody`],
    },
    {
      name: 'held by none that answers, while one does not answer',
      views: [...read(host(), host([INTERNAL])), away('ctl3')],
      expected: ['nothing', 'no host that answers holds the VIP public; ctl3, which cannot be reached, may'],
    },
    {
      name: 'held by none, and the missing host is off',
      views: [...read(host(), host([INTERNAL])), away('ctl3', 'off')],
      expected: [`ctl1 ${ANEW} leaves the VIP public to nobody`],
    },
  ])('$name', ({ views, expected }) => {
    expect(told(views)).toEqual(expected);
  });

  it.each([
    {
      name: 'held by none: a member that answers takes it',
      views: read(host([]), host([], { answers: ['galera'] }), host([])),
      expected: [`ctl2 ${ANEW} leaves the VIP database to nobody`],
    },
    {
      name: 'held by none, because no member answers: that is for the recovery of the database',
      views: read(host([]), host([]), host([])),
      expected: ['nothing', 'no host that answers holds the VIP database, because galera answers on none'],
    },
    {
      name: 'held by none of its members that answer; balancers that are away do not matter',
      views: [...read(host([]), host([], { answers: ['galera'] }), host([])), away('lb1')],
      expected: [`ctl2 ${ANEW} leaves the VIP database to nobody`],
    },
  ])('that members of a service hold themselves: $name', ({ views, expected }) => {
    const own = [{ name: 'database', address: PUBLIC, order: ['ctl3', 'ctl1', 'ctl2'], service: 'galera' }];
    expect(told(views, own)).toEqual(expected);
  });

  it('are not judged by one look: they may be moving', () => {
    expect(told(read(host([PUBLIC]), host([INTERNAL]), host([PUBLIC])), vips, { waited: 0 })).toEqual(['wait']);
    expect(told(read(host(), host([INTERNAL]), host()), vips, { waited: 5 })).toEqual(['wait']);
  });

  it('of a host that is given up are not expected there', () => {
    const views = [...read(host(), host([INTERNAL])), away('ctl3')];
    expect(told(views, vips, { without: ['ctl3'] })).toEqual([`ctl1 ${ANEW} leaves the VIP public to nobody`]);
  });
});

describe('evidence', () => {
  it('is read by a script that a shell understands', () => {
    const cluster = sampleCluster();
    const deployed = clusterComponents(cluster, COMPONENTS);
    const recovery = keepalivedRecovery(
      clusterContext({ cluster, deployed, identity: fakeIdentity(cluster, deployed) }),
    );
    const fakes = `systemctl() { echo active; }
ps() { printf '%s\\n' Ss Tl; }
ip() { echo '2: eno1    inet ${PUBLIC}/32 scope global eno1'; echo '2: eno1    inet 10.10.10.100/24 scope global eno1'; }
`;
    const { stdout, code } = runShell(fakes + recovery.read('ctl1').text);
    expect(code).toBe(0);
    expect(parseBalancer(stdout)).toEqual(host([PUBLIC], { frozen: true, balances: false }));
  });
});
