// Domains, projects, people and their roles in Keystone.
// Upstream: https://docs.openstack.org/api-ref/identity/v3/
import { namesIn, outerKey, ownName } from '../../model/cloud-objects.ts';
import type { WantedObject } from '../../model/cloud-objects.ts';
import { HastackError } from '../../model/error.ts';
import { livesIn } from './inhabitants.ts';
import { renamed, send } from './maker.ts';
import type { Maker, Making } from './maker.ts';

/** A right that is given by the spec, or was. */
type Related = Pick<WantedObject, 'key'> & Partial<Pick<WantedObject, 'at'>>;

interface Made {
  readonly id: string;
}

function domainOf({ ids }: Making, object: WantedObject): string {
  return ids.get('domain', outerKey(object.key), object);
}

export const domainMaker: Maker = {
  create: async (making, { key }) => {
    const body = { domain: { name: ownName(key), description: making.mark.description } };
    return (await send<{ readonly domain: Made }>(making, 'identity POST /domains', body)).domain.id;
  },
  remove: async (making, found) => {
    const { id, key } = found;
    // Keystone would take them along, and leave their instances running for nobody.
    const left = await livesIn(making.session, found, making.signal);
    if (left !== '')
      throw new HastackError({
        code: 'refused',
        message: `the domain ${ownName(key)} still has ${left}`,
        hint: 'keep it in the spec, or remove these first',
      });
    // Keystone removes only what is off.
    await send(making, `identity PATCH /domains/${id}`, { domain: { enabled: false } });
    await send(making, `identity DELETE /domains/${id}`);
  },
};

export const projectMaker: Maker = {
  create: async (making, object) => {
    const { key, fields } = object;
    const project = { name: ownName(key), domain_id: domainOf(making, object), tags: [making.mark.tag], ...fields };
    return (await send<{ readonly project: Made }>(making, 'identity POST /projects', { project })).project.id;
  },
  update: async (making, { found, fields }) => {
    const project = renamed(fields, { description: 'description' });
    await send(making, `identity PATCH /projects/${found.id}`, { project });
  },
};

export const groupMaker: Maker = {
  create: async (making, object) => {
    const { description } = making.mark;
    const group = { name: ownName(object.key), domain_id: domainOf(making, object), description };
    return (await send<{ readonly group: Made }>(making, 'identity POST /groups', { group })).group.id;
  },
  remove: async (making, { id }) => {
    await send(making, `identity DELETE /groups/${id}`);
  },
};

export const userMaker: Maker = {
  create: async (making, object) => {
    const { key, fields } = object;
    const { description } = making.mark;
    const password = making.passwordOf(key);
    const user = { name: ownName(key), domain_id: domainOf(making, object), description, password, ...fields };
    return (await send<{ readonly user: Made }>(making, 'identity POST /users', { user })).user.id;
  },
  update: async (making, { found, fields }) => {
    const user = renamed(fields, { email: 'email', enabled: 'enabled' });
    await send(making, `identity PATCH /users/${found.id}`, { user });
  },
  remove: async (making, { id }) => {
    await send(making, `identity DELETE /users/${id}`);
  },
};

export const membershipMaker: Maker = {
  create: async (making, object) => {
    await send(making, `identity PUT ${membershipPath(making, object)}`);
    return object.key;
  },
  remove: async (making, found) => {
    await send(making, `identity DELETE ${membershipPath(making, found)}`);
  },
};

function membershipPath({ ids }: Making, object: Related): `/${string}` {
  const names = object.key.split('/');
  const group = ids.get('group', names.slice(0, 2).join('/'), object);
  const user = ids.get('user', names.slice(2).join('/'), object);
  return `/groups/${group}/users/${user}`;
}

export const roleMaker: Maker = {
  create: async (making, object) => {
    await send(making, `identity PUT ${rolePath(making, object)}`);
    return object.key;
  },
  remove: async (making, found) => {
    await send(making, `identity DELETE ${rolePath(making, found)}`);
  },
};

function rolePath({ ids }: Making, object: Related): `/${string}` {
  const names = object.key.split('/');
  const kind = names[2] === 'group' ? 'group' : 'user';
  const project = ids.get('project', names.slice(0, 2).join('/'), object);
  const person = ids.get(kind, names.slice(3, 5).join('/'), object);
  const role = ids.role(namesIn(object.key).at(-1) ?? '', object);
  return `/projects/${project}/${kind}s/${person}/roles/${role}`;
}
