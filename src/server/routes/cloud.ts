// Servers and instances as they are now, and what draining a server would do. Changes nothing.
import { DrainPlan, HostName, HostPast, Hosts } from '../../console/contract/hosts.ts';
import { Instances } from '../../console/contract/instances.ts';
import { HastackError } from '../../model/error.ts';
import { NOTHING, route } from '../route.ts';
import type { Route } from '../route.ts';
import type { Behind } from './behind.ts';

export function cloudRoutes({ cloud, drains, hosts }: Pick<Behind, 'cloud' | 'drains' | 'hosts'>): readonly Route[] {
  return [
    route({
      method: 'GET',
      path: '/api/v1/hosts',
      role: 'look',
      summary: 'How busy every server is, what failed on it, its BMC, and its instances',
      input: NOTHING,
      answer: Hosts,
      handle: async () => hosts.look(),
    }),
    route({
      method: 'GET',
      path: '/api/v1/hosts/past',
      role: 'look',
      summary: 'How busy a server was in the last 30 days, from Prometheus',
      input: HostName,
      answer: HostPast,
      handle: async ({ host }) => hosts.past(host),
    }),
    route({
      method: 'GET',
      path: '/api/v1/hosts/drain',
      role: 'look',
      summary: 'What draining a server would do; changes nothing',
      input: HostName,
      answer: DrainPlan,
      handle: async ({ host }) => given(drains).plan(host),
    }),
    route({
      method: 'GET',
      path: '/api/v1/instances',
      role: 'look',
      summary: 'Instances of all projects',
      input: NOTHING,
      answer: Instances,
      handle: async () => given(cloud).instances(),
    }),
  ];
}

/** For routes that need the cloud, where there may be no way to log in. */
export function given<T>(needed: T | undefined): T {
  if (needed !== undefined) return needed;
  throw new HastackError({
    code: 'refused',
    message: 'this machine cannot log in to the cloud',
    hint: 'The secrets of the cluster are on the machine that deployed it; `hastack state pull` fetches them.',
  });
}
