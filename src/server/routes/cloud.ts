// Servers and instances as they are now, and what draining a server would do. Changes nothing.
import { DesktopUse } from '../../console/contract/desktops.ts';
import { DrainPlan, HostName, HostPast, Hosts } from '../../console/contract/hosts.ts';
import { Instances } from '../../console/contract/instances.ts';
import { HastackError } from '../../model/error.ts';
import { NOTHING, route } from '../route.ts';
import type { Route } from '../route.ts';
import type { Behind } from './behind.ts';

type Asked = Pick<Behind, 'cloud' | 'desktops' | 'drains' | 'hosts'>;

export function cloudRoutes({ cloud, desktops, drains, hosts }: Asked): readonly Route[] {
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
    route({
      method: 'GET',
      path: '/api/v1/desktops',
      role: 'look',
      summary: 'Open screens of the desktop portal and the busiest instances, from Prometheus',
      input: NOTHING,
      answer: DesktopUse,
      handle: async () => desktops.now(),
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
