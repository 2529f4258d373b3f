// Domains, projects, people and their roles in Keystone.
// Upstream: https://docs.openstack.org/api-ref/identity/v3/
import { namesIn, outerKey, ownName } from '../../model/cloud-objects.ts';
import type { WantedObject } from '../../model/cloud-objects.ts';
import { assertOwned, removeSetting } from '../../openstack/owned.ts';
import { descriptionFor, removeMarked, renamed, send } from './maker.ts';
import type { Maker, Making } from './maker.ts';
import { descriptionWith, notesOf, tagsWith } from './mark.ts';
import { assertUnused } from './obstacles.ts';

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
    const body = { domain: { name: ownName(key), description: descriptionFor(making, key) } };
    return (await send<{ readonly domain: Made }>(making, 'identity POST /domains', body)).domain.id;
  },
  remove: async (making, found) => {
    const { id } = found;
    await assertUnused(making, found);
    await assertOwned(making.session, { kind: 'domain', id, owner: { mark: making.mark }, signal: making.signal });
    // Keystone removes only what is off.
    await send(making, `identity PATCH /domains/${id}`, { domain: { enabled: false } });
    await removeMarked(making, 'domain', id);
  },
};

export const projectMaker: Maker = {
  create: async (making, object) => {
    const { key, fields } = object;
    const project = {
      name: ownName(key),
      domain_id: domainOf(making, object),
      tags: tagsWith(making.mark, notesOf(object)),
      ...fields,
    };
    return (await send<{ readonly project: Made }>(making, 'identity POST /projects', { project })).project.id;
  },
  update: async (making, { found, fields }) => {
    const project = renamed(fields, { description: 'description' });
    await send(making, `identity PATCH /projects/${found.id}`, { project });
  },
};

export const groupMaker: Maker = {
  create: async (making, object) => {
    const description = descriptionFor(making, object.key);
    const group = { name: ownName(object.key), domain_id: domainOf(making, object), description };
    return (await send<{ readonly group: Made }>(making, 'identity POST /groups', { group })).group.id;
  },
  remove: async (making, { id }) => {
    await removeMarked(making, 'group', id);
  },
};

export const userMaker: Maker = {
  create: async (making, object) => {
    const { key, fields } = object;
    const description = descriptionWith(making.mark, notesOf(object));
    const password = making.passwordOf(key);
    const user = {
      name: ownName(key),
      domain_id: domainOf(making, object),
      description,
      password,
      enabled: true,
      ...fields,
    };
    return (await send<{ readonly user: Made }>(making, 'identity POST /users', { user })).user.id;
  },
  update: async (making, { found, fields }) => {
    const user = renamed(fields, { email: 'email', enabled: 'enabled' });
    await send(making, `identity PATCH /users/${found.id}`, { user });
  },
  remove: async (making, { id }) => {
    await removeMarked(making, 'user', id);
  },
};

export const membershipMaker: Maker = {
  create: async (making, object) => {
    const { group, user } = membershipIds(making, object);
    await send(making, `identity PUT /groups/${group}/users/${user}`);
    return object.key;
  },
  remove: async (making, found) => {
    await removeSetting(making.session, { kind: 'membership', ...membershipIds(making, found) }, making.signal);
  },
};

function membershipIds({ ids }: Making, object: Related): { readonly group: string; readonly user: string } {
  const names = object.key.split('/');
  const group = ids.get('group', names.slice(0, 2).join('/'), object);
  const user = ids.get('user', names.slice(2).join('/'), object);
  return { group, user };
}

export const roleMaker: Maker = {
  create: async (making, object) => {
    const { project, holder, id, role } = roleIds(making, object);
    await send(making, `identity PUT /projects/${project}/${holder}s/${id}/roles/${role}`);
    return object.key;
  },
  remove: async (making, found) => {
    await removeSetting(making.session, { kind: 'role', ...roleIds(making, found) }, making.signal);
  },
};

interface Assignment {
  readonly project: string;
  readonly holder: 'user' | 'group';
  readonly id: string;
  readonly role: string;
}

function roleIds({ ids }: Making, object: Related): Assignment {
  const names = object.key.split('/');
  const kind = names[2] === 'group' ? 'group' : 'user';
  const project = ids.get('project', names.slice(0, 2).join('/'), object);
  const person = ids.get(kind, names.slice(3, 5).join('/'), object);
  const role = ids.role(namesIn(object.key).at(-1) ?? '', object);
  return { project, holder: kind, id: person, role };
}
