// Servers out of use one after the other: what waits, what it would do, and doing it.
import { MaintenanceOrder, MaintenancePlan, MaintenanceWish, Waiting } from '../../console/contract/maintenance.ts';
import { NOTHING, route } from '../route.ts';
import type { Route } from '../route.ts';
import type { Behind } from './behind.ts';

export function maintenanceRoutes({ maintenance }: Pick<Behind, 'maintenance'>): readonly Route[] {
  return [
    route({
      method: 'GET',
      path: '/api/v1/maintenance',
      role: 'look',
      summary: 'What updating, rebooting or draining servers would do; changes nothing',
      input: MaintenanceWish,
      answer: MaintenancePlan,
      handle: async (wish) => maintenance.plan(wish),
    }),
    route({
      method: 'POST',
      path: '/api/v1/maintenance/waiting',
      // Lists of packages that are old are fetched anew on the servers.
      role: 'act',
      summary: 'Which servers have updates, or run an old kernel; takes seconds to minutes',
      input: NOTHING,
      answer: Waiting,
      handle: async () => maintenance.waiting(),
    }),
    route({
      method: 'POST',
      path: '/api/v1/maintenance',
      role: 'act',
      summary: 'Does it, one server after the other, and stops at the first surprise; answers when it has begun',
      input: MaintenanceOrder,
      answer: NOTHING,
      handle({ stopInstances = false, ...wish }, { name }) {
        maintenance.begin({ ...wish, stopInstances, by: name });
        return {};
      },
    }),
  ];
}
