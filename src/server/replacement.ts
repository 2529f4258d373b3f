// `hastack host replace` from the console: the same flow, after somebody has seen what it would do.
import { COMPONENTS } from '../components/registry.gen.ts';
import type { Replacement } from '../console/contract/replacement.ts';
import { replaceHostFlow } from '../operations/replace/flow.ts';
import { requireHost } from '../operations/recover/flow.ts';
import type { HastackError } from '../model/error.ts';
import type { Replacement as Wanted } from '../operations/replace/replace.ts';
import type { RunInput } from '../run/run.ts';
import { AskingJob } from './asking-job.ts';
import { refused } from './background.ts';
import type { Background } from './background.ts';

type Plan = NonNullable<Replacement['plan']>;

interface Options {
  readonly input: RunInput;
  readonly background: Background;
  /** They have one machine under each name: the old one is off when the new one answers. */
  readonly twins: boolean;
  /** Another one in tests. */
  readonly flow?: (...wanted: Parameters<typeof replaceHostFlow>) => Promise<{ readonly error?: HastackError }>;
}

interface Answer {
  readonly host: string;
  readonly agreed: boolean;
  readonly oldIsOff: boolean;
}

export class Replacing {
  readonly #options: Options;
  readonly #job: AskingJob<Pick<Replacement, 'host'>, Plan>;

  constructor(options: Options) {
    this.#options = options;
    this.#job = new AskingJob(options.input, options.background);
  }

  /** The last one, also when it has ended. */
  get known(): Replacement | null {
    return this.#job.known;
  }

  /** Returns when it has begun to look. `by`: the name of the session. */
  begin(host: string, by: string): void {
    const { input, twins, flow = replaceHostFlow } = this.#options;
    const typed = `host replace ${host}`;
    requireHost(input, host, typed);
    this.#job.begin({
      about: { host },
      what: `${host} is being replaced`,
      command: 'host replace',
      typed,
      by,
      async flow(run, ask) {
        const { error } = await flow(run, { host, confirm: async (wanted) => ask(planOf(wanted, twins)) });
        if (error !== undefined) throw error;
      },
    });
  }

  answer({ host, agreed, oldIsOff }: Answer): void {
    const { known } = this.#job;
    if (known?.host !== host || known.state !== 'asks')
      throw refused(`nobody asks about ${host}`, 'ask for its replacement first');
    const doubt = known.plan?.doubt ?? null;
    if (agreed && doubt !== null && !oldIsOff)
      throw refused(doubt, `make sure that the old ${host} is off and cannot start again, then say so`);
    this.#job.answer(agreed);
  }
}

function planOf({ steps, warnings, plan, doubt }: Wanted, twins: boolean): Plan {
  const deployed = new Set(plan.changes.map(({ component }) => component));
  return {
    steps: steps.map(({ host, does }) => `${host}: ${does}`),
    warnings: [...steps.flatMap(({ destroys }) => destroys ?? []), ...warnings],
    doubt: twins ? null : (doubt ?? null),
    deploys: COMPONENTS.filter(({ id }) => deployed.has(id)).map(({ title }) => title),
    changes: plan.changes.length,
  };
}
