// The receivers of central logs: systemd-journal-remote keeps a journal for each other host, within a disk limit.
// Receivers are independent, and each is sent everything (log-upload.ts). Debian builds the program without GnuTLS: it
// encrypts but cannot check client certificates, so the firewall decides who may send.
// Manuals: systemd-journal-remote(8), journal-remote.conf(5)
import { COPIES_DIRECTORY, logLimitsMiB } from '../../model/central-logs.ts';
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { configFile } from '../../resources/config-file.ts';
import { directory } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { CA_FILE, TLS_DIRECTORY } from '../oslo/sections.ts';

export const RECEIVER_PORT = 19_532;
const UNIT = 'hastack-log-receiver';
const USER = 'systemd-journal-remote';
/** Every systemd-journal-remote reads DROP_INS, and another one would delete its journals down to our limit. */
const SETTINGS = '/etc/hastack/log-receiver';
const DROP_INS = '/etc/systemd/journal-remote.conf.d';

export default component({
  id: 'logs',
  title: 'Log receiver',
  roles: ['control'],
  after: ['certificates', 'firewall'],
  startedBy: 'host',
  when: (cluster) => 'logs' in cluster.services,
  packages: ['systemd-journal-remote'],
  ports: [{ port: RECEIVER_PORT, protocol: 'tcp', use: 'internal', from: 'members' }],
  certificates: [
    {
      name: 'logs',
      owner: 'root',
      group: USER,
      uses: ['internal'],
      takenUpBy: { unit: UNIT, command: `systemctl try-restart ${UNIT}` },
    },
  ],
  steps: [{ on: 'each', inTurn: true, resources }],
  health: (ctx) => [{ name: 'log receiver answers', script: answers(ctx.address('internal')), restarts: UNIT }],
  // Users do not notice its failure.
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  const { maxUse, maxFileSize } = logLimitsMiB(ctx.cluster);
  const notifies = [`unit:${UNIT}`] as const;
  const options = [
    `--listen-https=${ctx.address('internal')}:${RECEIVER_PORT}`,
    `--key=${TLS_DIRECTORY}/logs.key`,
    `--cert=${TLS_DIRECTORY}/logs.crt`,
    `--output=${COPIES_DIRECTORY}`,
  ];
  return [
    directory({ path: SETTINGS }),
    directory({ path: DROP_INS }),
    configFile(ctx, {
      path: `${SETTINGS}/60-hastack-logs.conf`,
      format: 'systemd',
      // 0: any number of files, instead of 100.
      tree: { Remote: { SplitMode: 'host', MaxUse: `${maxUse}M`, MaxFileSize: `${maxFileSize}M`, MaxFiles: 0 } },
      notifies,
    }),
    configFile(ctx, {
      path: `/etc/systemd/system/${UNIT}.service`,
      format: 'systemd',
      tree: {
        Unit: { Description: 'Receives the logs of other hosts', After: 'network.target', StartLimitIntervalSec: 0 },
        Service: {
          Type: 'notify',
          // The program itself would apply a lowered limit only when a file is full.
          ExecStartPre: `-/usr/bin/journalctl --quiet --directory=${COPIES_DIRECTORY} --vacuum-size=${maxUse}M`,
          ExecStart: `/usr/lib/systemd/systemd-journal-remote ${options.join(' ')}`,
          Restart: 'always',
          RestartSec: '5s',
          User: USER,
          LogsDirectory: COPIES_DIRECTORY.replace('/var/log/', ''),
          BindReadOnlyPaths: `${SETTINGS}:${DROP_INS}`,
          ProtectSystem: 'strict',
          ProtectHome: 'yes',
          NoNewPrivileges: 'yes',
          // A connection and a file for every host.
          LimitNOFILE: 65_536,
          Nice: 10,
        },
        Install: { WantedBy: 'multi-user.target' },
      },
      notifies,
    }),
    unit(UNIT),
  ];
}

/** It refuses everything but an upload, with 406. */
function answers(address: string): string {
  const ask = sh`curl --silent --show-error --noproxy '*' --max-time 8 --cacert ${CA_FILE} --output /dev/null --write-out '%{http_code}' ${`https://${address}:${RECEIVER_PORT}/`}`;
  return `said=$(${ask} 2>&1)
[ "$said" = 406 ] || { echo "$said" | head -n 1; exit 1; }
echo "$(du -sh ${COPIES_DIRECTORY} | cut -f 1) of logs"`;
}
