// What the boards of the hosts say about their power, for decisions about hosts that do not answer.
import type { Power } from './survey.ts';
import { bmcFacts } from '../../run/bmc/bmc-facts.ts';
import type { Run } from '../../run/run.ts';

export async function hostPower(run: Run): Promise<ReadonlyMap<string, Power>> {
  const facts = await bmcFacts(run.input, run.state, 'power');
  return new Map(
    [...facts].map(([host, fact]): readonly [string, Power] => {
      if (fact.state !== 'answers' || !['On', 'Off'].includes(fact.power)) return [host, 'unknown'];
      return [host, fact.power === 'Off' ? 'off' : 'on'];
    }),
  );
}
