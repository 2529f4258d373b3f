// Calls to Nova and Cinder with the user's own token for one project. The cloud's policy decides what she may do.
import { isStatus } from '../openstack/api-error.ts';
import { send } from '../openstack/session.ts';
import type { ApiCall, Service, Session } from '../openstack/session.ts';
import { forgetProjectToken, projectToken } from './keystone.ts';
import type { Login, Portal } from './portal.ts';

export interface ProjectSession extends Session {
  readonly projectName: string;
}

/** Longer than RabbitMQ needs to replace a leader (docs/reference/campaigns.md). */
const DEADLINE_MS = 20_000;

export async function projectSession(portal: Portal, login: Login, projectId: string): Promise<ProjectSession> {
  const { compute, volume } = portal.settings.api;
  const roots: Partial<Record<Service, string>> = {
    compute,
    ...(volume !== undefined && { volume: `${volume}/${projectId}` }),
  };
  const once = async <T>(service: Service, call: ApiCall): Promise<T> => {
    const root = roots[service];
    if (root === undefined) throw new Error(`the settings have no URL of the ${service} API`);
    const { token } = await projectToken(portal, login, projectId);
    const run = async (): Promise<T> =>
      send<T>(portal.client, { service, root, token }, { deadlineMs: DEADLINE_MS, ...call });
    // Other users wait behind a request for a console (console-gate.ts), so it must not wait for this user's other calls.
    return call.path.endsWith('/remote-consoles') ? run() : portal.userShares(login.user.id, run);
  };
  return {
    projectId,
    projectName: (await projectToken(portal, login, projectId)).projectName,
    userId: login.user.id,
    has: (service) => service in roots,
    request: async <T>(service: Service, call: ApiCall): Promise<T> =>
      once<T>(service, call).catch(async (error: unknown) => {
        if (!isStatus(error, 401)) throw error;
        forgetProjectToken(portal, login, projectId);
        return once<T>(service, call);
      }),
  };
}
