// What stands in the databases themselves: their schema, which belongs to the installed version, and the probes of northd.
// Manual: ovsdb-client(1), convert; ovn-nb(5), northd_probe_interval
import type { ClusterContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { runOnce } from '../../resources/run.ts';
import { OVN_DATABASE_NAMES, PROBE_INTERVAL_MS, ovnRemote, tlsOptions } from '../shared/ovn.ts';
import { CERTIFICATE } from './databases.ts';

/** They are asked before the databases are there, too: that is no error for the log of the host. We get what they say. */
const QUIET = '-vsyslog:off';

export function settings(ctx: ClusterContext): readonly Resource[] {
  const tls = tlsOptions(CERTIFICATE);
  const schemas = OVN_DATABASE_NAMES.map((database) => {
    const source = `/usr/share/ovn/ovn-${database}.ovsschema`;
    const ask = (command: string): string =>
      `ovsdb-client ${QUIET} --timeout=60 ${tls} ${sh`${command} ${ovnRemote(ctx, database)} ${source}`}`;
    return runOnce({
      name: `ovn-schema-${database}`,
      unless: `[ "$(${ask('needs-conversion')})" = no ]`,
      script: ask('convert'),
      timeout: 120,
    });
  });
  const northbound = `ovn-nbctl ${QUIET} --timeout=30 ${sh`--db=${ovnRemote(ctx, 'nb')}`} ${tls}`;
  return [
    ...schemas,
    runOnce({
      name: 'ovn-northd-probe',
      unless: `[ "$(${northbound} --if-exists get NB_Global . options:northd_probe_interval)" = '"${PROBE_INTERVAL_MS}"' ]`,
      script: `${northbound} set NB_Global . options:northd_probe_interval=${PROBE_INTERVAL_MS}`,
      timeout: 60,
    }),
  ];
}
