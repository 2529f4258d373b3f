// What a cloud holds for its users, compared with the spec and made so. The same for a cluster of hastack and for any other
// cloud: all it needs is an administrator's log-in.
import { join } from 'node:path';
import { storeOf } from '../../components/glance/config.ts';
import { plural } from '../../lib/text.ts';
import type { Clock, RandomBytes } from '../../model/clock.ts';
import { isRemoval, namesIn, objectName, removalText } from '../../model/cloud-objects.ts';
import type { FoundObject, ObjectChange, Removal, Retained, WantedObject } from '../../model/cloud-objects.ts';
import { HastackError, formatPosition } from '../../model/error.ts';
import type { Emit } from '../../model/event.ts';
import { steadyHttpClient } from '../../net/steady-http.ts';
import type { HttpClient, HttpTrust } from '../../net/http.ts';
import { isStatus } from '../../openstack/api-error.ts';
import { openSession } from '../../openstack/session.ts';
import type { CredentialLogin, Login, Session } from '../../openstack/session.ts';
import { applyObjects, combined } from './apply.ts';
import type { Failure } from './apply.ts';
import { withHeld } from './directory.ts';
import { withGiven } from './given.ts';
import type { CloudPlan } from './grace.ts';
import type { ConversionGuard } from './maker.ts';
import { markOf } from './mark.ts';
import { refuseNamesakes } from './namesakes.ts';
import { formerStudentRemoval, refuseUnknownCourses, settleTerms, termWarnings } from './new-term.ts';
import type { Settled, Terms } from './new-term.ts';
import { ofFormerStudents, withoutChangesOf } from './terms.ts';
import { refuseRespellings } from './respellings.ts';
import { planObjects } from './plan.ts';
import { readCloud, readWholeCloud } from './read.ts';
import type { CloudFound } from './read.ts';
import { reviewedPlan } from './review.ts';
import { removeProject } from './remove-project.ts';
import { revokeAbandonedRoles, withVisits } from './visits.ts';
import { errorText } from '../verify/error-text.ts';
import { administrator, trustOf } from '../../run/identity/administrator.ts';
import { clusterContext } from '../../run/context.ts';
import { conversionGuard } from './conversion-space.ts';
import type { Run } from '../../run/run.ts';
import { borrowedRoles } from '../../store/borrowed-roles.ts';
import { givenRights, isRight, keepRights, rightsIn } from '../../store/given-rights.ts';
import type { Right } from '../../store/given-rights.ts';
import { keepUserPasswords, userPasswordsFile } from '../../store/user-passwords.ts';

export interface CloudAccess {
  readonly login: Login | CredentialLogin;
  readonly trust: HttpTrust;
  /** Whose objects they are: the cluster, or the name in a file for another cloud. */
  readonly owner: string;
  /** The read-only domain of the cluster's directory. */
  readonly ldapDomain?: string | undefined;
  /** That domain's accounts come from single sign-on. */
  readonly isFederated?: boolean;
  readonly clock: Clock;
  readonly signal?: AbortSignal | undefined;
}

export interface CloudWork extends CloudAccess {
  readonly wanted: readonly WantedObject[];
  /** 0 unless given: what leaves the spec is deleted at once. */
  readonly graceDays?: number | undefined;
  /** Known only of a cluster that hastack deploys. */
  readonly imagesInCeph?: boolean;
  readonly lacksAodh?: boolean;
  readonly onlyPlans?: true;
  readonly guardConversion?: ConversionGuard;
  /** Called once the cloud is read and the removals are confirmed; may refuse by throwing. */
  readonly beforeChanges?: () => Promise<void>;
  /** For passwords of new users, and images on their way. */
  readonly stateRoot: string;
  readonly random: RandomBytes;
  readonly emit: Emit;
}

/** Asked before anything is removed. `not-asked`: everything else is done, and what should go is an error. */
export type MayRemove = (removals: readonly Removal[]) => Promise<'yes' | 'no' | 'not-asked'>;

/** Of a cluster that hastack deploys. Undefined: its spec does not speak of them, or it has nobody to log in to. */
export function cloudWorkOf({ input, context }: Pick<Run, 'input' | 'context'>): CloudWork | undefined {
  const { cloud: wanted, graceDays, stateRoot, random, emit } = input;
  const access = cloudAccessOf({ input, context });
  if (wanted === undefined || access === undefined) return undefined;
  const glanceHosts = clusterContext(context)
    .members('glance')
    .map(({ name }) => name);
  const images = {
    imagesInCeph: storeOf(input.cluster) === 'ceph',
    lacksAodh: !('aodh' in input.cluster.services),
    guardConversion: conversionGuard(input, glanceHosts),
  };
  return { ...access, ...images, wanted, graceDays, stateRoot, random, emit };
}

/** Undefined: it has no Keystone. */
export function cloudAccessOf({ input, context }: Pick<Run, 'input' | 'context'>): CloudAccess | undefined {
  if (!context.deployed.some(({ component }) => component.id === 'keystone')) return undefined;
  const { cluster, clock, signal } = input;
  const login = administrator(clusterContext(context));
  return {
    login,
    trust: trustOf({ input, context }),
    owner: cluster.name,
    ldapDomain: (cluster.ldap ?? cluster.oidc)?.domain,
    isFederated: cluster.oidc !== undefined,
    clock,
    signal,
  };
}

interface Open extends CloudFound, CloudPlan {
  readonly client: HttpClient;
  readonly session: Session;
  /** Rights of earlier runs that cannot be compared without the directory. */
  readonly held: readonly Right[];
}

export async function planCloud(work: CloudWork): Promise<CloudPlan & Pick<PlannedCloud, 'warnings'>> {
  return withCloud({ ...work, onlyPlans: true }, async ({ changes: planned, retained, directory, wanted, found }) => {
    const mistakes = directory.mistakes.map(
      ({ at, message }) => `${at === undefined ? '' : `${formatPosition(at)}: `}${message}`,
    );
    const classes = { wanted, found, graceDays: work.graceDays ?? 0, now: work.clock.now() };
    const warnings = [...directory.warnings, ...mistakes, ...termWarnings(classes)];
    const reused = ofFormerStudents(classes);
    const changes = [...reused.map(formerStudentRemoval), ...withoutChangesOf(planned, reused.map(objectName))];
    return { changes, retained, ...(warnings.length === 0 ? {} : { warnings }) };
  });
}

/** All that is there, for who writes it down. */
export async function foundInCloud(access: CloudAccess): Promise<readonly FoundObject[]> {
  const { owner, ldapDomain, signal } = access;
  return withSession(access, async (_client, session) => {
    const read = { session, mark: markOf(owner), ldapDomain, signal };
    return answered(access, async () => readWholeCloud(read));
  });
}

export interface PlannedCloud {
  readonly changes: readonly ObjectChange[];
  readonly retained?: readonly Retained[];
  /** What could not be compared because of the directory. */
  readonly warnings?: readonly string[];
  /** Why it could not be compared. */
  readonly unread?: string;
}

/** A cluster that was never deployed holds nothing; one that is being deployed may not answer yet. */
export async function lookAtCloud(work: CloudWork, deployed: boolean): Promise<PlannedCloud> {
  if (!deployed) return { changes: planObjects(work.wanted, []) };
  try {
    return await planCloud(work);
  } catch (error) {
    if (error instanceof HastackError && error.code === 'unreachable') return { changes: [], unread: error.message };
    throw error;
  }
}

/** Resolves with how many objects were made, changed or removed. */
export async function applyCloud(work: CloudWork, mayRemove: MayRemove, terms: Terms = {}): Promise<number> {
  refuseUnknownCourses(terms, work.wanted);
  await revokeLeftoverRoles(work);
  return withCloud(work, async (first) => {
    for (const message of first.directory.warnings) work.emit({ event: 'warning', message });
    await work.beforeChanges?.();
    const { open, settled } = await withTermsSettled(work, first, { terms, mayRemove });
    const removals = open.changes.filter(isRemoval);
    const possible = removals.filter(({ blocked }) => blocked === undefined);
    const may = possible.length === 0 ? 'yes' : await mayRemove(possible);
    const changes = open.changes.filter(
      (change) => !isRemoval(change) || (may === 'yes' && change.blocked === undefined),
    );
    if (changes.length > 0) await work.beforeChanges?.();
    // Before they are given: a run that is cut off must not forget any.
    recordRights(work, open, []);
    const failures = changes.length === 0 ? [] : await carryOut(work, { ...open, changes });
    recordRights(
      work,
      open,
      changes.filter((change) => !failures.some((failure) => failure.change === change)),
    );
    const refusal = left(
      may === 'not-asked' ? possible : [],
      removals.filter(({ blocked }) => blocked !== undefined),
    );
    const errors = [...failures.map((failure) => failure.error), ...open.directory.mistakes];
    const undone = [...settled.errors, ...(refusal ? [refusal] : [])];
    const error = errors.length === 0 ? together(undone) : combined([...errors, ...undone]);
    if (error !== undefined) throw error;
    return settled.changed + changes.length;
  });
}

/** The plan is made again once names have been freed for a new class. */
async function withTermsSettled(
  work: CloudWork,
  first: Open,
  answers: { readonly terms: Terms; readonly mayRemove: MayRemove },
): Promise<{ readonly open: Open; readonly settled: Settled }> {
  const { clock, signal, emit, graceDays = 0 } = work;
  const { client, session, wanted, found } = first;
  const marker = { session, mark: markOf(work.owner), clock, signal };
  const settled = await settleTerms({ ...answers, wanted, found, graceDays, now: clock.now(), marker, emit });
  const open = settled.changed === 0 ? first : await compared(work, client, session);
  return { open: { ...open, changes: withoutChangesOf(open.changes, settled.held) }, settled };
}

/** Like `combined`, but refusals keep their exit code. */
function together(errors: readonly HastackError[]): HastackError | undefined {
  if (errors.length <= 1) return errors[0];
  if (errors.some(({ code }) => code !== 'refused')) return combined(errors);
  const [messages, hints] = [errors.map(({ message }) => message), errors.map(({ hint }) => hint)];
  return new HastackError({ code: 'refused', message: messages.join('\n'), hint: hints.join('; ') });
}

/** Before the cloud is read: if the spec now grants such a role, the plan then grants it for good. */
async function revokeLeftoverRoles(work: CloudWork): Promise<void> {
  const { stateRoot, emit } = work;
  if (!borrowedRoles(stateRoot).some(({ abandoned }) => abandoned)) return;
  const tell = (message: string): void => emit({ event: 'note', message });
  await withSession(work, async (_client, admin) =>
    answered(work, async () => revokeAbandonedRoles({ admin, stateRoot, tell })),
  );
}

/** A right stays on record until it is revoked, also while its project or user is in a grace period, or it is held. */
function recordRights({ stateRoot }: CloudWork, { wanted, found, held }: Open, done: readonly ObjectChange[]): void {
  const revoked = new Set(done.filter(isRemoval).map((removal) => removal.found));
  const rights = [
    ...rightsIn(wanted),
    ...held,
    ...found.filter((each) => each.made && isRight(each) && !revoked.has(each)),
  ];
  keepRights(stateRoot, [...new Map(rights.map((right) => [`${right.kind} ${right.key}`, right])).values()]);
}

async function withCloud<T>(work: CloudWork, act: (open: Open) => Promise<T>): Promise<T> {
  return withSession(work, async (client, session) => act(await compared(work, client, session)));
}

async function compared(work: CloudWork, client: HttpClient, session: Session): Promise<Open> {
  const { signal, owner, ldapDomain, stateRoot, clock, graceDays = 0 } = work;
  const given = givenRights(stateRoot);
  const federated = work.isFederated === true ? { registers: work.onlyPlans !== true } : undefined;
  const reader = { session, mark: markOf(owner), ldapDomain, federated, lacksAodh: work.lacksAodh, signal };
  const { wanted, ids, directory, ...read } = await answered(work, async () => readCloud(reader, work.wanted, given));
  refuseNamesakes(wanted, read.found);
  refuseRespellings(wanted, read.found);
  const { found, held } = withHeld(withGiven(read.found, { given, wanted: rightsIn(wanted) }), given, directory);
  const plan = await answered(work, async () =>
    reviewedPlan({ ...reader, wanted, found, given, groupCourses: directory.courses, graceDays, clock }),
  );
  return { client, session, ids, wanted, found, directory, held, ...plan };
}

export async function withSession<T>(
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
        ? 'log in as an administrator of the whole cloud; if another operator has changed the password of admin, run `hastack state pull`'
        : 'when it answers again, run the same command again',
      cause: error,
    });
  }
}

async function carryOut(work: CloudWork, { client, session, ids, changes }: Open): Promise<readonly Failure[]> {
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
    imagesInCeph: work.imagesInCeph ?? false,
    lacksAodh: work.lacksAodh,
    guardConversion: work.guardConversion,
    scratch: join(stateRoot, 'images'),
    tell: (message: string) => emit({ event: 'note', message }),
    passwordOf: (key: string) => passwords[namesIn(key).join('/')] ?? '',
  };
  const byPassword = (): Login => {
    if ('applicationCredential' in login) throw needsPassword();
    return login;
  };
  const logIn = async (id: string) => openSession(client, { ...byPassword(), project: { id } }, signal);
  // Before the first deletion: its users would go, and the project would stay.
  if (changes.some((change) => change.action === 'delete' && change.found.kind === 'project')) byPassword();
  return withVisits({ admin: session, sessionIn: logIn, stateRoot, tell: making.tell, signal }, async (sessionIn) =>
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

function left(unconfirmed: readonly Removal[], blocked: readonly Removal[]): HastackError | undefined {
  if (unconfirmed.length + blocked.length === 0) return undefined;
  const names = unconfirmed.map(removalText).join('; ');
  return new HastackError({
    code: names === '' ? 'apply-failed' : 'refused',
    message: [
      ...(names === '' ? [] : [`no longer in the spec, and not removed: ${names}`]),
      ...blocked.map(removalText),
    ].join('\n'),
    hint:
      names === ''
        ? 'clear the obstacle and apply again, or put the object back in the spec'
        : 'look at `hastack plan`; when they shall go, say --yes',
  });
}
