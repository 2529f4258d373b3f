// The services' own upgrade steps: `upgrade check`, the components' schema migrations, and online data migrations.
// Manual: https://docs.openstack.org/nova/2026.1/admin/upgrades.html, and the same page of each service
import { UPGRADE_DIRECTORY } from '../../components/apt/release-guard.ts';
import { CONFIG_FILES as NEUTRON_FILES } from '../../components/neutron/config.ts';
import { lastWords } from '../../engine/apply-batch.ts';
import { HastackError } from '../../model/error.ts';
import type { CommandResult } from '../../model/resource.ts';
import type { RunDesired } from '../../resources/run.ts';
import type { Run } from '../../run/run.ts';
import { runJob, runOn, stopped } from './hosts.ts';
import type { UpgradeHost, Work } from './hosts.ts';

export interface Migration {
  /** `nova-cell0`, `nova data` */
  readonly name: string;
  readonly service: string;
  readonly script: string;
}

export interface Timed {
  readonly name: string;
  readonly seconds: number;
}

const WITH_DATA_MIGRATIONS: ReadonlySet<string> = new Set(['nova', 'cinder', 'placement']);
/** After a power cut, its Galera member may still be joining. */
const AWAIT_DATABASE = `timeout 900 sh -c 'until mariadb -e "SHOW TABLES FROM information_schema" >/dev/null; do sleep 2; done'`;
const UP_TO_DATE = 'hastack: up to date';

/** Those that `apply` runs for this host's components. */
export function schemaMigrations({ desired }: Run, { components }: UpgradeHost): readonly Migration[] {
  return desired.components
    .filter(({ id }) => components.includes(id))
    .flatMap(({ id: service, steps }) =>
      steps
        .flatMap((each) => (each.on === 'one' ? each.resources : []))
        .filter(({ id }) => /^run:.*-db-sync$/.test(id))
        .map((resource) => {
          const { name, unless, script } = resource.desired as RunDesired;
          const text = `if (${unless}) >/dev/null 2>&1; then echo '${UP_TO_DATE}'; exit 0; fi\n${script}`;
          return { name: name.replace('-db-sync', ''), service, script: text };
        }),
    );
}

export function dataMigrations({ components }: UpgradeHost): readonly Migration[] {
  return components
    .filter((service) => WITH_DATA_MIGRATIONS.has(service))
    .map((service) => ({
      name: `${service} data`,
      service,
      script: `runuser -u ${service} -- ${service}-manage db online_data_migrations`,
    }));
}

/** Each host with those of its components that no earlier host has. */
export function firstHosts(hosts: readonly UpgradeHost[]): readonly UpgradeHost[] {
  return hosts.map((host, index) => ({
    ...host,
    components: host.components.filter(
      (id) => !hosts.slice(0, index).some(({ components }) => components.includes(id)),
    ),
  }));
}

/** Empty if there was nothing to migrate. */
export async function migrate(
  work: Work,
  host: string,
  { name, service, script }: Migration,
): Promise<readonly Timed[]> {
  const { clock, emit } = work.run.engine;
  const began = clock.monotonic();
  emit({ event: 'waiting', what: `${host}: migrating ${name}`, seconds: 0 });
  const logs = `find /var/log/${service} -name '*manage*.log' -newer ${UPGRADE_DIRECTORY}/job.sh -exec tail -n 80 {} +`;
  const result = await runJob(
    work,
    host,
    `(set -e\n${AWAIT_DATABASE}\n${script}\n)\n[ $? = 0 ] || { ${logs}; exit 1; }`,
  );
  if (result.stdout.includes(UP_TO_DATE)) return [];
  const seconds = (clock.monotonic() - began) / 1000;
  emit({ event: 'step-finished', name: `${host}: migrate ${name}`, ok: result.code === 0, seconds });
  if (result.code === 0) return [{ name, seconds }];
  throw new HastackError({
    code: 'apply-failed',
    host,
    message: `the migration of ${name} failed${causeOf(result)}`,
    hint: `its output is in ${UPGRADE_DIRECTORY}/job.log on ${host}. See "If a migration fails" in docs/guide/upgrade-openstack.md`,
  });
}

/** SQLAlchemy reports `(1060, "Duplicate column name 'x'")`, and then `[SQL: ALTER TABLE t ...]`. */
export function causeOf(result: CommandResult): string {
  const last = (pattern: RegExp): string | undefined => [...result.stdout.matchAll(pattern)].at(-1)?.[1];
  const table = last(/\[SQL:[^\]]*?\b(?:TABLE|ON|INTO|UPDATE|FROM) `?(\w+)/g);
  const cause = last(/\(\d{4}, ["'](.+)["']\)/g) ?? lastWords(result);
  return `${table === undefined ? '' : ` at the table ${table}`}: ${cause}`;
}

/** `SERVICE-status` exits with 1 for warnings, and with 2 for what would break the upgrade. */
export async function upgradeChecks(work: Work, { name: host, components, services }: UpgradeHost): Promise<void> {
  for (const service of services.filter((each) => components.includes(each))) {
    const command = `${service}-status upgrade check`;
    // Neutron's checks need OVN's address.
    const words = `${service}-status ${service === 'neutron' ? NEUTRON_FILES : ''} upgrade check`;
    const text = `! command -v ${service}-status >/dev/null || runuser -u ${service} -- ${words} 2>&1`;
    // oxlint-disable-next-line no-await-in-loop
    const result = await runOn(work, host, text);
    if (result.code === 0) continue;
    const cells = result.stdout.split(/^\+-.*/m).filter((cell) => /Result: (?:Warning|Failure)/.test(cell));
    const said =
      cells
        .join('; ')
        .replaceAll(/[\s|]+/g, ' ')
        .trim() || lastWords(result);
    if (result.code !== 1) throw stopped(host, `${command}: ${said}`);
    work.run.engine.emit({ event: 'warning', host, message: `${command}: ${said}` });
  }
}
