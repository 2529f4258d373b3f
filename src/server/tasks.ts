// `hastack recover` and `hastack drill` from the console: the same flows, each after somebody has seen what it would do.
// Giving a host up, and drills that leave nothing to serve, are for the command line.
import type { DrillOffer, Task } from '../console/contract/task.ts';
import { DRILLS } from '../drills/catalogue/registry.gen.ts';
import { bootsInstance, isUsualFor } from '../drills/drill.ts';
import type { Drill } from '../drills/drill.ts';
import { drillFlow } from '../operations/drill/flow.ts';
import { recoverFlow } from '../operations/recover/flow.ts';
import type { Proposal } from '../operations/recover/engine.ts';
import type { DrillOptions } from '../operations/drill/drill-run.ts';
import type { RunInput } from '../run/run.ts';
import { AskingJob } from './asking-job.ts';
import { refused } from './background.ts';
import type { Background } from './background.ts';

type Plan = NonNullable<Task['plan']>;

export interface Drilling extends Pick<DrillOptions, 'program' | 'tolerance'> {
  /** Made when a drill needs it. */
  readonly image: () => Promise<DrillOptions['image']>;
}

interface Options {
  readonly input: RunInput;
  readonly background: Background;
  readonly twins: boolean;
  readonly drilling: Drilling;
}

export class Tasks {
  readonly #options: Options;
  readonly #job: AskingJob<Pick<Task, 'id' | 'drill'>, Plan>;

  constructor(options: Options) {
    this.#options = options;
    this.#job = new AskingJob(options.input, options.background);
  }

  /** The last one, also when it has ended. */
  get known(): Task | null {
    return this.#job.known;
  }

  offer(): DrillOffer {
    return { drills: this.#drills().map(({ name, title }) => ({ name, title })) };
  }

  /** `by`: the name of the session. */
  repair(by: string): void {
    this.#job.begin({
      about: { id: this.#nextId(), drill: null },
      what: 'there is a repair',
      command: 'recover',
      typed: 'recover',
      by,
      async flow(run, ask) {
        const confirm = async (proposal: Proposal): Promise<void> => ask(planOf(proposal));
        const { state, steps, left } = await recoverFlow(run, { without: [], dryRun: false, confirm });
        if (state === 'nothing-to-do' || state === 'repaired') return;
        const failed = steps.flatMap(({ ok, host, does, detail }) =>
          ok === false ? `${host}: ${does}: ${detail}` : [],
        );
        throw refused(
          [...failed, ...left].join('; '),
          '`hastack apply` starts what somebody has stopped; `hastack recover --without HOST` gives a lost server up.',
        );
      },
    });
  }

  drill(name: string, by: string): void {
    const { twins, drilling } = this.#options;
    const drill = this.#drills().find((each) => each.name === name);
    if (drill === undefined) throw refused(`there is no drill ${name} for this cluster`, '/api/v1/drills names them');
    const typed = `drill ${twins ? '--lab ' : ''}${name}`;
    this.#job.begin({
      about: { id: this.#nextId(), drill: name },
      what: `there is the drill ${name}`,
      command: 'drill',
      typed,
      by,
      async flow(run, ask) {
        await ask({ found: [], steps: [drill.description, `Where: ${drill.wants}.`], warnings: [] });
        const image = bootsInstance(drill) ? await drilling.image() : undefined;
        const wanted = { ...drilling, drills: [drill], lab: twins, image, command: `hastack ${typed}` };
        const { report, ok } = await drillFlow(run, wanted);
        if (!ok) throw refused(report.drills.map(({ reason }) => reason).join('; '), 'Its report stands under Proof.');
      },
    });
  }

  /** By its id, so that nobody agrees to a plan that has taken the place of the one he saw. */
  answer({ id, agreed }: { readonly id: number; readonly agreed: boolean }): void {
    const { known } = this.#job;
    if (known?.id !== id || known.state !== 'asks') throw refused('nobody asks that any more', 'begin it again');
    this.#job.answer(agreed);
  }

  #nextId(): number {
    return (this.#job.known?.id ?? 0) + 1;
  }

  #drills(): readonly Drill[] {
    return DRILLS.filter((drill) => isUsualFor(drill, this.#options.input.cluster));
  }
}

function planOf({ evidence, steps, warnings }: Proposal): Plan {
  return {
    found: [...evidence],
    steps: steps.map(({ host, does }) => `${host}: ${does}`),
    warnings: [...steps.flatMap(({ destroys }) => destroys ?? []), ...warnings],
  };
}
