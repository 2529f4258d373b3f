// A flow of the command line in the background that finds out what it would do, and waits with that for an answer. Its journal says
// who asked for it in which session. Nothing is done when nobody answers.
import type { JobProgress } from '../console/contract/job.ts';
import type { RunInput } from '../run/run.ts';
import { plainRenderer } from '../render/plain.ts';
import { styleFor } from '../render/style.ts';
import { refused } from './background.ts';
import type { Background } from './background.ts';

/** After so long nobody looks at the plan any more, and the cluster may be another one. */
const ANSWER_MS = 15 * 60_000;
const MOST_LINES = 8;

interface Order<About, Plan> {
  readonly about: About;
  /** For who wants something else meanwhile: `ctl3 is being replaced`. */
  readonly what: string;
  readonly command: string;
  /** What somebody would have typed for it. */
  readonly typed: string;
  /** The name of the session. */
  readonly by: string;
  /** `ask` resolves when somebody has agreed. */
  readonly flow: (run: RunInput, ask: (plan: Plan) => Promise<void>) => Promise<void>;
}

type Known<About, Plan> = About & JobProgress & { readonly plan: Plan | null };

export class AskingJob<About extends object, Plan> {
  readonly #input: RunInput;
  readonly #background: Background;
  #known: Known<About, Plan> | undefined;
  #answer: ((agreed: boolean) => void) | undefined;

  constructor(input: RunInput, background: Background) {
    this.#input = input;
    this.#background = background;
  }

  /** The last one, also when it has ended. */
  get known(): Known<About, Plan> | null {
    return this.#known ?? null;
  }

  /** Returns when it has begun to look. */
  begin({ about, what, command, typed, by, flow }: Order<About, Plan>): void {
    const write = (line: string): void =>
      this.#change({ said: [...(this.#known?.said ?? []), line.trim()].slice(-MOST_LINES) });
    const emit = plainRenderer({ write, style: styleFor(false) });
    this.#background.begin({
      what,
      run: async () => {
        const at = new Date(this.#input.clock.now()).toISOString();
        this.#known = { ...about, at, by, state: 'looks', plan: null, said: [], trouble: null };
        await flow({ ...this.#input, command, typed, user: `console-${by}`, emit }, async (plan) => this.#ask(plan));
      },
      over: (trouble) => this.#change({ state: trouble === null ? 'done' : 'left', trouble }),
    });
  }

  /** Only while its state is `asks`. */
  answer(agreed: boolean): void {
    this.#answer?.(agreed);
  }

  async #ask(plan: Plan): Promise<void> {
    const { clock, signal } = this.#input;
    this.#change({ state: 'asks', plan });
    const over = new AbortController();
    const answered = new Promise<boolean>((resolve) => (this.#answer = resolve));
    const stop = signal === undefined ? over.signal : AbortSignal.any([signal, over.signal]);
    const forgotten = clock.sleep(ANSWER_MS, stop).then(
      () => false,
      () => false,
    );
    try {
      const agreed = await Promise.race([answered, forgotten]);
      signal?.throwIfAborted();
      if (!agreed) throw refused('nobody agreed', 'nothing was changed');
      this.#change({ state: 'works', said: [] });
    } finally {
      this.#answer = undefined;
      over.abort();
    }
  }

  #change(change: Partial<JobProgress & { readonly plan: Plan }>): void {
    if (this.#known !== undefined) this.#known = { ...this.#known, ...change };
  }
}
