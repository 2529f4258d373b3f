// Refuses to restore databases that no longer describe the cloud. With an old record, a hard reboot starts a second
// guest on the disk of a moved instance, and extending a volume that has grown cuts it.
import type { ClusterContext } from '../../model/component.ts';
import { HastackError } from '../../model/error.ts';
import { ask, note } from '../backup/tools.ts';
import type { BackupTools } from '../backup/tools.ts';
import { correctionsOf } from './corrections.ts';
import { anythingAtRisk, describeDifference, differencesOf } from './differences.ts';
import type { Difference } from './differences.ts';
import { readInventory } from './inventory.ts';
import { readRecords } from './records.ts';
import { hasPassedGate } from './restore.ts';
import type { Gate, Restoring, Verdict } from './restore.ts';

export interface CloudCheck {
  /** At the time of the plan. */
  readonly differences: readonly Difference[];
  /** Why the plan is refused. */
  readonly refusal: HastackError | undefined;
  /** Compares again when the APIs have stopped: users went on working while the operator read the plan. */
  readonly gate?: Gate;
}

interface CheckInput {
  readonly ctx: ClusterContext;
  readonly restoring: Restoring;
  /** `--accept-differences`: those of the plan are no reason to refuse, unless they are unsafe. */
  readonly accept: boolean;
  /** Then the copy that an interrupted attempt has staged stays. */
  readonly dryRun?: boolean;
  /** The components' own corrections. */
  readonly scripts: readonly string[];
}

const NOTHING_TO_CHECK: CloudCheck = { differences: [], refusal: undefined };
const SHOWN = 20;

export async function checkCloud(tools: BackupTools, input: CheckInput): Promise<CloudCheck> {
  const { ctx, restoring, accept, scripts } = input;
  const part = restoring.streams.find(({ backup }) => backup.stream?.scratch !== undefined);
  const isCloud = ['nova-compute', 'cinder'].some((component) => ctx.members(component).length > 0);
  if (part === undefined) return NOTHING_TO_CHECK;
  if (await hasPassedGate(tools, restoring, part)) return { ...NOTHING_TO_CHECK, gate: { part } };
  const pass = (...own: readonly string[]): Verdict => ({
    corrections: [...own, ...scripts].join('\n'),
  });
  if (!isCloud) return { ...NOTHING_TO_CHECK, gate: { part, decide: async () => pass() } };
  // An interrupted attempt may have staged a copy, and the disk needs room for only one.
  const unstage = input.dryRun ? undefined : part.backup.stream?.unstage;
  if (unstage !== undefined) await ask(tools, part.host, unstage);
  const records = await readRecords(tools, restoring, part);
  const compare = async (accepted: (difference: Difference) => boolean) => {
    note(tools, part.host, "comparing the backup's instances and volumes with the hypervisors and the storage");
    const inventory = await readInventory(tools, ctx);
    const differences = differencesOf(records, inventory);
    const refused = anythingAtRisk(inventory) ? differences.filter((each) => each.unsafe || !accepted(each)) : [];
    return { inventory, differences, refusal: refused.length > 0 ? refusalOf(refused) : undefined };
  };
  const planned = await compare(() => accept);
  const shown = new Set(planned.differences.map(describeDifference));
  const decide = async (): Promise<Verdict> => {
    if (planned.refusal !== undefined) return { refusal: planned.refusal };
    const { inventory, refusal } = await compare((each) => shown.has(describeDifference(each)));
    return refusal === undefined ? pass(correctionsOf(records, inventory)) : { refusal };
  };
  return { differences: planned.differences, refusal: planned.refusal, gate: { part, decide } };
}

function refusalOf(differences: readonly Difference[]): HastackError {
  const lines = differences.slice(0, SHOWN).map(describeDifference);
  if (differences.length > SHOWN) lines.push(`and ${differences.length - SHOWN} more, which --dry-run lists`);
  return new HastackError({
    code: 'refused',
    message: ['nothing was restored, because the cloud differs from this backup:', ...lines].join('\n  '),
    hint: 'Restore a newer backup, or undo these changes. Otherwise shut down the marked guests with `virsh shutdown ID` and power off compute hosts that cannot be read, so that none can run twice, and add --accept-differences. See "If the cloud has changed" in docs/guide/backup.md.',
  });
}
