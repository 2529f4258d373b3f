// `Settings` of programs/settings.py, and the files that restic and ssh read.
import { managedHeader } from '../../formats/managed-header.ts';
import { sshKeyPair } from '../../lib/ssh-key.ts';
import { isMeasured } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import { DONE_DIRECTORY } from '../../model/done.ts';
import { LOCK_DIRECTORY, stateCopyPath } from '../../model/host-state.ts';
import type { Resource } from '../../model/resource.ts';
import { backupSecret } from '../../model/scheduled-backups.ts';
import type { ScheduledBackups } from '../../model/scheduled-backups.ts';
import { file } from '../../resources/file.ts';
import { TEXT_FILES } from '../exporters/collector.ts';
import { SERVICE_PROJECT } from '../oslo/identity.ts';
import { CA_FILE } from '../oslo/sections.ts';
import { vipAddress } from '../shared/vips.ts';
import { SSH_SECRET, hostKey } from './agent-settings.ts';
import { AGENT_PORT, CONFIG, NAME } from './layout.ts';

/** Of the database, its user, and the prefix of the secrets. */
export const ACCOUNT = 'hastack_backups';

/** What follows each URL of the catalogue. */
const APIS = { identity: '', compute: '', volumev3: '', network: '/v2.0', image: '/v2', 'key-manager': '/v1' };

export function schedulerFiles(ctx: HostContext, backups: ScheduledBackups): readonly Resource[] {
  const brought = (['key', 'ca', 'identity', 'knownHosts'] as const).filter((name) => name in backups.files);
  const hosts = ctx.members('backup-agent').map(({ name }) => `${name} ${hostKey(ctx, name).publicKey}\n`);
  return [
    ...brought.map((name) => secretFile(`repository.${name}`, ctx.secret(backupSecret(name)))),
    secretFile('client_key', sshKeyPair(ctx.secret(SSH_SECRET)).privateKey),
    secretFile('secrets.json', JSON.stringify(secrets(ctx, backups))),
    file({ path: `${CONFIG}/known_hosts`, content: hosts.join('') }),
    file({ path: `${CONFIG}/ssh_config`, content: `${managedHeader('#')}${sshConfig(ctx).join('\n')}\n` }),
    file({ path: `${CONFIG}/scheduler.json`, content: `${JSON.stringify(settings(ctx, backups), null, 2)}\n` }),
  ];
}

function secretFile(name: string, content: string): Resource {
  return file({ path: `${CONFIG}/${name}`, content, mode: '0600', secret: true });
}

function settings(ctx: HostContext, backups: ScheduledBackups): object {
  const { cluster } = ctx;
  const { repository, times, keep, projects, proofs } = backups;
  const offered = new Set(ctx.contributions('endpoint').map(({ serviceType }) => serviceType));
  const endpoints = Object.entries(APIS).filter(([type]) => offered.has(type));
  return {
    cluster: cluster.name,
    repository,
    restic_options: resticOptions(backups),
    times: times.map((time) => Number(time.slice(0, 2)) * 3600 + Number(time.slice(3)) * 60),
    keep,
    projects,
    proofs: proofs === 'auto' ? null : proofs,
    append_only: backups.appendOnly,
    check_days: backups.checkDays,
    parallel: backups.parallel,
    bandwidth: backups.bandwidth ?? 0,
    images: backups.images,
    addresses: Object.fromEntries(
      ctx.members('backup-agent').map(({ name }) => [name, ctx.addressOf(name, 'internal')]),
    ),
    volume_hosts: ctx.members('cinder').map(({ name }) => name),
    control_plane: ctx.backupParts().flatMap(({ name, title, optional = false, stream }) => {
      const scripts = stream?.facts === undefined ? ['info'] : ['info', 'facts'];
      return stream === undefined ? [] : [{ name, title, optional, hosts: stream.hosts, scripts }];
    }),
    state_copy: stateCopyPath(cluster.name),
    operator_lock: `${LOCK_DIRECTORY}/owner`,
    done_mark: `${DONE_DIRECTORY}/backup`,
    metrics: isMeasured(cluster) ? `${TEXT_FILES}/${NAME}.prom` : '',
    work: `/var/lib/${NAME}`,
    endpoints: Object.fromEntries(endpoints.map(([type, path]) => [type, ctx.endpointUrl(type, 'internal') + path])),
    ca: CA_FILE,
  };
}

function resticOptions({ files }: ScheduledBackups): readonly string[] {
  const sftp = [
    `-i ${CONFIG}/repository.identity`,
    `-o UserKnownHostsFile=${CONFIG}/repository.knownHosts`,
    '-o StrictHostKeyChecking=yes -o BatchMode=yes -o ServerAliveInterval=20',
  ];
  return [
    `--password-file=${CONFIG}/repository.key`,
    ...(files.ca === undefined ? [] : [`--cacert=${CONFIG}/repository.ca`]),
    ...(files.identity === undefined ? [] : [`--option=sftp.args=${sftp.join(' ')}`]),
  ];
}

function secrets(ctx: HostContext, { files }: ScheduledBackups): object {
  const names = ctx.backupParts().flatMap((part) => part.secrets?.names ?? []);
  return {
    // As text: a command that does not read the spec's files has a placeholder here.
    credentials: files.credentials === undefined ? '{}' : ctx.secret(backupSecret('credentials')),
    secrets: Object.fromEntries(names.map((name) => [name, ctx.secret(name)])),
    login: { user: NAME, password: ctx.secret(`${ACCOUNT}/keystone`), project: SERVICE_PROJECT },
    database: {
      host: vipAddress(ctx, 'galera', 'internal'),
      database: ACCOUNT,
      user: ACCOUNT,
      password: ctx.secret(`${ACCOUNT}/database`),
      ssl: { ca: CA_FILE },
    },
  };
}

function sshConfig(ctx: HostContext): readonly string[] {
  return [
    'User root',
    `Port ${AGENT_PORT}`,
    `BindAddress ${ctx.address('internal')}`,
    `IdentityFile ${CONFIG}/client_key`,
    `UserKnownHostsFile ${CONFIG}/known_hosts`,
    'StrictHostKeyChecking yes',
    'BatchMode yes',
    'ConnectTimeout 10',
    'ServerAliveInterval 10',
    // With AES-NI it is faster than the default, ChaCha20.
    'Ciphers aes128-gcm@openssh.com',
  ];
}
