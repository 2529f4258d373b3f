// The compute hosts as remote nodes of the Pacemaker cluster: watched and switched off by it, without a vote. There may be
// hundreds of them.
// Manual: Pacemaker Remote, https://clusterlabs.org/projects/pacemaker/doc/
import { sha256Hex } from '../lib/hash.ts';
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import { remoteHosts } from '../model/remote-hosts.ts';
import type { Resource } from '../model/resource.ts';
import { sh } from '../remote/shell.ts';
import { file } from '../resources/file.ts';
import { runOnce } from '../resources/run.ts';
import { unit } from '../resources/unit.ts';
import { AUTHKEY, REMOTE_KEY, REMOTE_PORT } from './pacemaker/remotes.ts';
import { SBD_DEFAULTS, WATCH_UNIT } from './pacemaker/watchdog.ts';
import { nodeDeparture } from './pacemaker/departure.ts';

export default component({
  id: 'pacemaker-remote',
  title: 'Pacemaker on compute hosts',
  service: 'instance-ha',
  roles: [],
  placedOn: (cluster) => remoteHosts(cluster).map(({ name }) => name),
  after: ['pacemaker', 'nova', 'host-watchdog'],
  when: (cluster) => 'instance-ha' in cluster.services,
  startedBy: 'host',
  packages: ['pacemaker-remote'],
  conflicts: ['pacemaker'],
  units: ['pacemaker_remote.service'],
  ports: [{ port: REMOTE_PORT, protocol: 'tcp', use: 'internal', from: 'members' }],
  steps: [{ on: 'each', resources }],
  departure: nodeDeparture,
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  return [
    file({ path: REMOTE_KEY, content: ctx.secret(AUTHKEY), mode: '0440', group: 'haclient', secret: true }),
    unit('pacemaker_remote', { onChange: 'nothing' }),
    ctx.host.watchdog === true ? fed : unfed(ctx.host.name),
  ];
}

/**
 * sbd lives and ends with the daemon. Debian's package has it start with that; nobody may start it alone. The daemon takes its
 * leave of the cluster, so nobody takes the host for lost meanwhile.
 */
const fed = runOnce({
  name: 'watchdog',
  stamp: sha256Hex(SBD_DEFAULTS),
  unless: 'systemctl --quiet is-active sbd_remote',
  script: `systemctl --quiet enable sbd_remote
systemctl daemon-reload
systemctl restart pacemaker_remote
# It is there when it has found the daemon.
for _ in $(seq 60); do ! systemctl --quiet is-active sbd_remote || exit 0; sleep 1; done
journalctl --no-pager --lines 5 --unit sbd_remote >&2; exit 1`,
});

/**
 * A host whose watchdog the spec no longer names. While the cluster counts on it, Pacemaker's daemon refuses to run without sbd,
 * and the host would be fenced: so this comes with the deployment after the one that told the cluster.
 */
function unfed(host: string): Resource {
  return runOnce({
    name: 'no-watchdog',
    unless: `! systemctl --quiet is-enabled sbd_remote 2>/dev/null ||
cibadmin --query --xpath "//primitive[@id='watchdog']" 2>/dev/null | ${sh`grep --quiet --word-regexp ${host}`}`,
    script: `systemctl --quiet disable --now ${WATCH_UNIT} || :
systemctl --quiet disable sbd_remote
systemctl daemon-reload
systemctl restart pacemaker_remote`,
  });
}
