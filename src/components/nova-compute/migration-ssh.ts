// SSH between compute hosts for the user nova. Resize and cold migration create the instance directory on the target
// over SSH, also with Ceph, and copy local disks with scp.
// A separate, unprivileged sshd is started per connection on the internal address. The operator's sshd is not touched,
// and its port, AllowUsers and host keys do not matter.
// Source: nova/virt/libvirt/volume/remotefs.py, sshd_config(5), ssh_config(5)
import type { ConfigTree } from '../../formats/config-tree.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import { sshKeyPair } from '../../lib/ssh-key.ts';
import type { HostContext, SecretContribution } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { bracketed } from '../shared/ovn.ts';

export const MIGRATION_SSH_PORT = 8022;

const NAME = 'hastack-nova-ssh';
const DIRECTORY = '/etc/hastack/nova-ssh';
const CLIENT_SECRET = 'nova/ssh-client';
const HOST_SECRET = 'nova/ssh-host';

export const MIGRATION_SSH_SECRETS: readonly SecretContribution[] = [
  { name: CLIENT_SECRET, kind: 'password' },
  { name: HOST_SECRET, kind: 'password' },
];

export function migrationSsh(ctx: HostContext): readonly Resource[] {
  const client = sshKeyPair(ctx.secret(CLIENT_SECRET));
  const host = sshKeyPair(ctx.secret(HOST_SECRET));
  const peers = ctx.members('nova-compute').map(({ name }) => ctx.addressOf(name, 'internal'));
  const keyFile = { mode: '0640', group: 'nova', secret: true };
  return [
    file({ path: `${DIRECTORY}/client_key`, content: client.privateKey, ...keyFile }),
    file({ path: `${DIRECTORY}/host_key`, content: host.privateKey, ...keyFile }),
    textFile(`${DIRECTORY}/authorized_keys`, [`restrict,from="${peers.join(',')}" ${client.publicKey}`]),
    textFile(`${DIRECTORY}/known_hosts`, [`${NAME} ${host.publicKey}`]),
    textFile(`${DIRECTORY}/sshd_config`, SERVER_CONFIG),
    textFile(`/etc/ssh/ssh_config.d/${NAME}.conf`, clientConfig(ctx)),
    configFile(ctx, { path: `/etc/systemd/system/${NAME}@.service`, format: 'systemd', tree: SERVICE }),
    configFile(ctx, {
      path: `/etc/systemd/system/${NAME}.socket`,
      format: 'systemd',
      tree: socket(ctx),
      notifies: [`unit:${NAME}.socket`],
    }),
    unit(`${NAME}.socket`),
  ];
}

function textFile(path: string, lines: readonly string[]): Resource {
  return file({ path, content: `${managedHeader('#')}${lines.join('\n')}\n` });
}

const SERVER_CONFIG: readonly string[] = [
  `HostKey ${DIRECTORY}/host_key`,
  `AuthorizedKeysFile ${DIRECTORY}/authorized_keys`,
  'AllowUsers nova',
  'AuthenticationMethods publickey',
  'DisableForwarding yes',
  'Subsystem sftp internal-sftp',
];

function clientConfig(ctx: HostContext): readonly string[] {
  return [
    'Match localuser nova',
    `Port ${MIGRATION_SSH_PORT}`,
    `BindAddress ${ctx.address('internal')}`,
    `IdentityFile ${DIRECTORY}/client_key`,
    `HostKeyAlias ${NAME}`,
    `UserKnownHostsFile ${DIRECTORY}/known_hosts`,
    'StrictHostKeyChecking yes',
    'BatchMode yes',
    // A target that dies during a copy fails the migration after a minute instead of hanging it.
    'ServerAliveInterval 20',
  ];
}

const DESCRIPTION = 'SSH for resize and cold migration of instances';

const SERVICE: ConfigTree = {
  Unit: { Description: DESCRIPTION, CollectMode: 'inactive-or-failed' },
  Service: {
    User: 'nova',
    // sshd exits with 255 when a client disconnects.
    ExecStart: `-/usr/sbin/sshd -i -f ${DIRECTORY}/sshd_config`,
    StandardInput: 'socket',
    StandardError: 'journal',
    // The user nova may run privsep-helper through sudo, and on a control host it may read the database passwords.
    NoNewPrivileges: 'yes',
    InaccessiblePaths: '/etc/nova',
  },
};

function socket(ctx: HostContext): ConfigTree {
  return {
    Unit: { Description: DESCRIPTION },
    Socket: {
      ListenStream: `${bracketed(ctx.address('internal'))}:${MIGRATION_SSH_PORT}`,
      FreeBind: 'yes',
      Accept: 'yes',
    },
    Install: { WantedBy: 'sockets.target' },
  };
}
