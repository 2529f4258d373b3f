// Whether a host's conductor and scheduler, and the compute hosts, reported lately, as Nova itself judges them: from its
// table of services. A host that is neither a member nor a client of Galera leaves it to those that are.
import type { HealthCheck, HostContext } from '../../model/component.ts';
import { sh } from '../../remote/shell.ts';
import { reachesGalera } from '../galera/clients.ts';
import { REPORTS, timer } from '../shared/timers.ts';
import { CONDUCTOR, SCHEDULER } from './names.ts';

export function reportsHealth(ctx: HostContext): readonly HealthCheck[] {
  const { name } = ctx.host;
  if (!reachesGalera(ctx, name)) return [];
  const parts = [CONDUCTOR, SCHEDULER];
  const option = { file: 'nova.conf', section: 'DEFAULT', option: 'service_down_time' };
  const downAfter = timer(ctx, option, REPORTS.downAfter);
  const query = `SELECT \`binary\` FROM nova.services WHERE host = '${name}' AND \`binary\` IN (${parts.map((part) => `'${part}'`).join(', ')}) AND deleted = 0 AND updated_at > UTC_TIMESTAMP() - INTERVAL ${downAfter} SECOND ORDER BY \`binary\``;
  return [
    {
      name: 'Nova conductor and scheduler report',
      script: `said=$(${sh`mariadb --batch --skip-column-names -e ${query}`} 2>&1 | tr '\\n' ' ')\necho "\${said:-none reported}"; ${sh`[ "$said" = ${`${parts.join(' ')} `} ]`}`,
    },
    computesReport(downAfter),
  ];
}

/** A nova-compute can hold a connection to RabbitMQ and still not report. Hosts in maintenance are disabled. */
function computesReport(downAfter: number): HealthCheck {
  const query = `SELECT host FROM nova.services WHERE \`binary\` = 'nova-compute' AND deleted = 0 AND NOT disabled AND (forced_down OR COALESCE(last_seen_up, created_at) < UTC_TIMESTAMP() - INTERVAL ${downAfter} SECOND) ORDER BY host`;
  return {
    name: 'Nova lists its compute hosts as up',
    script: `down=$(${sh`mariadb --batch --skip-column-names -e ${query}`}) || exit 1
[ -n "$down" ] || { echo 'none is down'; exit 0; }
echo compute hosts that Nova lists as down: $down; exit 1`,
    // Another host's failure must not stop work on this one.
    advisory: true,
  };
}
