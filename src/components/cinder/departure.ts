// A host leaves Cinder. Volumes and backups that only it can serve keep it in the cluster. Volumes in Ceph belong to the whole
// cluster, but their records name the service that made them: they are given to another one, or `cinder-manage db purge` would
// later fail on the deleted service.
// Source: cinder-manage(1); cinder/cmd/manage.py (update_host, update_service, ServiceCommands.remove)
import { plural } from '../../lib/text.ts';
import type { ClusterContext } from '../../model/component.ts';
import type { Departure, Leaving } from '../../model/departure.ts';
import type { RecoveryVerdict } from '../../model/recovery.ts';
import { volumeStore } from '../../model/volume-store.ts';
import { sh } from '../../remote/shell.ts';
import { DONE, asking, next, withDatabase } from '../shared/departure.ts';

/** Rows of `KIND HOST DETAIL`. A volume's host is `HOST@BACKEND#POOL`. */
const RECORDS = `SELECT IF(cluster_name IS NULL, 'own', 'shared'), host, COUNT(*) FROM cinder.volumes WHERE deleted = 0 GROUP BY 1, 2
UNION ALL SELECT 'backups', host, COUNT(*) FROM cinder.backups WHERE deleted = 0 GROUP BY 2
UNION ALL SELECT 'service', host, s.binary FROM cinder.services s WHERE deleted = 0`;

const MANAGE = 'runuser -u cinder -- cinder-manage';

type Row = readonly [kind: string, host: string, detail: string];

export function cinderDeparture(ctx: ClusterContext, { host, staying }: Leaving): Departure {
  const on = withDatabase(staying, ctx.members('galera'));
  const work = (decide: (rows: readonly Row[]) => RecoveryVerdict) =>
    asking({
      id: 'cinder',
      on,
      read: sh`timeout 30 mariadb -N -e ${RECORDS}`,
      decide: (text) => decide(rowsOf(text, host)),
    });
  const local = volumeStore(ctx.cluster) === 'ceph' ? ['own'] : ['own', 'backups'];
  return {
    tasks: [
      {
        stage: 'drain',
        does: 'check that no volume or backup depends on it',
        work: work((rows) =>
          held(
            host,
            rows.filter(([kind]) => local.includes(kind)),
          ),
        ),
      },
      {
        stage: 'leave',
        does: "hand its volumes' records to another host",
        destroys: `Cinder's records of the services on ${host}`,
        work: work((rows) => forget({ host, on }, rows)),
      },
    ],
  };
}

function rowsOf(output: string, host: string): readonly Row[] {
  return output
    .split('\n')
    .map((line): Row => {
      const [kind = '', name = '', detail = ''] = line.split('\t');
      return [kind, name, detail];
    })
    .filter(([, name]) => name.split('@')[0] === host);
}

function held(host: string, [first]: readonly Row[]): RecoveryVerdict {
  if (first === undefined) return DONE;
  const [kind, , count] = first;
  const [noun, hint] =
    kind === 'own'
      ? ['volume', 'move them with `openstack volume migrate`']
      : [
          'volume backup',
          'they are in its /var/lib/cinder/backup: back those volumes up anew, and delete the old backups',
        ];
  return { kind: 'refuse', reason: `only ${host} can serve ${plural(Number(count), noun)}`, hint };
}

/** The services go last, so a run that was killed repeats update_service. */
function forget({ host, on }: { readonly host: string; readonly on: string }, rows: readonly Row[]): RecoveryVerdict {
  const of = (wanted: string): readonly Row[] => rows.filter(([kind]) => kind === wanted);
  if (of('own').length > 0) return held(host, of('own'));
  if (of('shared').length + of('service').length === 0) return DONE;
  const commands = [
    ...of('shared').map(
      ([, name]) => sh`volume update_host --currenthost ${name} --newhost ${on + name.slice(host.length)}`,
    ),
    'volume update_service',
    ...of('service').map(([, name, binary]) => sh`service remove ${binary} ${name}`),
  ];
  const text = ['set -e', ...commands.map((command) => `${MANAGE} ${command} >&2`)].join('\n');
  return next({ host: on, does: `delete Cinder's services on ${host}`, script: { text, timeout: 900 } });
}
