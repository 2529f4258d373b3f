// Swift in the fake cloud: only a reseller opens the accounts of other projects, and a container with objects stays.
import { insert, Refusal, table } from './fake-state.ts';
import type { Answer, Asked, Handler, Row } from './fake-state.ts';

const ACCOUNT = '/object/v1/AUTH_([^/]+)';
const CONTAINER = `${ACCOUNT}/([^/]+)`;
const OBJECT = `${CONTAINER}/([^/]+)`;

export const SWIFT_ROUTES: readonly (readonly [string, Handler])[] = [
  [`GET ${ACCOUNT}`, (asked, account) => ({ status: 200, body: rowsOf(asked, 'containers', account) })],
  [`HEAD ${ACCOUNT}`, (asked, account) => ({ status: 204, headers: headersOf(asked, account) })],
  [`PUT ${CONTAINER}`, (asked, account, name) => put(asked, 'containers', { project_id: account, name })],
  [`GET ${CONTAINER}`, (asked, account, name) => ({ status: 200, body: objectsIn(asked, account, name) })],
  [
    `DELETE ${CONTAINER}`,
    (asked, account, name) => {
      if (objectsIn(asked, account, name).length > 0) throw new Refusal(409, 'the container is not empty');
      table(asked.state, 'containers').delete(named(rowsOf(asked, 'containers', account), name).id);
      return { status: 204 };
    },
  ],
  [
    `PUT ${OBJECT}`,
    (asked, ...[account = '', container, name = '']) =>
      put(asked, 'objects', { project_id: account, name, container, content: asked.body }),
  ],
  [`GET ${OBJECT}`, (asked, ...path) => ({ status: 200, body: objectAt(asked, path)['content'] })],
  [
    `DELETE ${OBJECT}`,
    (asked, ...path) => {
      table(asked.state, 'objects').delete(objectAt(asked, path).id);
      return { status: 204 };
    },
  ],
];

function rowsOf({ who, state }: Asked, name: string, account: string): readonly Row[] {
  if (who?.project.id !== account && who?.user['reseller'] !== true)
    throw new Refusal(403, 'the account of another project');
  return [...table(state, name).values()].filter((row) => row.project_id === account);
}

function headersOf(asked: Asked, account: string): Readonly<Record<string, string>> {
  const count = (name: string): string => String(rowsOf(asked, name, account).length);
  return { 'x-account-container-count': count('containers'), 'x-account-object-count': count('objects') };
}

function put(asked: Asked, name: string, row: Partial<Row> & Pick<Row, 'name' | 'project_id'>): Answer {
  rowsOf(asked, name, row.project_id);
  insert(asked.state, name, row);
  return { status: 201 };
}

function objectsIn(asked: Asked, account: string, container: string): readonly Row[] {
  return rowsOf(asked, 'objects', account).filter((row) => row['container'] === container);
}

function objectAt(asked: Asked, [account = '', container = '', name = '']: readonly string[]): Row {
  return named(objectsIn(asked, account, container), name);
}

function named(rows: readonly Row[], name: string): Row {
  const row = rows.find((each) => each.name === name);
  if (row === undefined) throw new Refusal(404, 'not found');
  return row;
}
