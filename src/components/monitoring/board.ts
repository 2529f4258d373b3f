// A dashboard for people who have a Grafana: what the alerts are about, over time. It names no data source; Grafana asks for one.
// Manual: https://grafana.com/docs/grafana/latest/dashboards/build-dashboards/view-dashboard-json-model/
import { sha256Hex } from '../../lib/hash.ts';
import type { ClusterContext } from '../../model/component.ts';
import { addressHolders, SERVES } from './alerts/balancers.ts';
import { DESKTOP_QUERIES } from './desktop-queries.ts';

interface Panel {
  readonly title: string;
  /** Whose measurements it shows: without that job it is left out. */
  readonly job: string;
  readonly expr: string;
  readonly legend: string;
  /** As Grafana names them. */
  readonly unit: 'percentunit' | 'reqps' | 's' | 'short';
}

const SOURCE = { type: 'prometheus', uid: '${source}' };
/** Grafana's grid has 24 columns. */
const PLACE = { inRow: 3, w: 8, h: 8 };
const RESPONSES = 'haproxy_backend_http_responses_total';

export function boardJson(ctx: ClusterContext): string {
  const { name } = ctx.cluster;
  const board = {
    // At most 40 characters; the same one replaces what was imported before.
    uid: `hastack-${sha256Hex(name).slice(0, 12)}`,
    title: `hastack: ${name}`,
    tags: ['hastack'],
    schemaVersion: 39,
    graphTooltip: 1,
    refresh: '1m',
    time: { from: 'now-24h', to: 'now' },
    templating: { list: [{ name: 'source', label: 'Prometheus', type: 'datasource', query: 'prometheus' }] },
    panels: panelsOf(ctx).map(drawn),
  };
  return `${JSON.stringify(board, null, 2)}\n`;
}

function panelsOf(ctx: ClusterContext): readonly Panel[] {
  const jobs = new Set(ctx.contributions('metrics').map(({ job }) => job));
  const holders = {
    title: 'VIP holders',
    legend: '{{address}} on {{host}}',
    unit: 'short',
  } as const;
  const addresses = ctx.cluster.vips.length === 0 ? [] : [{ ...holders, job: 'node', expr: addressHolders(ctx) }];
  return [...addresses, ...PANELS].filter(({ job }) => jobs.has(job));
}

function drawn({ title, expr, legend, unit }: Panel, index: number): object {
  const { inRow, w, h } = PLACE;
  return {
    id: index + 1,
    type: 'timeseries',
    title,
    datasource: SOURCE,
    gridPos: { x: (index % inRow) * w, y: Math.floor(index / inRow) * h, w, h },
    fieldConfig: { defaults: { unit, min: 0, ...(unit === 'percentunit' && { max: 1 }) }, overrides: [] },
    targets: [{ refId: 'A', datasource: SOURCE, expr, legendFormat: legend }],
  };
}

const byHost = (job: string, unit: Panel['unit'], panels: Readonly<Record<string, string>>): readonly Panel[] =>
  Object.entries(panels).map(([title, expr]) => ({ title, job, expr, legend: '{{host}}', unit }));

const byService = (unit: Panel['unit'], panels: Readonly<Record<string, string>>): readonly Panel[] =>
  Object.entries(panels).map(([title, expr]) => ({ title, job: 'haproxy', expr, legend: '{{proxy}}', unit }));

const PANELS: readonly Panel[] = [
  ...byHost('node', 'short', {
    'Hosts that answer': 'max by (host) (up{host!=""})',
    'Services that do not run': 'sum by (host) (1 - hastack_unit_active)',
  }),
  ...byHost('node', 'percentunit', {
    Processors: '1 - avg by (host) (rate(node_cpu_seconds_total{mode="idle",host!=""}[2m]))',
    Memory: '1 - node_memory_MemAvailable_bytes{host!=""} / node_memory_MemTotal_bytes',
    'Fullest disk': '1 - min by (host) (node_filesystem_avail_bytes{host!=""} / node_filesystem_size_bytes)',
  }),
  ...byService('short', { 'Servers of each service': `sum by (proxy) (${SERVES})` }),
  ...byService('reqps', {
    Requests: `sum by (proxy) (rate(${RESPONSES}[2m]))`,
    'Requests that fail': `sum by (proxy) (rate(${RESPONSES}{code="5xx"}[2m]))`,
  }),
  ...byHost('mariadb', 'short', { 'Members that the database sees': 'mysql_global_status_wsrep_cluster_size' }),
  ...byHost('mariadb', 'percentunit', {
    'Connections to the database': 'mysql_global_status_threads_connected / mysql_global_variables_max_connections',
  }),
  ...byHost('rabbitmq', 'short', { 'Messages that wait': 'sum by (host) (rabbitmq_queue_messages_ready)' }),
  {
    title: 'Used Ceph capacity',
    job: 'ceph',
    expr: 'max(ceph_cluster_total_used_bytes / ceph_cluster_total_bytes)',
    legend: 'all disks',
    unit: 'percentunit',
  },
  ...byHost('node', 's', {
    'Until the first certificate ends': 'min by (host) (hastack_certificate_end_seconds) - time()',
  }),
  {
    title: 'Since the last backup, restore, drill',
    job: 'node',
    expr: 'time() - max by (what) (hastack_done_seconds)',
    legend: '{{what}}',
    unit: 's',
  },
  { title: 'Open screens', job: 'portal', expr: DESKTOP_QUERIES.screens, legend: '{{protocol}}', unit: 'short' },
  { title: 'Time to connect', job: 'portal', expr: DESKTOP_QUERIES.connectSeconds, legend: 'median', unit: 's' },
  {
    title: 'CPUs of the busiest instances',
    job: 'portal',
    expr: `topk(10, ${DESKTOP_QUERIES.processors})`,
    legend: '{{project}}/{{name}}',
    unit: 'short',
  },
];
