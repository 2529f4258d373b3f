// Settings of scheduled backups that match the schema and cannot work, or would not protect anything.
import type { Cluster } from '../../model/cluster.ts';
import type { BackupFile, ScheduledBackups } from '../../model/scheduled-backups.ts';
import { holdsLogin } from '../schema/backups.ts';
import type { Hit } from './rule.ts';
import { specRule } from './rule.ts';

const FILES_OF: Readonly<Record<string, readonly BackupFile[]>> = {
  rest: ['credentials', 'ca'],
  s3: ['credentials', 'ca'],
  sftp: ['identity', 'knownHosts'],
};
const REQUIRED: Readonly<Record<string, readonly BackupFile[]>> = {
  s3: ['credentials'],
  sftp: ['identity', 'knownHosts'],
};
const PATH = ['backups', 'repository'];

export default specRule({
  id: 'spec.backups',
  severity: 'critical',
  impact: 'No backup would be taken.',
  source: 'https://restic.readthedocs.io/en/v0.18.0/030_preparing_a_new_repo.html',
  reads: ['backups', 'hosts', 'vips', 'services'],
  check: ({ cluster }) => {
    const { backups } = cluster;
    if (backups === undefined) return [];
    return [
      ...password(backups),
      ...files(backups),
      ...appendOnly(backups),
      ...inside(backups, cluster),
      ...keystone(cluster),
    ];
  },
});

function password({ repository }: ScheduledBackups): readonly Hit[] {
  if (!holdsLogin(repository)) return [];
  return [
    {
      path: PATH,
      message: 'The address of the repository holds a login.',
      impact: 'It would appear in plans, logs and status.',
      remediation: 'Put RESTIC_REST_USERNAME=… and RESTIC_REST_PASSWORD=… into the file of backups.credentials.',
    },
  ];
}

function files({ repository, files: given }: ScheduledBackups): readonly Hit[] {
  const [kind = ''] = repository.split(':');
  const missing = (REQUIRED[kind] ?? []).filter((key) => given[key] === undefined);
  const unused = Object.keys(given).filter((key) => !['key', ...(FILES_OF[kind] ?? [])].includes(key));
  return [
    ...missing.map((key) => ({
      path: PATH,
      message: `An ${kind.toUpperCase()} repository needs backups.${key}.`,
      remediation: 'Add it; docs/guide/backup.md has an example.',
    })),
    ...unused.map((key) => ({
      path: ['backups', key],
      on: 'key' as const,
      message: `backups.${key} does not apply to this kind of repository.`,
      impact: 'It would be ignored.',
      remediation: 'Remove it.',
    })),
  ];
}

function appendOnly(backups: ScheduledBackups): readonly Hit[] {
  if (!backups.appendOnly || backups.repository.startsWith('rest:')) return [];
  return [
    {
      path: ['backups', 'appendOnly'],
      message: 'Only a REST server can be append-only.',
      impact: 'The hosts could still delete all backups.',
      remediation: 'Use rest-server with --append-only, or remove backups.appendOnly.',
    },
  ];
}

function inside({ repository }: ScheduledBackups, { hosts, vips }: Cluster): readonly Hit[] {
  const server = /^\w+:(?:\w*:?\/\/)?(?:[^/@]*@)?([^/:]+)/.exec(repository)?.[1];
  const own = [
    ...hosts.flatMap(({ name, addresses }) => [name, ...Object.values(addresses)]),
    ...vips.flatMap(({ address, dnsName }) => [address, dnsName]),
  ];
  if (server === undefined || !own.includes(server)) return [];
  return [
    {
      path: PATH,
      severity: 'warning',
      message: `The repository is on ${server}, which belongs to this cluster.`,
      impact: 'What destroys the cluster destroys its backups.',
      remediation: 'Use a server elsewhere.',
    },
  ];
}

function keystone({ services }: Cluster): readonly Hit[] {
  if ('keystone' in services) return [];
  return [
    {
      path: ['backups'],
      on: 'key',
      message: 'Scheduled backups need Keystone and its database.',
      remediation: 'Deploy Keystone, or remove `backups` and use `hastack backup`.',
    },
  ];
}
