// What a Prometheus of the user needs to watch a cluster: whom to ask, the alert rules, and a dashboard for Grafana.
// From the spec alone.
import { boardJson } from '../../components/monitoring/board.ts';
import { SCRAPES, rulesYml, scrapeJobs, yaml } from '../../components/monitoring/prometheus.ts';
import { COMPONENTS } from '../../components/registry.gen.ts';
import { isMeasured } from '../../model/cluster.ts';
import type { Cluster } from '../../model/cluster.ts';
import { HastackError } from '../../model/error.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { placeholderIdentity } from '../../run/identity/placeholder-identity.ts';

export interface MonitoringFile {
  readonly name: string;
  readonly text: string;
}

export function monitoringFiles(cluster: Cluster): readonly MonitoringFile[] {
  if (!isMeasured(cluster)) {
    throw new HastackError({
      code: 'usage',
      message: 'nothing in this cluster can be measured: it has no exporters',
      hint: 'write services: { exporters: true } into the spec, then `hastack apply`',
    });
  }
  const deployed = clusterComponents(cluster, COMPONENTS);
  const ctx = clusterContext({ cluster, deployed, identity: placeholderIdentity(cluster, deployed) });
  // The rules count on it, whatever that Prometheus does otherwise.
  const jobs = scrapeJobs(ctx).map((job) => ({ ...job, ...SCRAPES }));
  return [
    { name: 'hastack-jobs.yml', text: yaml({ scrape_configs: jobs }) },
    { name: 'hastack-rules.yml', text: rulesYml(ctx) },
    { name: 'hastack-grafana.json', text: boardJson(ctx) },
  ];
}
