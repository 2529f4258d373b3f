// Every host's side of central logs: a follower copies log files into the journal, and systemd-journal-upload sends the
// journal to each receiver but the host itself. An uploader takes one URL and exits at any error, so there is one for each
// receiver; after a restart it continues where that receiver last confirmed. Only their target is a resource: a receiver
// that is down must not fail a run or show in a plan. Manual: systemd-journal-upload(8)
import follower from '#programs/logs/follow_files.py';
import type { ConfigTree } from '../formats/config-tree.ts';
import { sha256Hex } from '../lib/hash.ts';
import { FILES_DIRECTORY, logReceivers } from '../model/central-logs.ts';
import { ROLES } from '../model/cluster.ts';
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { sh } from '../remote/shell.ts';
import { configFile } from '../resources/config-file.ts';
import { file } from '../resources/file.ts';
import { unit } from '../resources/unit.ts';
import { RECEIVER_PORT } from './logs/component.ts';
import { CA_FILE, TLS_DIRECTORY } from './oslo/sections.ts';

const UPLOAD = 'hastack-log-upload';
const TARGET = `${UPLOAD}.target`;
const CERTIFICATE = 'log-upload';
const FOLLOW = 'hastack-log-files';
const PROGRAM = '/usr/local/lib/hastack/follow_files.py';
/** Seconds. Several restarts of an uploader. */
const LATE = 60;

/** Of the services that write to files and not to the journal. */
const DIRECTORIES = [
  'aodh', 'barbican', 'ceilometer', 'ceph', 'cinder', 'glance', 'gnocchi', 'heat', 'horizon', 'keystone', 'neutron', 'nova',
  'octavia', 'openvswitch', 'ovn', 'placement', 'rabbitmq', 'valkey',
]; // prettier-ignore

export default component({
  id: 'log-upload',
  title: 'Log upload',
  service: 'logs',
  roles: ROLES,
  after: ['certificates', 'logs'],
  startedBy: 'host',
  when: (cluster) => 'logs' in cluster.services,
  packages: ['systemd-journal-remote'],
  certificates: [
    {
      name: CERTIFICATE,
      owner: 'root',
      group: 'root',
      uses: ['internal'],
      takenUpBy: { unit: TARGET, command: `systemctl try-restart ${TARGET}` },
    },
  ],
  steps: [{ on: 'each', resources: (ctx) => [...following(ctx), ...uploading(ctx)] }],
  health: (ctx) =>
    receiversOf(ctx).map((name) => ({
      name: `logs reach ${name}`,
      script: upToDate(ctx.addressOf(name, 'internal'), `/var/lib/${UPLOAD}`),
      // The receiver may be down or in maintenance, which is not this host's failure.
      advisory: true,
    })),
  failure: () => [],
});

function receiversOf({ cluster, host }: HostContext): readonly string[] {
  return logReceivers(cluster).filter((name) => name !== host.name);
}

function following(ctx: HostContext): readonly Resource[] {
  const notifies = [`unit:${FOLLOW}`] as const;
  return [
    file({ path: PROGRAM, content: follower, notifies }),
    configFile(ctx, {
      path: `/etc/systemd/system/${FOLLOW}.service`,
      format: 'systemd',
      tree: {
        Unit: { Description: 'Copies new lines of log files into the journal', StartLimitIntervalSec: 0 },
        Service: {
          ExecStart: `/usr/bin/python3 -B ${PROGRAM} /run/systemd/journal/socket ${FILES_DIRECTORY} ${DIRECTORIES.join(' ')}`,
          Restart: 'always',
          RestartSec: '2s',
          CapabilityBoundingSet: 'CAP_DAC_READ_SEARCH',
          ProtectSystem: 'strict',
          ProtectHome: 'yes',
          NoNewPrivileges: 'yes',
        },
        Install: { WantedBy: 'multi-user.target' },
      },
      notifies,
    }),
    unit(FOLLOW),
  ];
}

function uploading(ctx: HostContext): readonly Resource[] {
  const notifies = [`unit:${TARGET}`] as const;
  const uploaders = receiversOf(ctx).map((name) => `${UPLOAD}@${ctx.addressOf(name, 'internal')}.service`);
  return [
    configFile(ctx, { path: `/etc/systemd/system/${UPLOAD}@.service`, format: 'systemd', tree: UPLOADER, notifies }),
    configFile(ctx, {
      path: `/etc/systemd/system/${TARGET}`,
      format: 'systemd',
      tree: {
        Unit: {
          Description: 'Uploads of the journal to all log receivers',
          Wants: uploaders.join(' '),
          // systemd is reloaded only when the target's own file has changed.
          'X-Uploader': sha256Hex(JSON.stringify(UPLOADER)).slice(0, 12),
        },
        Install: { WantedBy: 'multi-user.target' },
      },
      notifies,
    }),
    unit(TARGET),
  ];
}

const UPLOADER: ConfigTree = {
  Unit: {
    Description: 'Upload of the journal to %i',
    After: 'network.target',
    PartOf: TARGET,
    // Ends the upload to a host that is no receiver any more.
    StopWhenUnneeded: 'yes',
    StartLimitIntervalSec: 0,
  },
  Service: {
    LoadCredential: ['key', 'crt'].map((kind) => `${kind}:${TLS_DIRECTORY}/${CERTIFICATE}.${kind}`),
    ExecStart: `/usr/lib/systemd/systemd-journal-upload --url=https://%i:${RECEIVER_PORT} --trust=${CA_FILE} --key=%d/key --cert=%d/crt --save-state=/var/lib/${UPLOAD}/%i`,
    Restart: 'always',
    RestartSec: '10s',
    // While a receiver is down, the journal gets the uploader's own line and no report of a crash loop.
    SuccessExitStatus: 1,
    LogLevelMax: 'notice',
    // Ends the wait for a receiver that died before it answered; the time is that of Debian's unit. NetworkTimeoutSec
    // would limit a whole request, and a long backlog is one request.
    WatchdogSec: '3min',
    WatchdogSignal: 'SIGKILL',
    // It ignores SIGTERM during a request.
    TimeoutStopSec: '5s',
    DynamicUser: 'yes',
    User: UPLOAD,
    SupplementaryGroups: 'systemd-journal',
    StateDirectory: UPLOAD,
    LimitNOFILE: 65_536,
  },
};

/** The state file is rewritten whenever the receiver confirms: an entry that is newer, and not recent, is overdue. */
export function upToDate(address: string, stateDirectory: string): string {
  const why = `see journalctl -u ${UPLOAD}@${address}`;
  return `${sh`sent=$(stat -c %Y ${`${stateDirectory}/${address}`} 2>/dev/null) || { echo ${`the first upload has not finished: ${why}`}; exit 1; }`}
now=$(date +%s)
if [ $((sent + 1)) -lt $((now - ${LATE})) ] && [ -n "$(journalctl --quiet --lines 1 --since "@$((sent + 1))" --until "@$((now - ${LATE}))")" ]; then
  echo "nothing was confirmed for $((now - sent)) s:" ${sh`${why}`}; exit 1
fi
echo 'up to date'`;
}
