// What hastack's clean-up assumes about who sees and who may delete what. The same clauses run against the fake cloud
// and against real services, so that the fake cannot share a wrong assumption with the code.
// It works in two projects of its own, named like a verification's: `verify --clean` removes those of a killed run.
import assert from 'node:assert/strict';
import { systemClock } from '../../src/lib/system-clock.ts';
import { ApiError } from '../../src/openstack/api-error.ts';
import { OWNED_KINDS } from '../../src/openstack/owned-kinds.ts';
import type { OwnedKind } from '../../src/openstack/owned-kinds.ts';
import { assertOwned, callFor, NotOwned, removeOwned } from '../../src/openstack/owned.ts';
import type { Session } from '../../src/openstack/session.ts';
import { listKind, PROJECT_KINDS } from '../../src/operations/verify/sweep-kinds.ts';
import { sweep } from '../../src/operations/verify/sweep.ts';
import { createObjects, createProjects, eventually, newRunId } from './cloud-contract-objects.ts';
import type { ContractCloud, Created, Parties } from './cloud-contract-objects.ts';

/** Services whose plain lists show an administrator every project's objects. */
const LIST_ALL_PROJECTS = new Set(['network', 'image', 'orchestration']);

/** Objects that even their owner cannot delete as they are, with the status of the refusal. */
const REFUSALS = { network: 409, router: 409, 'security group': 409, volume: 400, instance: 409 } as const;

type Clause = readonly [text: string, check: () => Promise<unknown>];

/** Resolves with the kinds that were checked; rejects with every broken clause. */
export async function checkCloudContract(cloud: ContractCloud): Promise<readonly OwnedKind[]> {
  const run = newRunId();
  const broken: string[] = [];
  const check = async ([text, clause]: Clause): Promise<unknown> =>
    clause().catch((error: unknown) => broken.push(`${text}: ${String(error)}`));
  const cleanUp = async (): Promise<void> =>
    assert.deepEqual(
      await sweep({
        ...cloud,
        clock: systemClock,
        hasObjectStore: false,
        which: (each) => each === run,
        deadlineMs: 300_000,
      }),
      [],
    );
  let parties: Parties;
  let objects: readonly Created[];
  try {
    parties = await createProjects(cloud, run);
    objects = await createObjects(parties, run);
    for (const object of objects) await Promise.all(clausesFor(parties, object).map(check));
    await check([
      "emptying another project finds none of them, even with an administrator's token",
      async () => notCandidates(parties, objects),
    ]);
    await check([
      "Heat lets an administrator delete another project's stack",
      async () => adminDeletesStack(parties, objects),
    ]);
  } finally {
    await check(['the clean-up finishes', cleanUp]);
  }
  for (const object of objects)
    await check([
      `${object.name} is gone after the clean-up`,
      async () => assert.ok(await isGone(parties.admin, object)),
    ]);
  assert.ok(broken.length === 0, `broken clauses:\n${broken.join('\n')}`);
  return [...new Set(objects.map(({ kind }) => kind))];
}

function clausesFor({ admin, owner, stranger }: Parties, object: Created): readonly Clause[] {
  const { kind, name } = object;
  const owned = { ...object, owner: { project: owner.projectId } };
  const lists = (session: Session, expected: boolean) => async (): Promise<void> =>
    assert.equal(
      (await listKind(session, kind, { query: '' })).some(({ id }) => id === object.id),
      expected,
    );
  const hidden = name === 'hidden-image';
  const community = name === 'community-image';
  const refusal = (REFUSALS as Partial<Record<OwnedKind, number>>)[kind];
  const clauses: Clause[] = [
    ["in its owner's list", lists(owner, !hidden)],
    ["in another member's list", lists(stranger, false)],
    [
      "in an administrator's list",
      lists(admin, LIST_ALL_PROJECTS.has(OWNED_KINDS[kind].service) && !hidden && !community),
    ],
    ['owner shown to an administrator', async () => assertOwned(admin, owned)],
    [
      'owner shown to a member',
      async () =>
        kind === 'volume backup' ? assert.rejects(assertOwned(owner, owned), NotOwned) : assertOwned(owner, owned),
    ],
    ['another member cannot delete it', async () => assert.match(String(await deletion(stranger, object)), /^40[34]$/)],
    [
      'the ownership check stops an administrator',
      async () => assert.rejects(removeOwned(admin, { ...object, owner: { project: stranger.projectId } }), NotOwned),
    ],
  ];
  if (refusal !== undefined)
    clauses.push(['kept while in use or locked', async () => assert.equal(await deletion(owner, object), refusal)]);
  return clauses.map(([text, check]) => [`${name}, ${text}`, check]);
}

async function notCandidates({ admin, stranger }: Parties, objects: readonly Created[]): Promise<void> {
  for (const kind of PROJECT_KINDS.filter(({ service }) => admin.has(service))) {
    const found = await kind.list({ admin, session: admin, projectId: stranger.projectId });
    assert.deepEqual(
      objects.filter((object) => found.some(({ id }) => id === object.id)),
      [],
    );
  }
}

async function adminDeletesStack({ admin }: Parties, objects: readonly Created[]): Promise<void> {
  for (const stack of objects.filter(({ name }) => name === 'second-stack')) {
    assert.equal(await deletion(admin, stack), 'accepted');
    await eventually('the stack to be deleted', async () => isGone(admin, stack));
  }
}

/** Without the ownership check: what the service itself allows. */
async function deletion(session: Session, object: Created): Promise<number | 'accepted'> {
  return session
    .request(OWNED_KINDS[object.kind].service, { ...callFor(object), method: 'DELETE' })
    .then(() => 'accepted', statusOf);
}

/** Heat still shows a deleted stack by its id. */
async function isGone(admin: Session, object: Created): Promise<boolean> {
  return admin
    .request<{ readonly stack?: { readonly stack_status: string } }>(OWNED_KINDS[object.kind].service, callFor(object))
    .then(
      ({ stack }) => stack?.stack_status === 'DELETE_COMPLETE',
      (error: unknown) => statusOf(error) === 404,
    );
}

function statusOf(error: unknown): number {
  if (error instanceof ApiError) return error.status;
  throw error;
}
