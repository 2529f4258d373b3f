// Decision 57: scheduled backups of instances, volumes and the control plane into a restic repository.
// Every control host looks once a minute whether a run is due; a lease in the database lets one of them do it.
// Manual: systemd.timer(5), https://restic.readthedocs.io/en/v0.18.0/
import afterRestore from '#programs/backups/after-restore.sh';
import type { ConfigTree } from '../../formats/config-tree.ts';
import { fill } from '../../lib/fill.ts';
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { BACKUP_FILES, RETENTION_HELD, backupSecret } from '../../model/scheduled-backups.ts';
import { configFile } from '../../resources/config-file.ts';
import { directory, file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { unit } from '../../resources/unit.ts';
import { accounts } from '../oslo/accounts.ts';
import { schedulerDeparture } from './departure.ts';
import { NAME, PROGRAMS, SCHEDULER, schedulerHosts } from './layout.ts';
import { SCHEDULER_MODULES } from './modules.ts';
import { ACCOUNT, schedulerFiles } from './scheduler-settings.ts';

const account = accounts({ name: ACCOUNT, keystoneUser: NAME, databases: [ACCOUNT], pools: () => 0, messaging: false });
const TIMER = `${NAME}-tick.timer`;

export default component({
  id: 'backups',
  title: 'Scheduled backups',
  roles: [],
  placedOn: schedulerHosts,
  after: ['backup-agent', 'keystone'],
  startedBy: 'host',
  when: ({ backups }) => backups !== undefined,
  packages: ['restic', 'openssh-client', 'python3-keystoneauth1', 'python3-pymysql', 'qemu-utils', 'qemu-block-extra'],
  ...account,
  secrets: ({ backups }) => [
    ...account.secrets,
    ...BACKUP_FILES.filter((name) => backups?.files[name] !== undefined).map((name) => ({
      name: backupSecret(name),
      kind: 'password' as const,
    })),
  ],
  steps: [
    { on: 'each', resources: programs },
    { on: 'one', resources: () => [tables()] },
    { on: 'each', resources: units },
  ],
  // Advisory: a repository that is down must not stop `apply` or maintenance.
  health: () => [{ name: 'Backups are current', script: `${SCHEDULER} health`, advisory: true }],
  departure: schedulerDeparture,
  afterRestore: {
    database: ACCOUNT,
    units: [TIMER, `${NAME}.service`],
    corrections: fill(afterRestore, { DATABASE: ACCOUNT }),
    notice: RETENTION_HELD,
  },
  // Users do not notice its failure.
  failure: () => [],
});

function programs(ctx: HostContext): readonly Resource[] {
  const { backups } = ctx.cluster;
  if (backups === undefined) return [];
  return [
    directory({ path: `/var/lib/${NAME}`, mode: '0700' }),
    ...Object.entries(SCHEDULER_MODULES).map(([name, content]) => file({ path: `${PROGRAMS}/${name}.py`, content })),
    ...schedulerFiles(ctx, backups),
  ];
}

function tables(): Resource {
  return runOnce({ name: 'backups-tables', unless: `timeout 20 ${SCHEDULER} status`, script: `${SCHEDULER} setup` });
}

function units(ctx: HostContext): readonly Resource[] {
  const unitFile = (name: string, tree: ConfigTree, notifies: readonly `unit:${string}`[] = []): Resource =>
    configFile(ctx, { path: `/etc/systemd/system/${name}`, format: 'systemd', tree, notifies });
  const Description = 'Start scheduled backups when they are due';
  return [
    // Errors are reported by status and alerts; a failed unit would make the host unhealthy.
    unitFile(`${NAME}.service`, {
      Unit: { Description: 'Scheduled backups' },
      Service: { ExecStart: `-${SCHEDULER} due`, Nice: 10, OOMScoreAdjust: 500 },
    }),
    unitFile(`${NAME}-tick.service`, {
      Unit: { Description },
      Service: {
        Type: 'oneshot',
        ExecStart: `-${SCHEDULER} tick`,
        Nice: 10,
        // Keeps systemd's "Starting" and "Finished" out of the journal.
        SyslogLevel: 'notice',
        LogLevelMax: 'notice',
      },
    }),
    unitFile(
      TIMER,
      {
        Unit: { Description },
        Timer: { OnActiveSec: '10s', OnUnitInactiveSec: '1min', AccuracySec: '5s' },
        Install: { WantedBy: 'timers.target' },
      },
      [`unit:${TIMER}`],
    ),
    unit(TIMER),
  ];
}
