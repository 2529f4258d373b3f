// Writes the state to the controllers as the next revision, under the lock and before any host gets what is new in it.
// A majority must take it, so that whoever holds the lock next sees it. A run that changes nothing writes nothing and takes no
// lock. On failure: HastackError `apply-failed`, or that of the lock.
import { stableJson } from '../../lib/hash.ts';
import { HastackError } from '../../model/error.ts';
import type { Session } from '../../remote/transport.ts';
import { identityText, recipientOf, secretsIn, secretsText } from '../../store/secrets.ts';
import { readLists } from '../../store/shared-lists.ts';
import { sealedBundle, stateBundle } from '../../store/state-bundle.ts';
import { authorOf, keepHistory, localHistory } from '../../store/state-history.ts';
import type { Revision } from '../../store/state-history.ts';
import { withClusterLock } from '../cluster-lock.ts';
import type { LockWish } from '../cluster-lock.ts';
import type { Run } from '../run.ts';
import { idOf, lookAtCopies, onSessions, writeCopy } from '../state-copy.ts';
import { appliedSpec, knownHostsOf, listsOf, ownSpec } from './compare.ts';
import type { OpenCopy } from './newest-state.ts';
import { newFiles } from './secret-files.ts';
import { formerOf, hashesOf } from './secret-merge.ts';
import { specHash } from './spec-changes.ts';

/** Years of daily applies would otherwise make the copy large. */
const REVISIONS_KEPT = 500;

type Sessions = ReadonlyMap<string, Session>;

/** Only for runs that apply or need the spec: taking the lock checks that their copy is still the newest. `held`: the run has it. */
export async function copyState(
  run: Run,
  sessions: Sessions,
  wish: Pick<LockWish, 'held' | 'breakLock'> = {},
): Promise<void> {
  const { keeper, context } = run;
  for (const [name, value] of context.identity.unsaved ?? []) if (keeper.get(name) !== value) keeper.set(name, value);
  const content = await presentState(run);
  if (content === undefined) return;
  const changed = differs(content, run.synced.newest?.content) || filesOf(run) !== undefined;
  if (!changed && (await lacking(run, sessions)).length === 0) return;
  await withClusterLock(run, { sessions, ...wish, managerStays: true }, async () => {
    if (changed) await addRevision(run, content);
    await spread(run, sessions);
  });
}

/** Undefined: there are no secrets. */
async function presentState({ input, state, synced }: Run): Promise<OpenCopy | undefined> {
  const text = secretsText(state.secrets);
  if (text === undefined) return undefined;
  const applied = synced.newest?.content && appliedSpec(synced.newest.content);
  const spec = synced.use === 'applies' ? ownSpec(input) : (applied ?? ownSpec(input));
  const knownHosts = knownHostsOf(input);
  const bundle = {
    ...stateBundle({ cluster: input.cluster.name, knownHosts, specText: spec?.text }, text, spec?.files ?? {}),
    rights: [...readLists(state.root, knownHosts).rights],
  };
  return { bundle, ...(await secretsIn(text, identityText(state.identity))) };
}

/** By value: each operator's secrets.yaml has its own ciphertext. */
function differs(mine: OpenCopy, copy: OpenCopy | undefined): boolean {
  const essence = (of: OpenCopy): string =>
    stableJson([hashesOf(of.secrets), of.recipients, appliedSpec(of), listsOf(of)]);
  return copy?.bundle.history === undefined || essence(mine) !== essence(copy);
}

function filesOf({ input, synced }: Run): Revision['secretFiles'] {
  return synced.use === 'applies'
    ? newFiles(input, synced.newest?.content?.bundle.history?.revisions ?? [])
    : undefined;
}

/** The controllers that answer and do not have the newest copy. */
async function lacking({ input, desired, synced }: Run, sessions: Sessions): Promise<readonly Session[]> {
  const controllers = desired.lockHosts.flatMap((host) => sessions.get(host) ?? []);
  const { done } = await lookAtCopies(controllers, input.cluster.name);
  return controllers.filter(({ host }) => {
    const copy = done.get(host);
    return copy?.whole !== true || idOf(copy) !== synced.newest?.copy.revision?.id;
  });
}

/** Here first: after a kill, this directory still knows the copy as its own. */
async function addRevision(run: Run, content: OpenCopy): Promise<void> {
  const { input, state, synced } = run;
  const before = localHistory(state.root);
  const spec = appliedSpec(content);
  const revision = {
    ...nextRevision(run, before.revisions.at(-1), spec === undefined ? '' : specHash(spec)),
    ...(before.entered.length > 0 && {
      enteredAt: Object.fromEntries(
        Object.entries(before.enteredAt ?? {}).filter(([name]) => before.entered.includes(name)),
      ),
    }),
  };
  const secrets = hashesOf(content.secrets);
  const history = {
    revisions: [...before.revisions, revision].slice(-REVISIONS_KEPT),
    formerSecrets: formerOf([before.formerSecrets, before.secrets], secrets),
  };
  // `restore --overwrite-changes` passes on a colleague's spec, which must still stop the next apply.
  const isUnseen = synced.use !== 'applies' && synced.unseen === true;
  const seen = isUnseen ? before.seen : spec && { id: revision.id, spec };
  keepHistory(state.root, { version: 1, ...history, ...listsOf(content), secrets, entered: [], seen });
  for (const message of await recipientWarnings(run, content)) input.emit({ event: 'warning', message });
  const bundle = { ...content.bundle, history };
  const copy = { hash: sealedBundle(bundle).hash, time: revision.time, whole: true, revision };
  synced.known.add(revision.id);
  synced.newest = { copy, content: { ...content, bundle } };
}

function nextRevision(run: Run, last: Revision | undefined, spec: string): Revision {
  const { input, synced } = run;
  const [copy, secretFiles] = [synced.newest?.copy, filesOf(run)];
  // Later than the copy that it replaces, even if the operators' clocks differ.
  const time = Math.max(input.clock.now(), ...[copy, last].map((each) => (Date.parse(each?.time ?? '') || 0) + 1));
  return {
    serial: Math.max(last?.serial ?? 0, copy?.revision?.serial ?? 0) + 1,
    id: Buffer.from(input.random(8)).toString('hex'),
    time: new Date(time).toISOString(),
    by: authorOf(input),
    command: input.command,
    spec,
    ...(secretFiles && { secretFiles }),
  };
}

/** The copy is encrypted for the spec's recipients and its writer. A writer who is not listed loses it at a colleague's apply. */
async function recipientWarnings({ input, state, synced }: Run, { recipients }: OpenCopy): Promise<readonly string[]> {
  const copy = synced.newest?.content;
  const before = copy?.recipients ?? [];
  if (copy?.bundle.history !== undefined && stableJson(before) === stableJson(recipients)) return [];
  const own = await recipientOf(identityText(state.identity));
  const unlisted = recipients.length > 1 && !input.cluster.recipients.includes(own);
  return [
    ...before
      .filter((key) => !recipients.includes(key))
      .map((key) => `${key} is not in \`recipients\`, and can no longer read the controllers' copy of the state`),
    ...(unlisted
      ? [
          `add your own key ${own} to \`recipients\`, or you cannot read the controllers' copy after another operator's apply`,
        ]
      : []),
  ];
}

async function spread(run: Run, sessions: Sessions): Promise<void> {
  const { input, desired, synced } = run;
  const bundle = synced.newest?.content?.bundle;
  const revision = bundle?.history?.revisions.at(-1);
  if (bundle === undefined || revision === undefined) return;
  const sealed = sealedBundle(bundle);
  const copy = { cluster: input.cluster.name, hash: sealed.hash, text: await sealed.seal(), revision };
  const { failed } = await onSessions(await lacking(run, sessions), async (session) => writeCopy(session, copy));
  for (const [host, error] of failed)
    input.emit({ event: 'warning', host, message: `no copy of the state was left there: ${error.message}` });
  const holders = desired.lockHosts.filter((host) => sessions.has(host) && !failed.has(host));
  if (holders.length * 2 > desired.lockHosts.length) return;
  throw new HastackError({
    code: 'apply-failed',
    message: `the state could be copied to only ${holders.length} of ${desired.lockHosts.length} controllers, so other operators might miss it`,
    hint: 'Check that they answer and have free space in /var, then run the same command again.',
  });
}
