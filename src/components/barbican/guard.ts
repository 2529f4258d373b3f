// Refuses a plan that takes Barbican away from encrypted volumes or TPMs: nobody could use, move or delete them.
// The services' configuration on the hosts tells what is deployed, so the database is asked only when Barbican is about to go.
import { isManaged } from '../../formats/managed-header.ts';
import { plural } from '../../lib/text.ts';
import { serviceHosts } from '../../model/cluster.ts';
import { countsByHost } from '../../model/guard.ts';
import type { Guard, GuardContext, Refusals } from '../../model/guard.ts';
import type { Reading } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import type { FileState } from '../../resources/file-kind.ts';
import { CINDER_CONF } from '../cinder/config.ts';
import { NAME } from './config.ts';
import { CONF as COMPUTE_CONF } from '../nova-compute/config.ts';

export const keysGuard: Guard = { order: 41, againUnderLock: true, refusals: keyRefusals };

const ENCRYPTED = 'WHERE deleted = 0 AND encryption_key_id IS NOT NULL';
/** By service; `_` stands for a space. */
const COUNTS = {
  cinder: ['volume', 'backup'].map((kind) => `SELECT 'encrypted_${kind}', COUNT(*) FROM cinder.${kind}s ${ENCRYPTED}`),
  nova: [
    "SELECT 'TPM', COUNT(*) FROM nova.instance_system_metadata m WHERE deleted = 0 AND m.key = 'vtpm_secret_uuid'",
  ],
};

async function keyRefusals({ cluster, readings, sessions, signal }: GuardContext): Promise<Refusals> {
  if (NAME in cluster.services || ![...readings.values()].some(usesBarbican)) return [];
  const hosts = [...serviceHosts(cluster, 'galera'), ...serviceHosts(cluster, 'mariadb')];
  const members = hosts.flatMap((host) => sessions.get(host) ?? []);
  const query = Object.entries(COUNTS)
    .flatMap(([name, each]) => (name in cluster.services ? each : []))
    .join(' UNION ALL ');
  if (query === '') return [];
  const counts = await countsByHost(members, sh`timeout 30 mariadb -N -e ${query}`, signal);
  const found = [...(counts ?? [])].flatMap(([kind, count]) =>
    count > 0 ? plural(count, kind.replace('_', ' ')) : [],
  );
  if (counts !== undefined && found.length === 0) return [];
  const has =
    counts === undefined ? 'may have encrypted volumes: the database does not answer' : `has ${found.join(' and ')}`;
  return [
    {
      group: NAME,
      reason: `the spec removes Barbican, but the cloud ${has}`,
      hint: 'Put it back. First delete them, or decrypt the volumes: `openstack volume set --type OTHER --retype-policy on-demand VOLUME`.',
    },
  ];
}

/** The content is read only where the file differs from the desired one. */
function usesBarbican(resources: ReadonlyMap<string, Reading<unknown>>): boolean {
  return [CINDER_CONF, COMPUTE_CONF].some((path) => {
    const reading = resources.get(`file:${path}`) as Reading<FileState> | undefined;
    const text = reading?.known === true && reading.state.type === 'file' ? (reading.state.content ?? '') : '';
    return isManaged(text) && /^\[barbican_service_user\]$/m.test(text);
  });
}
