import { describe, expect, it } from 'vitest';
import { usageReport } from '../model/usage.ts';
import type { Ledger } from '../model/usage.ts';
import { usageCsv, usageText } from '../render/usage.ts';
import { spanOf } from './usage.ts';

const at = (text: string): number => Date.parse(text) / 1000;
const NOW = Date.parse('2027-04-10T12:00Z');
const MARCH = { from: at('2027-03-01'), to: at('2027-04-01') };

function reportOf(names: readonly string[], changes: Partial<Ledger> = {}) {
  const sums = [7200, 3600 * 1024, 36_000, 0];
  const projects = names.map((name, index) => ({
    id: `p${index}`,
    name,
    domain: 'Default',
    managed: name !== 'algo-own',
    sums,
  }));
  const ledger = { firstLook: 0, lastLook: NOW / 1000, gaps: [], projects, days: [], ...changes };
  return usageReport(ledger, MARCH, { courses: ['algo', 'algo-2'], projects: ['algo-staff'] });
}

describe('the span', () => {
  it('includes its last day, and begins with that month', () => {
    expect(spanOf({ to: '2027-03-31' }, NOW)).toEqual(MARCH);
    expect(spanOf({}, NOW)).toEqual({ from: at('2027-04-01'), to: NOW / 1000 });
    expect(spanOf({ from: '2027-03-01T09:00+09:00', to: '2027-04-01T00:00Z' }, NOW)).toEqual(MARCH);
  });

  it.each(['2027-02-30', '2027-13-01', '1.3.2027', '2027-03-01T08:00', ''])('refuses `%s`', (from) => {
    expect(() => spanOf({ from }, NOW)).toThrow(/--from .* is not a day/);
  });

  it('refuses an end before its beginning', () => {
    expect(() => spanOf({ from: '2027-03-02', to: '2027-03-01' }, NOW)).toThrow(/is not before/);
  });
});

describe('a report', () => {
  it("counts for a course only its students' projects", () => {
    const { courses, total } = reportOf(['algo-1', 'algo-anna', 'algo-2-bo', 'algo-staff', 'algo-own', 'algorithms']);
    expect(courses.map(({ name, projects, vcpuHours }) => [name, projects, vcpuHours])).toEqual([
      ['algo', 2, 4],
      ['algo-2', 1, 2],
    ]);
    expect(total).toEqual({ vcpuHours: 12, memoryGiBHours: 6, diskGiBHours: 60, volumeGiBHours: 0 });
  });

  it('states the gaps within its span', () => {
    const gaps = [
      [at('2027-03-31T22:00Z'), at('2027-04-02')],
      [at('2027-04-05'), at('2027-04-06')],
    ] as const;
    expect(usageText(reportOf(['a'], { firstLook: at('2027-03-05'), gaps })).match(/^Gap .*?Z: [a-z ]+/gm)).toEqual([
      'Gap from 2027-03-01T00:00:00Z to 2027-03-05T00:00:00Z: before recording began',
      'Gap from 2027-03-31T22:00:00Z to 2027-04-01T00:00:00Z: not recorded',
    ]);
    expect(usageText(reportOf(['a']))).toContain('No gaps.');
  });

  it.each([
    ['=1+1', `"'=1+1"`],
    ['007', `"'007"`],
    ['mar-01', `"'mar-01"`],
    ['a,"b"', '"a,""b"""'],
    ['물리학', '"물리학"'],
  ])('keeps %s as text in a spreadsheet', (name, cell) => {
    expect(usageCsv(reportOf([name])).split('\r\n')[1]).toBe(`${cell},"Default",,"p0",2,1,10,0`);
  });

  it('sends no control character to a terminal', () => {
    expect(usageText(reportOf(['a\u001B[2Jb']))).toContain('a\uFFFD[2Jb');
  });
});
