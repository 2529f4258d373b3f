// What Pacemaker, HAProxy and Ceph report. Changes nothing.
import { Services } from '../../console/contract/services.ts';
import { NOTHING, route } from '../route.ts';
import type { Route } from '../route.ts';
import type { Behind } from './behind.ts';

export function servicesRoute({ services }: Pick<Behind, 'services'>): Route {
  return route({
    method: 'GET',
    path: '/api/v1/services',
    role: 'look',
    summary: "Pacemaker's resources, HAProxy's backends and Ceph's capacity",
    input: NOTHING,
    answer: Services,
    handle: async () => services.now(),
  });
}
