// Images, volumes and stacks of the fake cloud; see fake-routes.ts.
import { insert, Refusal, table } from './fake-state.ts';
import type { Asked, Handler, Row } from './fake-state.ts';
import { ID, kind, listed, mayAdminister, one, own, project, rows, word } from './fake-table.ts';

const CINDER = '/volume/v3/[^/]+';
const HEAT = '/orchestration/v1/[^/]+';

const available = (): Record<string, unknown> => ({ status: 'available' });

/** Glance leaves out hidden images, and the community images of other projects, unless it is asked for them. */
function listedImages(asked: Asked): readonly Row[] {
  const visibility = asked.query.get('visibility');
  return rows(asked, 'images').filter((row) => {
    const mine = row['owner'] === project(asked);
    const seen = mine || mayAdminister(asked) || row['visibility'] === 'public' || row['visibility'] === 'community';
    const wanted =
      visibility === null ? mine || row['visibility'] !== 'community' : ['all', row['visibility']].includes(visibility);
    return seen && wanted && (row['os_hidden'] === true) === (asked.query.get('os_hidden') === 'true');
  });
}

function shownStack(asked: Asked, { id, name, project_id: owner }: Row): Record<string, unknown> {
  const href = `${asked.state.url}/orchestration/v1/${owner}/stacks/${name}/${id}`;
  return { id, stack_name: name, stack_status: 'CREATE_COMPLETE', links: [{ rel: 'self', href }] };
}

export const STORAGE_ROUTES: readonly (readonly [string, Handler])[] = [
  [
    'POST /image/v2/images',
    (asked) => {
      const row = insert(asked.state, 'images', { ...asked.body, owner: project(asked), status: 'queued' } as never);
      return { status: 201, body: row };
    },
  ],
  [
    `PUT /image/v2/images/${ID}/file`,
    (asked, id = '') => {
      Object.assign(one(asked, 'images', id), { status: 'active', size: asked.raw.length });
      return { status: 204 };
    },
  ],
  [`GET /image/v2/images/${ID}`, (asked, id = '') => ({ status: 200, body: own(asked, 'images', id) })],
  ['GET /image/v2/images', (asked) => ({ status: 200, body: { images: listedImages(asked) } })],
  ...kind('/image/v2/images', 'images', {
    keeps: (_asked, row) => {
      if (row['protected'] === true) throw new Refusal(403, 'the image is protected and cannot be deleted');
      return undefined;
    },
  }),

  [`GET ${CINDER}/os-services`, () => ({ status: 200, body: { services: [{ binary: 'cinder-backup' }] } })],
  ...kind(`${CINDER}/volumes`, 'volumes', {
    fields: available,
    shown: (_asked, row) => ({ 'os-vol-tenant-attr:tenant_id': row.project_id }),
    keeps: (asked, { id, status = 'available' }) => {
      if (status !== 'available' || rows(asked, 'snapshots').some((row) => row['volume_id'] === id))
        throw new Refusal(400, 'Volume status must be available or error and must not have snapshots');
      return undefined;
    },
  }),
  ...kind(`${CINDER}/snapshots`, 'snapshots', {
    fields: available,
    shown: (_asked, row) => ({ 'os-extended-snapshot-attributes:project_id': row.project_id }),
  }),
  ...kind(`${CINDER}/backups`, 'backups', {
    fields: available,
    shown: (asked, row) => (mayAdminister(asked) ? { 'os-backup-project-attr:project_id': row.project_id } : {}),
  }),

  [
    `POST ${HEAT}/stacks`,
    (asked) => {
      const name = word(asked, 'stack_name');
      const row = insert(asked.state, 'stacks', { name, project_id: project(asked) });
      if (asked.raw.includes('OS::Neutron::Net'))
        insert(asked.state, 'networks', { name, project_id: project(asked), stack: row.id });
      return { status: 201, body: { stack: shownStack(asked, row) } };
    },
  ],
  [
    `GET ${HEAT}/stacks`,
    (asked) => {
      const stacks = listed(asked, 'stacks', {}).map((row) => ({
        ...shownStack(asked, row),
        ...(mayAdminister(asked) ? { project: row.project_id } : {}),
      }));
      return { status: 200, body: { stacks } };
    },
  ],
  [
    `GET ${HEAT}/stacks/${ID}/${ID}`,
    (asked, _name, id = '') => ({ status: 200, body: { stack: shownStack(asked, own(asked, 'stacks', id)) } }),
  ],
  [
    `DELETE ${HEAT}/stacks/${ID}/${ID}`,
    (asked, _name, id = '') => {
      table(asked.state, 'stacks').delete(own(asked, 'stacks', id).id);
      for (const row of rows(asked, 'networks')) if (row['stack'] === id) table(asked.state, 'networks').delete(row.id);
      return { status: 204 };
    },
  ],
];
