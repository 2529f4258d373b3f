// Removes what verifications made: everything in their projects, then what has their name, then the projects. The one
// way of cleaning up, whether a run ended well, failed half-way or was killed: it looks at the cloud, never at a list
// of its own. Passes are repeated until one finds nothing, so that what depends on something else goes in a later pass,
// and an API that fails over is asked again. What is still there at the deadline is returned.
import { isStatus } from '../../openstack/api-error.ts';
import { assertOwned, removeOwned, removeSetting, whyNotOwned } from '../../openstack/owned.ts';
import type { Owner } from '../../openstack/owned.ts';
import { openSession } from '../../openstack/session.ts';
import type { Login, Session } from '../../openstack/session.ts';
import type { Clock } from '../../model/clock.ts';
import type { HttpClient } from '../../net/http.ts';
import { HastackError } from '../../model/error.ts';
import { createCleanupUser, removeCleanupUser } from './cleanup-user.ts';
import { errorText } from './error-text.ts';
import { PROJECT_DESCRIPTION, runOfName } from './names.ts';
import { grant } from './steps/account.ts';
import { ALARMS, CLOUD_KINDS, CONTAINERS, listKind, PROJECT_KINDS, STACKS } from './sweep-kinds.ts';
import type { Item, Kind, Where } from './sweep-kinds.ts';

export interface SweepOptions {
  readonly client: HttpClient;
  readonly clock: Clock;
  readonly admin: Login;
  /** The spec has an object store. One that is only in the catalogue is somebody else's, and is not asked. */
  readonly hasObjectStore: boolean;
  /** Likewise. */
  readonly hasAodh?: boolean;
  /** Whose things go. */
  readonly which: (runId: string) => boolean;
  readonly deadlineMs: number;
  readonly signal?: AbortSignal | undefined;
}

const PAUSE_MS = 1000;
/** A project's log-in is kept over passes. */
type Sessions = Map<string, Session>;

export async function sweep(options: SweepOptions): Promise<readonly string[]> {
  const { clock, signal } = options;
  const end = clock.monotonic() + options.deadlineMs;
  const sessions: Sessions = new Map();
  for (;;) {
    // oxlint-disable-next-line no-await-in-loop
    const left = await pass(options, sessions);
    if (left.length === 0 || clock.monotonic() >= end) return left;
    // oxlint-disable-next-line no-await-in-loop
    await clock.sleep(PAUSE_MS, signal);
  }
}

/** Runs that left something, as their names in identity and compute say. */
export async function runsThatLeft(session: Session, signal?: AbortSignal): Promise<readonly string[]> {
  const names = (await projectsOf(session, signal)).map(({ name }) => name);
  for (const kind of CLOUD_KINDS) {
    if (!session.has(kind.service)) continue;
    // oxlint-disable-next-line no-await-in-loop
    names.push(...(await kind.list({ admin: session, session, projectId: '', signal })).map(({ name }) => name));
  }
  return [...new Set(names.flatMap((name) => runOfName(name) ?? []))].toSorted();
}

/** What was found, with why it could not be removed; empty when all is gone. */
async function pass(options: SweepOptions, sessions: Sessions): Promise<readonly string[]> {
  const found: string[] = [];
  try {
    const admin = sessions.get('') ?? (await openSession(options.client, options.admin, options.signal));
    sessions.set('', admin);
    const ours = ({ name }: Item): boolean => {
      const run = runOfName(name);
      return run !== undefined && options.which(run);
    };
    const projects = (await projectsOf(admin, options.signal)).filter(ours);
    for (const project of projects) {
      // oxlint-disable-next-line no-await-in-loop
      found.push(...(await removeProject(options, { admin, project, sessions })));
    }
    const cloud = { admin, session: admin, projectId: '', signal: options.signal };
    for (const kind of CLOUD_KINDS) {
      // Users and external networks are in use as long as a project of ours has things.
      const remove = projects.length === 0;
      // oxlint-disable-next-line no-await-in-loop
      found.push(...(await findAll({ kind, ours, remove }, cloud)));
    }
  } catch (error) {
    options.signal?.throwIfAborted();
    found.push(errorText(error));
  }
  return found;
}

async function removeProject(
  options: SweepOptions,
  { admin, project, sessions }: { readonly admin: Session; readonly project: Item; readonly sessions: Sessions },
): Promise<readonly string[]> {
  const { client, admin: login, signal } = options;
  const session =
    sessions.get(project.id) ?? (await enterProject({ client, login, admin, project: project.id, signal }));
  sessions.set(project.id, session);
  const where = { admin, session, projectId: project.id, signal };
  const found = [
    ...(await emptyProject(where, options.hasAodh === true ? [ALARMS] : [])),
    ...(options.hasObjectStore ? await findAll({ kind: CONTAINERS, ours: () => true, remove: true }, where) : []),
  ];
  if (found.length > 0) return found;
  // Its temporary user goes first: should the project stay, the next pass enters it again.
  sessions.delete(project.id);
  const why = await attempt(async () =>
    deleteProject({ admin, projectId: project.id, owner: { adminName: project.name }, signal }),
  );
  return [`project ${project.name} ${project.id}${why === undefined ? '' : ` (${why})`}`];
}

export interface Entry {
  readonly client: HttpClient;
  readonly login: Login;
  readonly admin: Session;
  readonly project: string;
  readonly signal?: AbortSignal | undefined;
}

/** A member of the project: a temporary user where it has stacks, else the administrator's user. */
export async function enterProject({ client, login, admin, project, signal }: Entry): Promise<Session> {
  const asMember = async (user: { readonly id: string; readonly login: Login }): Promise<Session> => {
    await grant(admin, { project, user: user.id, role: 'member' }, signal);
    return openSession(client, { ...user.login, project: { id: project } }, signal);
  };
  const session = await asMember({ id: admin.userId, login });
  // A list that fails counts as a find, so a Heat that is down does not hold up the other kinds.
  const stacks = await findAll(
    { kind: STACKS, ours: () => true, remove: false },
    { admin, session, projectId: project, signal },
  );
  return stacks.length === 0 ? session : asMember(await createCleanupUser({ admin, project, signal }, login));
}

/** One pass over all that a project owns, and `more`; what was found. Empty: nothing is left. */
export async function emptyProject(where: Where, more: readonly Kind[] = []): Promise<readonly string[]> {
  const found: string[] = [];
  for (const kind of [...PROJECT_KINDS, ...more]) {
    // Kinds are in order of dependence; what is left of one makes those that hold it wait.
    // oxlint-disable-next-line no-await-in-loop
    const left = await findAll({ kind, ours: () => true, remove: true }, where);
    found.push(...left);
    if (kind.holdsRest === true && left.length > 0) break;
  }
  return found;
}

export async function deleteProject({
  admin,
  projectId,
  owner,
  signal,
}: Omit<Where, 'session'> & { readonly owner: Owner }): Promise<void> {
  const target = { kind: 'project', id: projectId, owner, signal } as const;
  await assertOwned(admin, target);
  // Back to the defaults: the row of a project that is gone would stay for ever.
  if (admin.has('compute'))
    await attempt(() => removeSetting(admin, { kind: 'compute quota', project: projectId }, signal));
  await removeCleanupUser({ admin, project: projectId, signal });
  await removeOwned(admin, target);
}

interface Finding {
  readonly kind: Kind;
  readonly ours: (item: Item) => boolean;
  readonly remove: boolean;
}

async function findAll({ kind, ours, remove }: Finding, where: Where): Promise<readonly string[]> {
  if (!where.admin.has(kind.service)) return [];
  let items: readonly Item[];
  try {
    items = (await kind.list(where)).filter(ours);
  } catch (error) {
    where.signal?.throwIfAborted();
    return [`${kind.name}: ${errorText(error)}`];
  }
  const found: string[] = [];
  for (const item of items) {
    // oxlint-disable-next-line no-await-in-loop
    const why = remove ? await attempt(async () => kind.remove(where, item)) : undefined;
    found.push(`${kind.name} ${item.name} ${item.id}${why === undefined ? '' : ` (${why})`}`);
  }
  where.signal?.throwIfAborted();
  return found;
}

/** Undefined: accepted, or it was gone already. Rejects with what no retry can fix. */
async function attempt(act: () => Promise<unknown>): Promise<string | undefined> {
  try {
    await act();
    return undefined;
  } catch (error) {
    if (error instanceof HastackError) throw error;
    return isStatus(error, 404) ? undefined : errorText(error);
  }
}

async function projectsOf(admin: Session, signal: AbortSignal | undefined): Promise<readonly Item[]> {
  const projects = await listKind(admin, 'project', { query: 'domain_id=default', signal });
  return projects.filter(
    (project) =>
      runOfName(project.name) !== undefined &&
      project['description'] === PROJECT_DESCRIPTION &&
      whyNotOwned('project', project, { adminName: project.name }) === undefined,
  );
}
