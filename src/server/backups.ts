// Scheduled backups for the console. A restore runs on a control host, and goes on if the console is closed.
import type { Backups } from '../console/contract/backups.ts';
import { backupJobFlow, backupStatusFlow } from '../operations/scheduled-backups/flow.ts';
import type { RestoreRequest } from '../model/scheduled-backups.ts';
import type { RunInput } from '../run/run.ts';
import { refused } from './background.ts';
import { KeptAnswer } from './kept-answer.ts';

type Status = Omit<Backups, 'restore'>;

const UNKNOWN = { why: null, errors: [], subjects: [], retentionHeldSince: null };

export class BackupsDesk {
  readonly #input: RunInput;
  readonly #status: KeptAnswer<Status>;
  #restore: Backups['restore'] = null;

  constructor(input: RunInput) {
    this.#input = input;
    this.#status = new KeptAnswer(input.clock, async () => statusOf(input));
  }

  async now(): Promise<Backups> {
    return { ...(await this.#status.now()), restore: this.#restore };
  }

  /** Returns the name of what is restored, when that has begun. */
  async restore(id: string): Promise<string> {
    const found = (await this.#status.now()).subjects.find((each) => each.id === id);
    if (found === undefined || found.backup === null || found.kind === 'control-plane')
      throw refused(`${id} has no backup`, '`hastack backups list` also shows the backups of what was deleted');
    if (this.#restore?.state === 'running') throw refused(`${this.#restore.name} is being restored`, 'let that end');
    const name = found.name || id;
    void this.#run(name, { kind: found.kind, wanted: id });
    return name;
  }

  async #run(name: string, request: RestoreRequest): Promise<void> {
    const say = (detail: string): void => void (this.#restore = { name, state: 'running', detail });
    say('');
    try {
      const { restored = [] } = await backupJobFlow(this.#input, { command: 'restore', request, say });
      this.#restore = { name, state: 'done', detail: restored.map((each) => each.name).join(', ') };
    } catch (error) {
      this.#restore = { name, state: 'failed', detail: messageOf(error) };
    }
  }
}

async function statusOf(input: RunInput): Promise<Status> {
  if (input.cluster.backups === undefined) return { ...UNKNOWN, state: 'not-kept' };
  try {
    const { errors, subjects, retentionHeldSince = null } = await backupStatusFlow(input);
    return { state: 'known', why: null, errors: [...errors], subjects: [...subjects], retentionHeldSince };
  } catch (error) {
    return { ...UNKNOWN, state: 'silent', why: messageOf(error) };
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
