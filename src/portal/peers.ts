// Portals ask each other, on their internal listeners, about what each one only has in memory: open screens, password attempts
// and log-outs. Questions and answers are sealed. A portal that does not answer within a second is left out.
import type { Portal, World } from './portal.ts';
import { Refusal } from './refusal.ts';
import type { OpenScreen } from './screens.ts';
import type { Sealer } from './seal.ts';

export const PEER_PATH = '/peer';

interface Questions {
  readonly screens: { readonly ask: null; readonly answer: readonly OpenScreen[] };
  readonly guesses: { readonly ask: string; readonly answer: number };
  readonly ended: { readonly ask: { readonly session: string; readonly expires: number }; readonly answer: null };
  /** A desktop, and its seconds without a screen. */
  readonly idle: { readonly ask: string; readonly answer: number };
}

type Question<K extends keyof Questions = keyof Questions> = {
  [Kind in K]: { readonly kind: Kind; readonly about: Questions[Kind]['ask'] };
}[K];

const DEADLINE_MS = 1000;
/** Allows for hosts whose clocks differ. */
const MESSAGE_MS = 30_000;
/** A report outlasts two missed questions, so that a viewer's name does not flicker. */
const REPORT_MS = 5000;

/** Undefined if the portal at `url` gives no valid answer. */
export async function askPortal<K extends keyof Questions>(
  { client, clock, sealer, random }: World & { readonly sealer: Sealer },
  url: string,
  question: Question<K> & { readonly kind: K },
): Promise<Questions[K]['answer'] | undefined> {
  const id = Buffer.from(random(12)).toString('hex');
  const body = sealer.seal('question', { id, question }, clock.now() + MESSAGE_MS);
  const reply = await client
    .request({ method: 'POST', url: `${url}${PEER_PATH}`, body, deadlineMs: DEADLINE_MS })
    .catch(() => undefined);
  const opened = sealer.open('answer', reply?.body) as { id: string; answer: Questions[K]['answer'] } | undefined;
  return opened?.id === id ? opened.answer : undefined;
}

export function answerPeer(portal: Portal, body: string): string {
  const opened = portal.sealer.open('question', body) as { id: string; question: Question } | undefined;
  if (opened === undefined) throw new Refusal('forbidden');
  const answer = answerTo(portal, opened.question);
  return portal.sealer.seal('answer', { id: opened.id, answer }, portal.clock.now() + MESSAGE_MS);
}

export async function refreshPeerScreens(portal: Portal): Promise<void> {
  await Promise.all(
    portal.settings.peers.map(async (peer) => {
      const screens = await askPortal(portal, peer, { kind: 'screens', about: null });
      if (screens !== undefined) portal.elsewhere.set(peer, screens, portal.clock.now() + REPORT_MS);
    }),
  );
}

/** Names of the users who have the desktop's screen open on any portal, except the user with the ID `except`. */
export function viewersOf(portal: Portal, desktop: string, except?: string): readonly string[] {
  const elsewhere = portal.settings.peers.flatMap((peer) => portal.elsewhere.get(peer) ?? []);
  const here = portal.screens.of(desktop);
  const screens = [...here, ...elsewhere].filter((each) => each.desktop === desktop && each.userId !== except);
  return [...new Set(screens.map(({ userName }) => userName))].toSorted();
}

export async function guessesEverywhere(portal: Portal, key: string): Promise<number> {
  const here = portal.guesses.count(key);
  const counts = await Promise.all(
    portal.settings.peers.map(async (peer) => askPortal(portal, peer, { kind: 'guesses', about: key })),
  );
  return counts.reduce((sum: number, count) => sum + (count ?? 0), here);
}

export async function endEverywhere(portal: Portal, about: Questions['ended']['ask']): Promise<void> {
  answerTo(portal, { kind: 'ended', about });
  await Promise.all(portal.settings.peers.map(async (peer) => askPortal(portal, peer, { kind: 'ended', about })));
}

function answerTo(portal: Portal, question: Question): Questions[keyof Questions]['answer'] {
  if (question.kind === 'screens') return portal.screens.open();
  if (question.kind === 'guesses') return portal.guesses.count(question.about);
  if (question.kind === 'idle') return portal.screens.idleSeconds(question.about);
  const { session, expires } = question.about;
  portal.ended.set(session, true, expires);
  for (const connection of portal.screens.all()) if (connection.session === session) connection.close('logged out');
  return null;
}
