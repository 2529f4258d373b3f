// Two spellings of one rack are two racks for hastack, and a promise to survive its loss would be judged by that.
import { entriesOf } from '../lookup.ts';
import { groupsOfSame, specRule } from './rule.ts';

export default specRule({
  id: 'spec.domain-spelling',
  severity: 'warning',
  impact: 'Hosts in one failure domain are treated as independent.',
  source: 'the spec itself',
  reads: ['hosts'],
  check: ({ spec }) => {
    const places = entriesOf(spec.hosts).flatMap(([host, { domains }]) =>
      entriesOf(domains).map(([kind, place]) => ({ host, kind, place })),
    );
    return groupsOfSame(places, ({ kind, place }) => `${kind} ${asSeen(place)}`).flatMap(([first, ...others]) => {
      const other = others.find(({ place }) => place !== first.place);
      if (other === undefined) return [];
      const { host, kind, place } = other;
      return [
        {
          path: ['hosts', host, 'domains', kind],
          host,
          message: `The ${kind} of ${host} is ${place}, that of ${first.host} is ${first.place}: for hastack they are two.`,
          remediation: `Write ${first.place} for both when they are one, else names that differ in more than upper and lower case, spaces or invisible characters.`,
        },
      ];
    });
  },
});

function asSeen(place: string): string {
  return place
    .normalize('NFKC')
    .replaceAll(/[\s\p{Cf}]/gu, '')
    .toLowerCase();
}
