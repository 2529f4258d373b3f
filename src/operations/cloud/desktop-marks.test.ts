// From `desktop:` of a spec to requests, and back to an empty plan. test/real/desktop-edge.test.ts asks the real Nova.
import { expect, it } from 'vitest';
import type { FoundObject } from '../../model/cloud-objects.ts';
import { ApiError } from '../../openstack/api-error.ts';
import { parseCloudFile } from '../../spec/cloud/check.ts';
import { wantedObjects } from '../../spec/cloud/objects.ts';
import { desktopOf } from './desktop-marks.ts';
import { instanceMaker } from './make-instance.ts';
import type { Making } from './maker.ts';
import { planObjects } from './plan.ts';
import type { RawInstance } from './raw.ts';

interface Server {
  tags: string[];
  metadata: Record<string, string>;
  readonly status?: string;
  readonly made?: boolean;
}

function plan(desktop: string, server: Server) {
  const text = `courses: { algo: { students: [anna], until: 2099-01-01, instances: { d: { image: i, flavor: f, networks: [n]${desktop && `, desktop: ${desktop}`} } } } }`;
  const files = [parseCloudFile(text, 'cloud.yaml').file ?? expect.unreachable(text)];
  const wanted = wantedObjects({ files, networks: [], today: '' }).filter(({ kind }) => kind === 'instance');
  const marks = desktopOf(server as unknown as RawInstance);
  const fields = { started: true, ...(marks === null ? {} : { desktop: marks }) };
  const found: FoundObject = {
    kind: 'instance',
    key: 'Default/algo-anna/d',
    id: 'a',
    made: server.made ?? true,
    fields,
  };
  return planObjects(wanted, [found]);
}

/** Resolves with what the operator was told. Any request but those for marks fails. */
async function apply(desktop: string, server: Server): Promise<readonly string[]> {
  const request = async (_service: string, call: { method: string; path: string; body?: Server }) => {
    const [, , , part, name = ''] = call.path.split('/');
    if (call.method === 'GET') return { server };
    if (server.status === 'SHELVED') throw new ApiError(call.method, { status: 409, headers: {}, body: '' });
    if (part === 'tags')
      server.tags = [...server.tags.filter((tag) => tag !== name), ...(call.method === 'PUT' ? [name] : [])];
    else if (part !== 'metadata') throw new Error(`${call.method} ${call.path}`);
    else if (call.method === 'POST') Object.assign(server.metadata, call.body?.metadata);
    else Reflect.deleteProperty(server.metadata, name);
    return {};
  };
  const told: string[] = [];
  const making = { session: { request }, tell: (text: string) => told.push(text) } as unknown as Making;
  const [change] = plan(desktop, server);
  if (change?.action !== 'update') throw new Error('nothing to update');
  await instanceMaker.update?.(making, change);
  return told;
}

it("marks and unmarks an existing instance, and keeps its user's tags and metadata", async () => {
  const server = { tags: ['mine'], metadata: { own: 'x' } };
  await apply('{ stopAfter: 30min }', server);
  expect(server).toEqual({
    tags: ['mine', 'hastack_desktop'],
    metadata: { own: 'x', hastack_course: 'algo', hastack_stop_after: '1800' },
  });
  expect(plan('{ stopAfter: 30min }', server)).toEqual([]);
  await apply('true', server);
  expect(server.metadata).toEqual({ own: 'x', hastack_course: 'algo' });
  await apply('false', server);
  expect(server).toEqual({ tags: ['mine'], metadata: { own: 'x' } });
  expect(plan('false', server)).toEqual([]);
});

it('unmarks an instance that hastack did not make only when told to', () => {
  const marked = { tags: ['hastack_desktop'], metadata: {} };
  const unmark = [expect.objectContaining({ fields: [{ field: 'desktop', from: {}, to: null }] })];
  expect(plan('', marked)).toEqual(unmark);
  expect(plan('', { ...marked, made: false })).toEqual([]);
  expect(plan('false', { ...marked, made: false })).toEqual(unmark);
});

it('goes on when Nova refuses in this state, and says so', async () => {
  expect(await apply('true', { tags: [], metadata: {}, status: 'SHELVED' })).toEqual([
    expect.stringContaining('apply again'),
  ]);
});
