// `hastack instance adopt`: gives a record to a guest or volume that has none, as after a restore of an older backup.
// It is one transaction in the running databases, under the cluster lock. The guest and its disks are not touched.
import { sqlScript } from '../../components/shared/database-scratch.ts';
import { checkReachable } from '../../engine/connect.ts';
import type { ClusterContext } from '../../model/component.ts';
import { HastackError } from '../../model/error.ts';
import { withClusterLock } from '../../run/cluster-lock.ts';
import { clusterContext } from '../../run/context.ts';
import { withRun } from '../../run/run.ts';
import type { Run, RunInput } from '../../run/run.ts';
import { backupTools } from '../backup/backup-parts.ts';
import { ask, chooseHost } from '../backup/tools.ts';
import type { BackupTools } from '../backup/tools.ts';
import { backendsOf, compare } from '../restore/comparison.ts';
import { transaction } from '../restore/corrections/sql.ts';
import { compareRecordsNow, readInventory } from '../restore/inventory.ts';
import { readRecords } from '../restore/records.ts';
import { planAdoption } from './plan.ts';
import type { Adopted, Project, Wanted } from './plan.ts';

const PROJECTS = `SELECT JSON_OBJECT('id', id, 'name', name) FROM keystone.project WHERE NOT is_domain`;

export async function adoptFlow(input: RunInput, wanted: Wanted): Promise<Adopted> {
  const act = async (run: Run): Promise<Adopted> => {
    const connections = await checkReachable(run.engine, run.desired.hosts);
    try {
      return await withClusterLock(run, { sessions: connections.sessions, managerStays: true }, async (engine) =>
        adopt(backupTools(run, connections, engine), clusterContext(run.context), wanted),
      );
    } finally {
      await connections.close();
    }
  };
  return withRun(input, act, { outcome: () => ({ ok: true, changed: 1 }) });
}

async function adopt(tools: BackupTools, ctx: ClusterContext, wanted: Wanted): Promise<Adopted> {
  const databases = ctx.backupParts().find(({ stream }) => stream?.scratch !== undefined);
  if (databases === undefined)
    throw new HastackError({
      code: 'usage',
      message: 'this cluster has no database',
      hint: 'Name the spec of a cloud.',
    });
  const host = await chooseHost(tools, databases);
  const query = async (sql: string): Promise<string> => ask(tools, host, sqlScript(sql));
  // Records last: what users create meanwhile must not look unrecorded.
  const inventory = await readInventory(tools, ctx);
  const comparison = compare(await readRecords(query), inventory, backendsOf(ctx.cluster));
  const projects = (await query(PROJECTS)).match(/.+/g)?.map((line) => JSON.parse(line) as Project) ?? [];
  const { adopted, statements } = planAdoption(wanted, comparison, projects);
  await query(transaction(statements));
  await compareRecordsNow(tools);
  return adopted;
}
