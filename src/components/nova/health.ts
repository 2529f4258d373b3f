// Whether conductor and scheduler of a host reported lately, as Nova itself judges them: from its table of services.
// A host that is neither a member nor a client of Galera leaves it to those that are.
import type { HealthCheck, HostContext } from '../../model/component.ts';
import { sh } from '../../remote/shell.ts';
import { reachesGalera } from '../database-client/layout.ts';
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
  ];
}
