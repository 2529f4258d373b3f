// Instances that a project begins with. What is in one is its users': only its desktop marks are ever changed, and it is
// made anew only when it has never run. Upstream: https://docs.openstack.org/api-ref/compute/#servers-servers
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import { keyOf, objectName, outerKey, ownName } from '../../model/cloud-objects.ts';
import type { WantedObject } from '../../model/cloud-objects.ts';
import { DESKTOP_TAG } from '../../model/portal.ts';
import { isStatus } from '../../openstack/api-error.ts';
import { errorText } from '../verify/error-text.ts';
import { desktopMetadata, markDesktop } from './desktop-marks.ts';
import { hasStarted, runsInError } from './found.ts';
import { NAMED } from './mark.ts';
import { propertiesIn, removeMarked, send, textIn, textsIn } from './maker.ts';
import type { Maker, Making } from './maker.ts';
import type { RawInstance } from './raw.ts';

/** The first instance of an image on a host waits for the copy of it. */
const SETTLE_MS = 30 * 60_000;
const MOST_FAILURES = 5;

export const instanceMaker: Maker = {
  create: async (making, object) => {
    const server = serverBody(making, object);
    const session = await making.sessionIn(making.ids.get('project', outerKey(object.key), object));
    const made = await send<{ readonly server: RawInstance }>({ ...making, session }, 'compute POST /servers', {
      server,
    });
    const seen = await built(making, made.server.id, object);
    if (seen?.status !== 'ACTIVE')
      throw new Error(`it did not start: ${seen?.fault?.message ?? seen?.status ?? 'somebody removed it'}`);
    return seen.id;
  },
  update: async (making, change) => {
    const { object, found, fields } = change;
    const changes = (name: string): boolean => fields.some(({ field }) => field === name);
    // An earlier run began it.
    if (changes('started')) {
      const seen = await built(making, found.id, object);
      if (seen === undefined || !hasStarted(seen)) {
        if (seen !== undefined) await remove(making, found.id);
        making.ids.add(object.kind, object.key, await instanceMaker.create(making, object));
        return;
      }
    }
    if (changes('desktop')) await markDesktop(making, change);
  },
  remove: async (making, { id }) => remove(making, id),
};

/** An instance in any other state than running or stopped is left as it is. */
export async function setPower(making: Making, id: string, power: 'on' | 'off'): Promise<void> {
  const action = power === 'on' ? 'os-start' : 'os-stop';
  const needsAction = (instance: RawInstance): boolean =>
    power === 'on' ? instance.status === 'SHUTOFF' : instance.status === 'ACTIVE' || runsInError(instance);
  const { server } = await send<{ readonly server: RawInstance }>(making, `compute GET /servers/${id}`);
  if (!needsAction(server)) return;
  if (server['OS-EXT-STS:task_state'] !== `powering-${power}`)
    await send(making, `compute POST /servers/${id}/action`, { [action]: null });
  await watch(making, id, { what: `the instance ${id} to power ${power}`, until: (seen) => !needsAction(seen) });
}

function serverBody({ ids, mark }: Making, object: WantedObject): unknown {
  const { image, flavor, networks, securityGroups, volume, userData, properties } = object.once ?? {};
  const { desktop = null } = object.fields;
  const source = ids.get('image', keyOf(textIn(image)), object);
  // Nova takes an id in place of the name, which users can change.
  const group = (name: string): string => ids.find('security group', `${outerKey(object.key)}/${keyOf(name)}`) ?? name;
  const root = { uuid: source, source_type: 'image', destination_type: 'volume', boot_index: 0, volume_size: volume };
  return {
    name: ownName(object.key),
    flavorRef: ids.get('flavor', keyOf(textIn(flavor)), object),
    ...(volume === undefined
      ? { imageRef: source }
      : { block_device_mapping_v2: [{ ...root, delete_on_termination: true }] }),
    networks: textsIn(networks).map((name) => ({ uuid: ids.network(outerKey(object.key), keyOf(name), object) })),
    ...(securityGroups === undefined
      ? {}
      : { security_groups: textsIn(securityGroups).map((name) => ({ name: group(name) })) }),
    ...(typeof userData === 'string' ? { user_data: Buffer.from(userData).toString('base64') } : {}),
    metadata: { ...propertiesIn(properties), ...desktopMetadata(desktop), [NAMED]: ownName(object.key) },
    tags: [mark.tag, ...(desktop === null ? [] : [DESKTOP_TAG])],
  };
}

async function built(making: Making, id: string, object: WantedObject): Promise<RawInstance | undefined> {
  return watch(making, id, { what: `the ${objectName(object)} to start`, until: ({ status }) => status !== 'BUILD' });
}

/** Its ports, its image and its share of the quota are free only when it is gone. */
async function remove(making: Making, id: string): Promise<void> {
  await removeMarked(making, 'instance', id).catch(async (error: unknown) => {
    // For an instance without a host, the API calls the other services itself, and answers 500 if one connection drops.
    if (!isStatus(error, 500)) throw error;
    await removeMarked(making, 'instance', id);
  });
  await watch(making, id, { what: `the instance ${id} to go`, until: ({ status }) => status === 'SOFT_DELETED' });
}

interface Watch {
  readonly what: string;
  readonly until: (instance: RawInstance) => boolean;
}

/** Undefined: it is gone. */
async function watch(making: Making, id: string, { what, until }: Watch): Promise<RawInstance | undefined> {
  const { clock, signal } = making;
  let failures = 0;
  return waitUntil<RawInstance | undefined>({
    clock,
    deadlineMs: SETTLE_MS,
    // Each look also costs Neutron two requests, and a course has several instances waiting for it.
    periodMs: (waitedMs) => Math.min(10_000, Math.max(2000, waitedMs / 2)),
    what,
    hint: `see why: openstack server event list ${id}`,
    ...(signal && { signal }),
    probe: async () => {
      try {
        const { server } = await send<{ readonly server: RawInstance }>(making, `compute GET /servers/${id}`);
        return until(server) ? ready(server) : notYet(server.status.toLowerCase());
      } catch (error) {
        if (isStatus(error, 404)) return ready(undefined);
        // The instance goes on being built or removed while a worker of the API fails.
        if (isStatus(error, 500) && ++failures <= MOST_FAILURES) return notYet(errorText(error));
        throw error;
      }
    },
  });
}
