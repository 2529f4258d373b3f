// A limit on parallel work for each user or address, so that one of them cannot occupy the cloud's few API workers.
import { limiter } from '../lib/limit.ts';
import type { Limiter } from '../lib/limit.ts';

export type Shares = <T>(key: string, task: () => Promise<T>) => Promise<T>;

export function shares(limit: number): Shares {
  const active = new Map<string, { readonly turn: Limiter; tasks: number }>();
  return async (key, task) => {
    const share = active.get(key) ?? { turn: limiter(limit), tasks: 0 };
    active.set(key, share);
    share.tasks++;
    try {
      return await share.turn(task);
    } finally {
      if (--share.tasks === 0) active.delete(key);
    }
  };
}
