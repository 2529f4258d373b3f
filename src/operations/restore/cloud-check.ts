// Compares a backup's databases with the cloud, and corrects them or refuses. With an old record, a hard reboot starts a
// second guest on the disk of a moved instance, and extending a volume that has grown cuts it.
import { join } from 'node:path';
import { sqlScript } from '../../components/shared/database-scratch.ts';
import type { ClusterContext } from '../../model/component.ts';
import { HastackError } from '../../model/error.ts';
import { withScratch } from '../backup/scratch.ts';
import { ask, note } from '../backup/tools.ts';
import type { BackupTools } from '../backup/tools.ts';
import { backendsOf, compare } from './comparison.ts';
import { correctionsOf, correctionsOfRebuilt } from './corrections/all.ts';
import type { Corrections } from './corrections/all.ts';
import { anythingAtRisk, describeDifference, differencesOf } from './differences.ts';
import type { Difference } from './differences.ts';
import { readInventory } from './inventory.ts';
import type { Northbound } from './northbound.ts';
import { readRecords } from './records.ts';
import type { Records } from './records.ts';
import { hasPassedGate } from './restore.ts';
import type { Gate, RestorePart, Restoring, Verdict } from './restore.ts';
import { keyDifferences, presentKeys, recordedKeys } from './volume-keys.ts';
import type { VolumeKeys } from './volume-keys.ts';
import { encryptedType } from '../../model/key-manager.ts';

export interface CloudCheck {
  /** Those of the plan, and after the gate those that it found. */
  readonly differences: () => readonly Difference[];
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

interface Result {
  readonly differences: readonly Difference[];
  readonly refusal: HastackError | undefined;
  readonly corrections: Corrections;
  readonly northbound: Northbound;
}

interface Judging {
  readonly ctx: ClusterContext;
  readonly records: Records;
  /** Undefined without Barbican. */
  readonly keys: VolumeKeys | undefined;
  readonly host: string;
  /** Used if OVN does not answer this time. */
  readonly earlier?: Northbound;
}

const NOTHING_TO_CHECK: CloudCheck = { differences: () => [], refusal: undefined };
const NO_CORRECTIONS: Corrections = { sql: '', northbound: '' };
const SHOWN = 20;

export async function checkCloud(tools: BackupTools, input: CheckInput): Promise<CloudCheck> {
  const { ctx, restoring, scripts } = input;
  const part = restoring.streams.find(({ backup }) => backup.stream?.scratch !== undefined);
  const isCloud = ['nova-compute', 'cinder'].some((component) => ctx.members(component).length > 0);
  if (part === undefined) return NOTHING_TO_CHECK;
  if (await hasPassedGate(tools, restoring, part)) return { ...NOTHING_TO_CHECK, gate: { part } };
  const pass = ({ sql, northbound }: Corrections): Verdict => ({
    corrections: {
      [part.part.name]: [...(sql === '' ? [] : [sqlScript(sql).text]), ...scripts].join('\n'),
      'ovn-central': northbound,
      'ovn-mirrored': northbound,
    },
  });
  if (!isCloud) return { ...NOTHING_TO_CHECK, gate: { part, decide: async () => pass(NO_CORRECTIONS) } };
  const { records, keys, planned } = await rehearse(tools, input, part);
  const shown = new Set(planned.differences.map(describeDifference));
  let latest = planned;
  const decide = async (): Promise<Verdict> => {
    if (planned.refusal !== undefined) return { refusal: planned.refusal };
    latest = await judge(tools, { ctx, records, keys, host: part.host, earlier: planned.northbound }, (each) =>
      shown.has(describeDifference(each)),
    );
    return latest.refusal === undefined ? pass(latest.corrections) : { refusal: latest.refusal };
  };
  return { differences: () => latest.differences, refusal: planned.refusal, gate: { part, decide } };
}

/** In a temporary MariaDB beside the running one. A correction that fails there has stopped no service. */
async function rehearse(tools: BackupTools, { ctx, restoring, accept, dryRun }: CheckInput, each: RestorePart) {
  const { part, backup, host } = each;
  // An interrupted attempt may have staged a copy, and the disk needs room for only one.
  const unstage = dryRun ? undefined : backup.stream?.unstage;
  if (unstage !== undefined) await ask(tools, host, unstage);
  const source = { file: join(restoring.path, part.file), identity: restoring.identity, part, backup, host };
  return withScratch(tools, source, async (scratch, target) => {
    const query = async (sql: string): Promise<string> => ask(tools, host, scratch.query(target, sql));
    const records = await readRecords(query);
    const keys = encryptedType(ctx.cluster) === undefined ? undefined : await recordedKeys(query);
    const planned = await judge(tools, { ctx, records, keys, host }, () => accept);
    if (planned.refusal === undefined) await query(planned.corrections.sql).catch(notCorrectable);
    return { records, keys, planned };
  });
}

async function judge(
  tools: BackupTools,
  { ctx, records, keys, host, earlier }: Judging,
  accepted: (difference: Difference) => boolean,
): Promise<Result> {
  note(tools, host, "comparing the backup's instances and volumes with the hypervisors and the storage");
  const inventory = await readInventory(tools, ctx);
  const northbound = inventory.northbound.ports.length > 0 ? inventory.northbound : (earlier ?? inventory.northbound);
  const comparison = compare(records, { ...inventory, northbound }, backendsOf(ctx.cluster));
  const found = differencesOf(comparison);
  const differences =
    keys === undefined ? found : [...keyDifferences(keys, await presentKeys(tools, ctx), found), ...found];
  if (!anythingAtRisk(comparison))
    return { differences, northbound, refusal: undefined, corrections: correctionsOfRebuilt(comparison) };
  const refused = differences.filter((each) => each.unsafe === true || (each.uncorrected === true && !accepted(each)));
  const refusal = refused.length > 0 ? refusalOf(refused) : undefined;
  return { differences, northbound, refusal, corrections: correctionsOf(comparison) };
}

function notCorrectable(cause: unknown): never {
  if (!(cause instanceof HastackError) || cause.code !== 'apply-failed') throw cause;
  throw new HastackError({
    code: 'refused',
    message: `nothing was restored, because a copy of the backup's records could not be corrected: ${cause.message}`,
    hint: 'Restore another backup, and report this error.',
    cause,
  });
}

function refusalOf(differences: readonly Difference[]): HastackError {
  const lines = differences.slice(0, SHOWN).map(describeDifference);
  if (differences.length > SHOWN) lines.push(`and ${differences.length - SHOWN} more, which --dry-run lists`);
  return new HastackError({
    code: 'refused',
    message: ['nothing was restored, because these differences from the backup cannot be corrected:', ...lines].join(
      '\n  ',
    ),
    hint: 'Restore a newer backup, or undo these changes. Otherwise shut down the marked guests with `virsh shutdown ID` and power off compute hosts that cannot be read, so that none can run twice, and add --accept-differences. See "If the cloud has changed" in docs/guide/backup.md.',
  });
}
