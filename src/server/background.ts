// What the console does with servers in the background: maintenance, a replacement, a repair, a drill. One at a time: each of
// them counts on all else being left alone.
import { HastackError } from '../model/error.ts';

interface Told {
  /** Something has begun that should not be cut off, or has ended. */
  working?(isWorking: boolean): void;
  /** Told of bugs. */
  failed(error: unknown): void;
}

interface Work {
  /** `there is maintenance` */
  readonly what: string;
  readonly run: () => Promise<void>;
  /** Why it was not done; null: it was. */
  readonly over: (trouble: string | null) => void;
}

export class Background {
  readonly #on: Told;
  #now: { readonly what: string; readonly ended: Promise<void> } | undefined;

  constructor(on: Told) {
    this.#on = on;
  }

  /** Returns when it has begun. */
  begin(work: Work): void {
    if (this.#now !== undefined) throw refused(`${this.#now.what} already`, 'answer that first, or let it end');
    this.#on.working?.(true);
    const ended = this.#run(work).finally(() => {
      this.#now = undefined;
      this.#on.working?.(false);
    });
    this.#now = { what: work.what, ended };
  }

  /** Resolves when what ran has put its things in order. */
  async ended(): Promise<void> {
    await this.#now?.ended;
  }

  async #run({ run, over }: Work): Promise<void> {
    try {
      await run();
      over(null);
    } catch (error) {
      if (!(error instanceof HastackError)) this.#on.failed(error);
      over(error instanceof HastackError ? `${error.message}. ${error.hint}` : 'the console made a mistake');
    }
  }
}

export function refused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message, hint });
}
