// The part of `upgrade --rehearse` inside the lab: deploy the old release, upgrade it, use it, and run the new release's
// migrations on the real cloud's databases. Those are loaded into a temporary server without a network, which no service
// uses: so nothing acts on real instances, and none need to exist.
import { join } from 'node:path';
import { HastackError } from '../../model/error.ts';
import type { RunInput } from '../../run/run.ts';
import { checkHashes, openBackup } from '../../store/backup-directory.ts';
import type { Rehearsal } from '../../store/upgrade-rehearsal.ts';
import { applyFlow } from '../apply/flow.ts';
import { backupParts, backupTools } from '../backup/backup-parts.ts';
import { withScratch } from '../backup/scratch.ts';
import { verifyFlow } from '../verify/flow.ts';
import { dataMigrations, firstHosts, migrate, schemaMigrations } from './databases.ts';
import type { Migration, Timed } from './databases.ts';
import { upgradeFlow, withWork } from './flow.ts';
import type { UpgradeOptions } from './flow.ts';
import { forgetUpgrade, upgradeHosts } from './hosts.ts';
import type { Work } from './hosts.ts';
import type { GuestImage } from '../verify/bench.ts';

export interface RehearsalOptions extends Pick<UpgradeOptions, 'from'> {
  /** Of the real cloud, and the identity that opens it. */
  readonly real: { readonly backup: string; readonly identity: string };
  /** For the twins' own backup, once they are deployed. */
  readonly ownBackup: () => Promise<UpgradeOptions['backup']>;
  readonly image: GuestImage | undefined;
}

/** `input` has the new release. A failure is part of the result. */
export async function rehearseUpgrade(input: RunInput, options: RehearsalOptions): Promise<Rehearsal> {
  const { from, real, image } = options;
  const to = input.cluster.release;
  const { path } = openBackup(real.backup, input.cluster.name);
  let result: Rehearsal = {
    to,
    at: new Date(input.clock.now()).toISOString(),
    backup: path,
    packages: {},
    migrations: [],
    apiGaps: {},
  };
  try {
    const { error } = await applyFlow({ ...input, cluster: { ...input.cluster, release: from } });
    if (error !== undefined) throw error;
    const backup = await options.ownBackup();
    const { packages, apiGaps } = await upgradeFlow(input, {
      from,
      backup,
      rehearsal: 'waived',
      dryRun: false,
      confirm: async () => undefined,
    });
    result = { ...result, packages, apiGaps };
    const migrations = await withWork(input, { from, to }, async (work) =>
      migrateCopy(work, { ...real, backup: path }),
    );
    result = { ...result, migrations };
    const bad = (await verifyFlow(input, { image, clean: false })).steps.find(({ ok }) => !ok);
    return bad === undefined ? result : { ...result, failure: `verify: ${bad.name}: ${bad.detail}` };
  } catch (error) {
    if (!(error instanceof HastackError) || error.code === 'interrupted') throw error;
    return { ...result, failure: error.message };
  }
}

async function migrateCopy(work: Work, real: RehearsalOptions['real']): Promise<readonly Timed[]> {
  const { run, connections } = work;
  const { manifest } = openBackup(real.backup, run.input.cluster.name);
  const backup = backupParts(run.context).find(({ stream }) => stream?.scratch !== undefined);
  const part = manifest.parts.find(({ name }) => name === backup?.name);
  if (backup === undefined || part === undefined)
    throw new HastackError({
      code: 'usage',
      message: `${real.backup} has no databases`,
      hint: 'take one with `hastack backup`',
    });
  await checkHashes(real.backup, [part]);
  const hosts = upgradeHosts(run);
  const done: Timed[] = [];
  for (const host of firstHosts(hosts)) {
    const schemas = schemaMigrations(run, host);
    if (schemas.length === 0) continue;
    const source = { file: join(real.backup, part.file), identity: real.identity, part, backup, host: host.name };
    // oxlint-disable-next-line no-await-in-loop
    await withScratch(backupTools(run, connections, run.engine), source, async (scratch, target) => {
      for (const each of [...schemas, ...dataMigrations(host)])
        // oxlint-disable-next-line no-await-in-loop
        done.push(...(await migrate(work, host.name, onCopy(each, scratch.socket(target)))));
    });
  }
  await forgetUpgrade(work, hosts);
  return done;
}

/** The environment outranks a service's files. The last line proves that: the copy has reached the twins' own schema. */
function onCopy({ name, service, script }: Migration, socket: string): Migration {
  const url = (database: string): string =>
    `'mysql+pymysql://root:none@localhost/${database}?charset=utf8&unix_socket='${socket}`;
  const revisions = `-N -e 'SELECT version_num FROM ${service}.alembic_version ORDER BY 1'`;
  const text = `chmod 711 "$(dirname ${socket})"
export OS_DATABASE__CONNECTION=${url(service)} OS_API_DATABASE__CONNECTION=${url('nova_api')} OS_PLACEMENT_DATABASE__CONNECTION=${url('placement')}
mariadb() { command mariadb --no-defaults --socket=${socket} "$@"; }
${script}
[ "$(mariadb ${revisions})" = "$(command mariadb ${revisions})" ] || { echo 'the copy has not reached the new schema'; exit 1; }`;
  return { name: `${name} (real data)`, service, script: text };
}
