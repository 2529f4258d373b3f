// What changes the cloud. Each act that was taken on is noted, with the session in which it was done.
import { HostName } from '../../console/contract/hosts.ts';
import { ActOnInstance, InstanceId, Screen } from '../../console/contract/instances.ts';
import type { OperatorAct } from '../../model/operator-act.ts';
import { NOTHING, route } from '../route.ts';
import type { Route } from '../route.ts';
import type { Behind } from './behind.ts';
import { given } from './cloud.ts';

type Noted = (by: string, act: OperatorAct, on: string) => Record<string, never>;

export function actRoutes(behind: Behind): readonly Route[] {
  const { cloud, log, now } = behind;
  const noted: Noted = (by, act, on) => {
    log.append({ at: now(), change: 'act', by, act, on });
    cloud?.changed();
    return {};
  };
  return [...instanceRoutes(behind, noted), ...hostRoutes(behind, noted)];
}

function instanceRoutes({ cloud }: Behind, noted: Noted): readonly Route[] {
  const nameOf = async (id: string): Promise<string> =>
    (await given(cloud).instances()).instances.find((each) => each.id === id)?.name ?? id;
  return [
    route({
      method: 'POST',
      path: '/api/v1/instances/act',
      role: 'act',
      summary: 'Starts, stops, restarts or moves an instance, or takes a snapshot; answers when Nova has taken it on',
      input: ActOnInstance,
      answer: NOTHING,
      async handle({ id, act }, { name }) {
        const instance = await nameOf(id);
        await given(cloud).act(id, act);
        return noted(name, act, instance);
      },
    }),
    route({
      method: 'POST',
      path: '/api/v1/instances/screen',
      role: 'act',
      summary: 'The address of a page with the screen and keyboard of an instance',
      input: InstanceId,
      answer: Screen,
      async handle({ id }, { name }) {
        const instance = await nameOf(id);
        const url = await given(cloud).screen(id);
        noted(name, 'screen', instance);
        return { url };
      },
    }),
  ];
}

function hostRoutes({ drains }: Behind, noted: Noted): readonly Route[] {
  return [
    route({
      method: 'POST',
      path: '/api/v1/hosts/drain',
      role: 'act',
      summary:
        'Puts nothing new on a server and moves its running instances away, one by one; answers when it has begun',
      input: HostName,
      answer: NOTHING,
      async handle({ host }, { name }) {
        await given(drains).begin(host);
        return noted(name, 'drain', host);
      },
    }),
    route({
      method: 'POST',
      path: '/api/v1/hosts/use',
      role: 'act',
      summary: 'A server that was drained takes instances again',
      input: HostName,
      answer: NOTHING,
      async handle({ host }, { name }) {
        await given(drains).end(host);
        return noted(name, 'use', host);
      },
    }),
  ];
}
