// The hosts' side of scheduled backups (components/backups): a program that freezes guests, and reads and writes disks
// and parts of the control plane. Control hosts reach it through an sshd of its own, which runs nothing else.
// Only they have the repository's key. Manual: sshd_config(5), systemd.socket(5)
import uefiHook from '#programs/backups/uefi-hook.sh';
import type { ConfigTree } from '../formats/config-tree.ts';
import { managedHeader } from '../formats/managed-header.ts';
import { sshKeyPair } from '../lib/ssh-key.ts';
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { configFile } from '../resources/config-file.ts';
import { directory, file } from '../resources/file.ts';
import { unit } from '../resources/unit.ts';
import { SSH_SECRET, agentFiles, hostKey } from './backups/agent-settings.ts';
import { agentDeparture } from './backups/departure.ts';
import { AGENT_PORT, CONFIG, NAME, PROGRAMS } from './backups/layout.ts';
import { AGENT_MODULES } from './backups/modules.ts';
import { bracketed } from './shared/ovn.ts';

const UNIT = `${NAME}-agent`;
const Description = 'SSH for scheduled backups';

export default component({
  id: 'backup-agent',
  title: 'Backup agent',
  roles: ['control', 'network', 'compute', 'storage', 'balancer', 'database', 'messaging'],
  after: ['certificates', 'firewall'],
  startedBy: 'host',
  when: ({ backups }) => backups !== undefined,
  packages: ['libnbd-bin', 'python3-libnbd'],
  secrets: [{ name: SSH_SECRET, kind: 'password' }],
  ports: [{ port: AGENT_PORT, protocol: 'tcp', use: 'internal', from: 'members' }],
  steps: [{ on: 'each', resources }],
  departure: agentDeparture,
  // Users do not notice its failure.
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  const callers = ctx.members('backups').map(({ name }) => ctx.addressOf(name, 'internal'));
  const allowed = `restrict,from="${callers.join(',')}" ${sshKeyPair(ctx.secret(SSH_SECRET)).publicKey}\n`;
  return [
    directory({ path: CONFIG, mode: '0700' }),
    ...Object.entries(AGENT_MODULES).map(([name, content]) => file({ path: `${PROGRAMS}/${name}.py`, content })),
    ...agentFiles(ctx),
    // libvirtd looks for hooks only when it starts: 11.3 ignores a reload.
    ...(ctx.members('nova-compute').some(({ name }) => name === ctx.host.name)
      ? [
          file({
            path: `/etc/libvirt/hooks/qemu.d/${NAME}`,
            content: uefiHook,
            mode: '0755',
            notifies: ['unit:libvirtd'],
          }),
        ]
      : []),
    file({ path: `${CONFIG}/host_key`, content: hostKey(ctx, ctx.host.name).privateKey, mode: '0600', secret: true }),
    file({ path: `${CONFIG}/authorized_keys`, content: allowed }),
    file({ path: `${CONFIG}/sshd_config`, content: `${managedHeader('#')}${SERVER.join('\n')}\n` }),
    configFile(ctx, { path: `/etc/systemd/system/${UNIT}@.service`, format: 'systemd', tree: SERVICE }),
    configFile(ctx, {
      path: `/etc/systemd/system/${UNIT}.socket`,
      format: 'systemd',
      tree: {
        Unit: { Description },
        Socket: { ListenStream: `${bracketed(ctx.address('internal'))}:${AGENT_PORT}`, FreeBind: 'yes', Accept: 'yes' },
        Install: { WantedBy: 'sockets.target' },
      },
      notifies: [`unit:${UNIT}.socket`],
    }),
    unit(`${UNIT}.socket`),
  ];
}

const SERVER: readonly string[] = [
  `HostKey ${CONFIG}/host_key`,
  `AuthorizedKeysFile ${CONFIG}/authorized_keys`,
  'AllowUsers root',
  'AuthenticationMethods publickey',
  `ForceCommand exec nice /usr/bin/python3 -B ${PROGRAMS}/agent.py ${CONFIG}`,
  'DisableForwarding yes',
  // Without PAM, sshd refuses root where its password is locked.
  'UsePAM yes',
  // Ends the backup job of a control host that has died.
  'ClientAliveInterval 10',
];

const SERVICE: ConfigTree = {
  Unit: { Description, CollectMode: 'inactive-or-failed' },
  Service: {
    ExecStartPre: '/usr/bin/mkdir -p /run/sshd',
    // sshd exits with 255 when a client disconnects.
    ExecStart: `-/usr/sbin/sshd -i -f ${CONFIG}/sshd_config`,
    StandardInput: 'socket',
    StandardError: 'journal',
    // When its caller dies, the agent still replaces the snapshot of a root disk, which would keep Nova from removing it.
    KillMode: 'process',
  },
};
