// Scheduled backups: their ages, and a restore beside the original.
import { Backups, RestoreWish } from '../../console/contract/backups.ts';
import { NOTHING, route } from '../route.ts';
import type { Route } from '../route.ts';
import type { Behind } from './behind.ts';

export function backupRoutes({ backups, log, now }: Behind): readonly Route[] {
  return [
    route({
      method: 'GET',
      path: '/api/v1/backups',
      role: 'look',
      summary: 'The last backup and proof of each instance and volume',
      input: NOTHING,
      answer: Backups,
      handle: async () => backups.now(),
    }),
    route({
      method: 'POST',
      path: '/api/v1/backups/restore',
      role: 'act',
      summary: 'Restores the newest backup of an instance or volume as a new one; answers when it has begun',
      input: RestoreWish,
      answer: Backups,
      async handle({ id }, { name }) {
        const on = await backups.restore(id);
        log.append({ at: now(), change: 'act', by: name, act: 'restore', on });
        return backups.now();
      },
    }),
  ];
}
