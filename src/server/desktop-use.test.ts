import { expect, it } from 'vitest';
import { useIn } from './desktop-use.ts';

const answer = (series: readonly (readonly [Record<string, string>, string])[]): string =>
  JSON.stringify({ data: { result: series.map(([metric, value]) => ({ metric, value: [0, value] })) } });

it('tells what was not measured from zero, and puts the busiest instance first', () => {
  const [a, b] = [
    { id: 'a', name: 'desk', project: 'p' },
    { id: 'b', name: 'desk', project: 'q' },
  ];
  const use = useIn(
    answer([
      [{ what: 'screens', protocol: 'vnc' }, '0'],
      [{ what: 'connectSeconds' }, 'NaN'],
      [{ what: 'failures' }, '2.04'],
      [{ what: 'processors', ...a }, '0.1'],
      [{ what: 'processors', ...b }, '1.5'],
      [{ what: 'memoryBytes', ...a }, String(2 ** 30)],
    ]),
  );
  expect(use).toMatchObject({ browsers: 0, viewers: null, connectSeconds: null, failures: 2 });
  expect(use.busiest).toEqual([
    { ...b, processors: 1.5, memoryMiB: null },
    { ...a, processors: 0.1, memoryMiB: 1024 },
  ]);
});
