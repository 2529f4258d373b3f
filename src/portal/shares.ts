// A limit on parallel work for each user or address, so that one of them cannot occupy the cloud's few API workers.
import { limiter } from '../lib/limit.ts';
import type { Limiter } from '../lib/limit.ts';
import type { PortalRefusal } from '../model/portal-refusal.ts';
import { Refusal } from './refusal.ts';

export type Shares = <T>(key: string, task: () => Promise<T>) => Promise<T>;

interface Queue {
  /** Tasks of one key that may wait. */
  readonly length: number;
  readonly refusal: PortalRefusal;
}

export function shares(limit: number, queue?: Queue): Shares {
  const active = new Map<string, { readonly turn: Limiter; tasks: number }>();
  return async (key, task) => {
    const share = active.get(key) ?? { turn: limiter(limit), tasks: 0 };
    if (queue !== undefined && share.tasks >= limit + queue.length) throw new Refusal(queue.refusal);
    active.set(key, share);
    share.tasks++;
    try {
      return await share.turn(task);
    } finally {
      if (--share.tasks === 0) active.delete(key);
    }
  };
}
