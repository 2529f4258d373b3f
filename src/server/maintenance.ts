// `hastack maintenance` from the console: the same flow, in the background, one at a time. Its journal says who began it in
// which session; when the console is ended meanwhile, it stops as after Ctrl-C, and the same order goes on.
import type { MaintenancePlan, MaintenanceTask, Waiting } from '../console/contract/maintenance.ts';
import { maintenanceFlow, planMaintenance, waitingFlow } from '../operations/maintenance/flow.ts';
import { requireHost } from '../operations/recover/flow.ts';
import type { RunEvent } from '../model/event.ts';
import type { HostWork } from '../model/operator-act.ts';
import type { CloudDesk } from '../operations/maintenance/moves.ts';
import type { RunInput } from '../run/run.ts';
import { refused } from './background.ts';
import type { Background } from './background.ts';
import type { Cloud } from './cloud.ts';

export interface Wish {
  readonly work: HostWork;
  readonly hosts: readonly string[];
}

interface Order extends Wish {
  readonly stopInstances: boolean;
  /** The name of the session. */
  readonly by: string;
}

interface Options {
  readonly input: RunInput;
  readonly cloud: Cloud | undefined;
  readonly background: Background;
}

const TYPED: Readonly<Record<HostWork, string>> = {
  update: '--update ',
  reboot: '--reboot ',
  leave: '',
  return: '--end ',
};

export class Maintenance {
  readonly #options: Options;
  #task: MaintenanceTask | undefined;
  #waiting: Promise<Waiting> | undefined;

  constructor(options: Options) {
    this.#options = options;
  }

  /** The last one, also when it has ended. */
  get task(): MaintenanceTask | null {
    return this.#task ?? null;
  }

  async plan({ work, hosts }: Wish): Promise<MaintenancePlan> {
    this.#require({ work, hosts });
    const plan = await planMaintenance(this.#options.input.cluster, hosts, this.#desk());
    return {
      work,
      hosts: plan.map((each) => ({
        ...each,
        instances: [...each.instances],
        pinned: [...each.pinned],
        obstacles: [...each.obstacles],
        lost: [...each.lost],
      })),
    };
  }

  /** Asks every host, which takes a while; several who ask share the answer. */
  async waiting(): Promise<Waiting> {
    this.#waiting ??= this.#ask().finally(() => (this.#waiting = undefined));
    return this.#waiting;
  }

  /** Returns when it has begun. */
  begin(order: Order): void {
    this.#require(order);
    this.#options.background.begin({
      what: 'there is maintenance',
      run: async () => this.#run(order),
      over: (trouble) => this.#change({ now: null, trouble }),
    });
  }

  #require({ work, hosts }: Wish): void {
    const { input } = this.#options;
    for (const host of hosts) requireHost(input, host, `maintenance ${host}`);
    if (hosts.length === 0) throw refused('no server is named', 'name at least one');
    if (work === 'leave' && hosts.length > 1)
      throw refused('only one server at a time can be in maintenance', 'several can be rebooted or updated in turn');
  }

  async #run({ work, hosts, stopInstances, by }: Order): Promise<void> {
    const { input } = this.#options;
    const at = new Date(input.clock.now()).toISOString();
    this.#task = { work, hosts: [...hosts], at, by, steps: [], now: '', trouble: null };
    const run: RunInput = {
      ...input,
      command: 'maintenance',
      typed: `maintenance ${TYPED[work]}${hosts.join(',')}${stopInstances ? ' --stop-instances' : ''}`,
      user: `console-${by}`,
      emit: (event) => this.#hear(event),
    };
    await maintenanceFlow(run, { work, hosts, stopInstances, desk: this.#desk(), confirm: async () => undefined });
  }

  #desk(): CloudDesk | undefined {
    const { input, cloud } = this.#options;
    if (cloud === undefined || !('nova' in input.cluster.services)) return undefined;
    return { loggedIn: async (act) => cloud.loggedIn(act), clock: input.clock, signal: input.signal };
  }

  #hear(event: RunEvent): void {
    if (event.event === 'waiting') this.#change({ now: event.what });
    if (event.event !== 'step-finished') return;
    const [host = '', ...step] = event.name.split(': ');
    const done = { host, step: step.join(': '), ok: event.ok, detail: event.detail ?? null };
    this.#change({ steps: [...(this.#task?.steps ?? []), done] });
  }

  #change(change: Partial<MaintenanceTask>): void {
    if (this.#task !== undefined) this.#task = { ...this.#task, ...change };
  }

  async #ask(): Promise<Waiting> {
    const found = await waitingFlow(this.#options.input);
    return {
      hosts: found.map((each) => {
        if ('unread' in each) return { host: each.host, updates: [], kernel: null, unread: each.unread };
        return { host: each.host, updates: [...each.updates], kernel: each.kernel ?? null, unread: null };
      }),
    };
  }
}
