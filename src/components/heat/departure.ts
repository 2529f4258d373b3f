// A host leaves Heat. An engine that stops deletes its own record. Those of engines that were killed are deleted by
// `heat-manage service clean`, once they have missed two reports; it also deletes those of dead engines on other hosts.
// Source: heat/cmd/manage.py (service_clean), heat/common/service_utils.py
import type { ClusterContext } from '../../model/component.ts';
import type { Departure, Leaving } from '../../model/departure.ts';
import { sh } from '../../remote/shell.ts';
import { DONE, asking, next, withDatabase } from '../shared/departure.ts';

const ENGINES = `SELECT host, IF(TIMESTAMPDIFF(SECOND, COALESCE(updated_at, created_at), UTC_TIMESTAMP()) > 2 * report_interval, 'down', 'up')
FROM heat.service WHERE deleted_at IS NULL`;

export function heatDeparture(ctx: ClusterContext, { host, staying }: Leaving): Departure {
  const on = withDatabase(staying, ctx.members('galera'));
  const does = "delete Heat's records of dead engines";
  const script = { text: 'runuser -u heat -- heat-manage service clean >&2', timeout: 180 };
  const work = asking({
    id: 'heat',
    on,
    read: sh`timeout 30 mariadb -N -e ${ENGINES}`,
    decide: (output) => {
      const engines = output.split('\n');
      if (engines.includes(`${host}\tup`)) return { kind: 'wait', reason: `Heat still counts on engines of ${host}` };
      return engines.includes(`${host}\tdown`) ? next({ host: on, does, script }) : DONE;
    },
  });
  return { tasks: [{ stage: 'last', does, work }] };
}
