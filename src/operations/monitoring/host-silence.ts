// While somebody works on a host, nobody is told that it is away: a silence in Alertmanager for all alerts with its name, and
// for no others. It is short and made longer again and again: should we be killed, alerts are back within a quarter of an hour.
// Asked on a host that runs Alertmanager, as nobody else reaches it. That monitoring does not answer holds no work up.
// Manual: https://github.com/prometheus/alertmanager/blob/main/api/v2/openapi.yaml (/silences)
import { ALERTMANAGER_PORT } from '../../components/monitoring/prometheus.ts';
import type { Connections, EngineContext } from '../../engine/context.ts';
import { HastackError } from '../../model/error.ts';
import { sh } from '../../remote/shell.ts';
import { currentOwner } from '../../store/lock-owner.ts';
import { askMonitor, monitorsOf } from './ask-monitoring.ts';
import type { Answer, Monitor } from './ask-monitoring.ts';
import type { ContextInput } from '../../run/context.ts';
import type { RunInput } from '../../run/run.ts';

type Sessions = Connections['sessions'];

/** Seconds. */
const WHILE_WE_RUN = 900;
/** A host that is out of use for longer than a day of work was forgotten: then its alerts say so. */
const UNTIL_RETURNED = 8 * 3600;

/** By which ours are found again, whoever made them. */
const COMMENT = 'hastack maintenance';

interface Silence {
  readonly id: string;
  readonly status: { readonly state: 'expired' | 'active' | 'pending' };
  readonly comment: string;
  readonly startsAt: string;
  readonly matchers: readonly { readonly name: string; readonly value: string }[];
}

/** What it takes of a run. */
export interface SilencedRun {
  readonly context: ContextInput;
  readonly input: Pick<RunInput, 'user'>;
  readonly engine: Pick<EngineContext, 'clock' | 'emit'>;
}

export class HostSilence {
  readonly #run: SilencedRun;
  readonly #host: string;
  /** Those with an Alertmanager, the host itself last: it is the one that goes. */
  readonly #members: readonly Monitor[];
  #kept: { readonly over: AbortController; readonly ended: Promise<void> } | undefined;

  constructor(run: SilencedRun, host: string) {
    this.#run = run;
    this.#host = host;
    this.#members = monitorsOf(run.context, ALERTMANAGER_PORT).toSorted(
      (a, b) => Number(a.host === host) - Number(b.host === host),
    );
  }

  /** Until `end` is called, or we are gone. */
  async begin(sessions: Sessions): Promise<void> {
    if (this.#members.length === 0) return;
    await this.#attempt('are not silenced', async () => this.#set(sessions, WHILE_WE_RUN));
    const over = new AbortController();
    this.#kept = { over, ended: this.#keep(sessions, over.signal) };
  }

  /** For a host that stays out of use when we have ended. */
  async leave(sessions: Sessions): Promise<void> {
    await this.#forget();
    await this.#attempt('are not silenced', async () => this.#set(sessions, UNTIL_RETURNED));
  }

  /** Also what earlier runs have left. */
  async end(sessions: Sessions): Promise<void> {
    await this.#forget();
    await this.#attempt('stay silenced for a while', async () => {
      const { found } = await this.#ours(sessions);
      for (const { id } of found) {
        // oxlint-disable-next-line no-await-in-loop
        await this.#ask(sessions, (api) => sh`--request DELETE ${`${api}/silence/${id}`}`);
      }
    });
  }

  async #keep(sessions: Sessions, over: AbortSignal): Promise<void> {
    for (;;) {
      // oxlint-disable-next-line no-await-in-loop
      await this.#run.engine.clock.sleep((WHILE_WE_RUN * 1000) / 3, over).catch(() => undefined);
      if (over.aborted) return;
      // The next time will do.
      // oxlint-disable-next-line no-await-in-loop
      await this.#set(sessions, WHILE_WE_RUN).catch(() => undefined);
    }
  }

  async #forget(): Promise<void> {
    this.#kept?.over.abort();
    await this.#kept?.ended;
  }

  async #set(sessions: Sessions, seconds: number): Promise<void> {
    const { now, found } = await this.#ours(sessions);
    const [before] = found;
    const { user, hostname } = currentOwner('', this.#run.input.user);
    const silence = {
      // With the same start and matchers it is made longer; else it would be another one.
      ...(before === undefined ? {} : { id: before.id }),
      matchers: [{ name: 'host', value: this.#host, isRegex: false, isEqual: true }],
      startsAt: before?.startsAt ?? new Date(now).toISOString(),
      endsAt: new Date(now + seconds * 1000).toISOString(),
      createdBy: `${user}@${hostname}`,
      comment: COMMENT,
    };
    await this.#ask(
      sessions,
      (api) => sh`--header 'Content-Type: application/json' --data ${JSON.stringify(silence)} ${`${api}/silences`}`,
    );
  }

  /** With the time there. */
  async #ours(sessions: Sessions): Promise<{ readonly now: number; readonly found: readonly Silence[] }> {
    const { now, said } = await this.#ask(sessions, (api) => sh`${`${api}/silences`}`);
    const all = JSON.parse(said) as readonly Silence[];
    const found = all.filter(
      ({ comment, status, matchers: [first] }) =>
        comment === COMMENT && status.state !== 'expired' && first?.name === 'host' && first.value === this.#host,
    );
    return { now, found };
  }

  /** Any of them passes it on to the others. Not stopped with the run: what that began has to be put right. */
  async #ask(sessions: Sessions, request: (api: string) => string): Promise<Exclude<Answer, { readonly why: string }>> {
    let why = 'no host with Alertmanager can be reached';
    for (const { host, url } of this.#members) {
      const session = sessions.get(host);
      if (session === undefined) continue;
      // oxlint-disable-next-line no-await-in-loop
      const answer = await askMonitor(session, request(`${url}/api/v2`));
      if ('said' in answer) return answer;
      ({ why } = answer);
    }
    throw new HastackError({ code: 'unreachable', message: why, hint: 'hastack status says what is wrong there' });
  }

  async #attempt(what: string, act: () => Promise<void>): Promise<void> {
    // Without monitoring nobody would be told.
    if (this.#members.length === 0) return;
    try {
      await act();
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      this.#run.engine.emit({
        event: 'warning',
        host: this.#host,
        message: `alerts about ${this.#host} ${what}: ${why}`,
      });
    }
  }
}
