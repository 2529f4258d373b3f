// The state of the cluster, once and as a stream, and what the loss of anything would cost.
import { z } from 'zod';
import { Evacuation } from '../../console/contract/evacuation.ts';
import { Effect, Now } from '../../console/contract/now.ts';
import { predictEvacuation } from '../evacuation.ts';
import { NOTHING, route } from '../route.ts';
import type { Route } from '../route.ts';
import type { Behind } from './behind.ts';

export function stateRoutes({ live, cloud }: Pick<Behind, 'live' | 'cloud'>): readonly Route[] {
  return [
    route({
      method: 'GET',
      path: '/api/v1/now',
      role: 'look',
      summary: 'The state of the cluster, and what it means for its users',
      input: NOTHING,
      answer: Now,
      handle: () => JSON.parse(live.now()) as Now,
    }),
    {
      method: 'GET',
      path: '/api/v1/events',
      role: 'look',
      summary: 'The same again and again: when it changes, and every five seconds',
      events: { now: Now },
      open(send) {
        send('now', live.now());
        return live.listen((state) => send('now', state));
      },
    },
    route({
      method: 'GET',
      path: '/api/v1/cost',
      role: 'look',
      summary: 'What the loss of one thing would cost now, on top of what has failed already',
      input: z.strictObject({ element: z.string().max(200).describe('As `simulate` names it: host/ctl1, rack/r1') }),
      answer: z.object({ effects: z.array(Effect) }),
      handle: ({ element }) => ({ effects: live.costOf(element) }),
    }),
    route({
      method: 'GET',
      path: '/api/v1/evacuation',
      role: 'look',
      summary: 'Which running instances would reboot elsewhere, and which would stay down, if their host failed now',
      input: NOTHING,
      answer: Evacuation,
      handle: async () => predictEvacuation(live.state(), cloud),
    }),
  ];
}
