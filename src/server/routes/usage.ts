// What projects have used. Changes nothing.
import { USAGE_DAYS, Usage } from '../../console/contract/usage.ts';
import { NOTHING, route } from '../route.ts';
import type { Route } from '../route.ts';
import type { Behind } from './behind.ts';

export function usageRoute({ usage }: Pick<Behind, 'usage'>): Route {
  return route({
    method: 'GET',
    path: '/api/v1/usage',
    role: 'look',
    summary: `Allocated hours of the last ${USAGE_DAYS} days, and the largest users`,
    input: NOTHING,
    answer: Usage,
    handle: async () => usage.now(),
  });
}
