import { describe, expect, it } from 'vitest';

import type { Status } from '../operations/status/flow.ts';
import { statusText } from './status-text.ts';

const check = { component: 'galera', host: 'ctl1', name: 'synced', ok: true, detail: 'Synced' };
const vip = { name: 'public', address: '10.0.0.1', holder: 'ctl1', holders: ['ctl1'] };
const healthy: Status = {
  at: '2026-12-18T20:00:00.000Z',
  healthy: true,
  checks: [check, { ...check, host: 'ctl2' }],
  vips: [vip],
  redundancy: [{ component: 'galera', members: 3, serving: 3, mayLose: 1 }],
  lifetimes: [{ name: 'certificates', ends: '2028-03-22T10:00:00.000Z', soon: false, remedy: 'renew' }],
  unreachable: [],
  outOfUse: [],
  asking: [],
};

describe('statusText', () => {
  it('gives one line per component, with what it may still lose', () => {
    const text = statusText(healthy);
    expect(text).toContain('2/2 checks ok, may lose 1 more');
    expect(text).toContain('VIP public 10.0.0.1: on ctl1');
    expect(text.endsWith('\nhealthy\n')).toBe(true);
  });

  it('puts what is wrong first: hosts, checks, and VIPs held by nobody or by two', () => {
    const text = statusText({
      ...healthy,
      healthy: false,
      checks: [{ ...check, ok: false, detail: 'Joining' }],
      vips: [
        { ...vip, holder: null, holders: [] },
        { ...vip, name: 'internal', holder: null, holders: ['ctl1', 'ctl2'] },
      ],
      redundancy: [],
      lifetimes: [],
      unreachable: [{ host: 'ctl3', reason: 'no answer', since: healthy.at }],
    });
    expect(text).toMatch(/^unreachable: ctl3: no answer\nnot ok: ctl1: galera: synced: Joining\n/);
    expect(text).toContain('on no host');
    expect(text).toContain('on ctl1 and ctl2 at once');
    expect(text).toContain('0/1 checks ok');
    expect(text.endsWith('\nnot healthy\n')).toBe(true);
  });

  it('says who has taken a host out of use, instead of taking it for lost', () => {
    const away = { host: 'ctl3', reason: 'no answer', since: healthy.at };
    const outOfUse = [{ host: 'ctl3', since: healthy.at, by: 'anna@desk' }];
    expect(statusText({ ...healthy, unreachable: [away], outOfUse })).toMatch(
      /^in maintenance: ctl3, off, since 2026-12-\d\d \d\d:\d\d by anna@desk; hastack maintenance --end ctl3/,
    );
    expect(statusText({ ...healthy, outOfUse })).toContain('ctl3, still on, since');
  });

  it('says until when certificates and keys last, and what to do about those that end soon', () => {
    expect(statusText(healthy)).toContain('\ncertificates until 2028-03-22\nhealthy\n');
    const [certificates] = healthy.lifetimes;
    const soon = { ...healthy, lifetimes: [{ ...certificates, soon: true }] } as Status;
    expect(statusText(soon)).toContain('\nsoon: certificates expiring on 2028-03-22: renew\nhealthy\n');
  });
});
