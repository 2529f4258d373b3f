// What a cloud holds for its users, compared with the spec and made so. The same for a cluster of hastack and for any other
// cloud: all it needs is an administrator's log-in.
import { join } from 'node:path';
import { plural } from '../lib/text.ts';
import type { Clock, RandomBytes } from '../model/clock.ts';
import { namesIn, removalText } from '../model/cloud-objects.ts';
import type { FoundObject, ObjectChange, Removal, WantedObject } from '../model/cloud-objects.ts';
import { HastackError } from '../model/error.ts';
import type { Emit } from '../model/event.ts';
import { steadyHttpClient } from '../net/steady-http.ts';
import type { HttpClient, HttpTrust } from '../net/http.ts';
import { isStatus } from '../openstack/api-error.ts';
import { openSession } from '../openstack/session.ts';
import type { CredentialLogin, Login, Session } from '../openstack/session.ts';
import { withVisits } from '../openstack/visits.ts';
import { applyObjects } from '../operations/cloud/apply.ts';
import type { Ids } from '../operations/cloud/ids.ts';
import { withGiven } from '../operations/cloud/given.ts';
import { livesIn } from '../operations/cloud/inhabitants.ts';
import { markOf } from '../operations/cloud/mark.ts';
import { refuseNamesakes } from '../operations/cloud/namesakes.ts';
import { planObjects } from '../operations/cloud/plan.ts';
import { readCloud } from '../operations/cloud/read.ts';
import { removeProject } from '../operations/cloud/remove-project.ts';
import { errorText } from '../operations/verify/error-text.ts';
import { administrator, trustOf } from './administrator.ts';
import { clusterContext } from './context.ts';
import type { Run } from './run.ts';
import { givenRights, isRight, keepRights, rightsIn } from '../store/given-rights.ts';
import { keepUserPasswords, userPasswordsFile } from '../store/user-passwords.ts';

export interface CloudAccess {
  readonly login: Login | CredentialLogin;
  readonly trust: HttpTrust;
  /** Whose objects they are: the cluster, or the name in a file for another cloud. */
  readonly owner: string;
  readonly clock: Clock;
  readonly signal?: AbortSignal | undefined;
}

export interface CloudWork extends CloudAccess {
  readonly wanted: readonly WantedObject[];
  /** For passwords of new users, and images on their way. */
  readonly stateRoot: string;
  readonly random: RandomBytes;
  readonly emit: Emit;
}

/** Asked before anything is removed. `not-asked`: everything else is done, and what should go is an error. */
export type MayRemove = (removals: readonly Removal[]) => Promise<'yes' | 'no' | 'not-asked'>;

/** Of a cluster that hastack deploys. Undefined: its spec does not speak of them, or it has nobody to log in to. */
export function cloudWorkOf({ input, context }: Pick<Run, 'input' | 'context'>): CloudWork | undefined {
  const { cloud: wanted, stateRoot, random, emit } = input;
  const access = cloudAccessOf({ input, context });
  return wanted === undefined || access === undefined ? undefined : { ...access, wanted, stateRoot, random, emit };
}

/** Undefined: it has no Keystone. */
export function cloudAccessOf({ input, context }: Pick<Run, 'input' | 'context'>): CloudAccess | undefined {
  if (!context.deployed.some(({ component }) => component.id === 'keystone')) return undefined;
  const { cluster, clock, signal } = input;
  const login = administrator(clusterContext(context));
  return { login, trust: trustOf({ input, context }), owner: cluster.name, clock, signal };
}

interface Open {
  readonly client: HttpClient;
  readonly session: Session;
  readonly ids: Ids;
  readonly changes: readonly ObjectChange[];
}

export async function planCloud(work: CloudWork): Promise<readonly ObjectChange[]> {
  return withCloud(work, async ({ changes }) => changes);
}

/** All that is there, for who writes it down. */
export async function foundInCloud(access: CloudAccess): Promise<readonly FoundObject[]> {
  const { owner, signal } = access;
  return withSession(access, async (_client, session) => {
    const read = { session, wanted: undefined, mark: markOf(owner), signal };
    return (await answered(access, async () => readCloud(read))).found;
  });
}

export interface PlannedCloud {
  readonly changes: readonly ObjectChange[];
  /** Why it could not be compared. */
  readonly unread?: string;
}

/** A cluster that was never deployed holds nothing; one that is being deployed may not answer yet. */
export async function lookAtCloud(work: CloudWork, deployed: boolean): Promise<PlannedCloud> {
  if (!deployed) return { changes: planObjects(work.wanted, []) };
  try {
    return { changes: await planCloud(work) };
  } catch (error) {
    if (error instanceof HastackError && error.code === 'unreachable') return { changes: [], unread: error.message };
    throw error;
  }
}

/** Resolves with how many objects were made, changed or removed. */
export async function applyCloud(work: CloudWork, mayRemove: MayRemove): Promise<number> {
  return withCloud(work, async (open) => {
    const removals = open.changes.filter((change) => change.action === 'delete');
    const may = removals.length === 0 ? 'yes' : await mayRemove(removals);
    const changes = may === 'yes' ? open.changes : open.changes.filter(({ action }) => action !== 'delete');
    const given = rightsIn(work.wanted);
    // Before they are given: a run that is cut off must not forget any.
    keepRights(work.stateRoot, [...given, ...removals.map(({ found }) => found).filter(isRight)]);
    if (changes.length > 0) await carryOut(work, { ...open, changes });
    if (may === 'yes') keepRights(work.stateRoot, given);
    if (may === 'not-asked') throw left(removals);
    return changes.length;
  });
}

async function withCloud<T>(work: CloudWork, act: (open: Open) => Promise<T>): Promise<T> {
  return withSession(work, async (client, session) => {
    const { signal, owner, wanted, stateRoot } = work;
    const given = givenRights(stateRoot);
    const { found, ids } = await answered(work, async () =>
      readCloud({ session, wanted: [...wanted, ...given], mark: markOf(owner), signal }),
    );
    refuseNamesakes(wanted, found);
    const planned = planObjects(wanted, withGiven(found, { given, wanted: rightsIn(wanted) }));
    const changes = await answered(work, async () =>
      Promise.all(
        planned.map(async (change) =>
          change.action === 'delete' ? { ...change, holds: await livesIn(session, change.found, signal) } : change,
        ),
      ),
    );
    return act({ client, session, ids, changes });
  });
}

async function withSession<T>(
  access: CloudAccess,
  act: (client: HttpClient, session: Session) => Promise<T>,
): Promise<T> {
  const { clock, trust, login, signal } = access;
  const client = steadyHttpClient({ clock, trust });
  try {
    return await act(client, await answered(access, async () => openSession(client, login, signal)));
  } finally {
    await client.close();
  }
}

/** Nothing was changed yet when a cloud does not answer these. */
async function answered<T>({ signal }: CloudAccess, ask: () => Promise<T>): Promise<T> {
  try {
    return await ask();
  } catch (error) {
    signal?.throwIfAborted();
    if (error instanceof HastackError) throw error;
    throw new HastackError({
      code: 'unreachable',
      message: `the cloud could not be read: ${errorText(error)}`,
      hint: isStatus(error, 401, 403)
        ? 'log in as an administrator of the whole cloud'
        : 'when it answers again, run the same command again',
      cause: error,
    });
  }
}

async function carryOut(work: CloudWork, { client, session, ids, changes }: Open): Promise<void> {
  const { login, stateRoot, random, clock, signal, emit, owner } = work;
  const passwords = Object.fromEntries(
    changes.flatMap((change) =>
      change.action === 'create' && change.object.kind === 'user'
        ? [[namesIn(change.object.key).join('/'), Buffer.from(random(12)).toString('base64url')] as const]
        : [],
    ),
  );
  const count = Object.keys(passwords).length;
  if (count > 0) {
    keepUserPasswords(stateRoot, passwords);
    emit({ event: 'note', message: `passwords of ${plural(count, 'new user')}: ${userPasswordsFile(stateRoot)}` });
  }
  const making = {
    session,
    ids,
    clock,
    signal,
    mark: markOf(owner),
    scratch: join(stateRoot, 'images'),
    tell: (message: string) => emit({ event: 'note', message }),
    passwordOf: (key: string) => passwords[namesIn(key).join('/')] ?? '',
  };
  const byPassword = (): Login => {
    if ('applicationCredential' in login) throw needsPassword();
    return login;
  };
  const logIn = async (id: string) => openSession(client, { ...byPassword(), project: { id } }, signal);
  await withVisits({ admin: session, sessionIn: logIn, signal }, async (sessionIn) =>
    applyObjects({
      making: { ...making, sessionIn },
      changes,
      emit,
      removeProject: async (found) => removeProject(making, { client, login: byPassword(), emit }, found),
    }),
  );
}

function needsPassword(): HastackError {
  return new HastackError({
    code: 'refused',
    message: 'an application credential is for one project, and leads into no other',
    hint: 'log in with name and password to remove projects or to start instances in them',
  });
}

function left(removals: readonly Removal[]): HastackError {
  const names = removals.map(removalText);
  return new HastackError({
    code: 'refused',
    message: `no longer in the spec, and not removed: ${names.join('; ')}`,
    hint: 'look at `hastack plan`; when they shall go, say --yes',
  });
}
