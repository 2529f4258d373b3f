// What is said of the last 30 days, also when nothing is known of them.
import { expect, it } from 'vitest';
import type { HostPast } from '../contract/hosts.ts';
import { EN } from '../texts/en.ts';
import { pastSection } from './past.ts';

const NOW = '2026-12-24T12:00:00Z';
const said = (past: HostPast | undefined): string => JSON.stringify(pastSection(past, NOW, EN));
const unknown = { why: null, series: [] };

it('says why nothing is known, and draws nothing then', () => {
  const all = [
    said(undefined),
    said({ ...unknown, state: 'not-kept' }),
    said({ ...unknown, state: 'silent', why: 'ctl1 is off' }),
    said({ ...unknown, state: 'known' }),
  ];
  expect(all.map((text) => text.includes('svg'))).toEqual([false, false, false, false]);
  expect(all[1]).toContain('No metrics are stored');
  expect(all[2]).toContain('Prometheus does not answer. ctl1 is off');
  expect(all[3]).toContain('has no metrics for this server yet');
});

it('leaves a gap where nothing was measured, and says since when it was', () => {
  const end = Date.parse(NOW) / 1000;
  const points = [96, 94, 48, 46].map((hours): [number, number] => [end - hours * 3600, hours > 90 ? 0.2 : 0.4]);
  const text = said({ state: 'known', why: null, series: [{ what: 'memory', points }] });
  expect(text).toMatch(/"d":"M[^ML]+L[^ML]+M[^ML]+L[^ML]+"/);
  expect(text).toContain('30 % on average, 40 % at most');
  expect(text).toContain('Measured since Sunday');
});
