// What Prometheus is told: whom to ask, which rules to go by, who hears of alerts. Every host of it asks all others and has
// the same rules, so that any of them may be lost; the alerts of all are the same, and go out once (alertmanager.ts).
// Manual: https://prometheus.io/docs/prometheus/2.53/configuration/configuration/
import { stringify } from 'yaml';
import { managedHeader } from '../../formats/managed-header.ts';
import type { ClusterContext, Contributed, MetricsContribution } from '../../model/component.ts';
import { alertsOf } from './alerts/all.ts';

export const PROMETHEUS_PORT = 9090;
export const ALERTMANAGER_PORT = 9093;
/** Whatever lies there as well is taken too: rules and jobs of the user. */
export const RULES_DIRECTORY = '/etc/prometheus/rules';
export const JOBS_DIRECTORY = '/etc/prometheus/jobs';

/** Name of the alert that is always raised: whoever hears it no more knows that nobody watches. */
export const HEARTBEAT = 'Heartbeat';

/**
 * Seconds. From a failure to the alert pass one of each at most, and what the rule waits: the mail is to be there within a
 * minute.
 */
export const SCRAPES = { scrape_interval: '15s', scrape_timeout: '10s' };
const EVALUATES = '15s';

interface Job {
  readonly job_name: string;
  readonly params?: Readonly<Record<string, readonly string[]>>;
  readonly static_configs: readonly {
    readonly targets: readonly string[];
    readonly labels: Readonly<Record<string, string>>;
  }[];
  readonly metric_relabel_configs?: readonly object[];
}

export function prometheusYml(ctx: ClusterContext): string {
  return yaml({
    global: { ...SCRAPES, evaluation_interval: EVALUATES, external_labels: { cluster: ctx.cluster.name } },
    rule_files: [`${RULES_DIRECTORY}/*.yml`],
    scrape_config_files: [`${JOBS_DIRECTORY}/*.yml`],
    alerting: {
      alertmanagers: [{ static_configs: [{ targets: addresses(ctx, ALERTMANAGER_PORT) }] }],
    },
    scrape_configs: scrapeJobs(ctx),
  });
}

/** Whatever says something of itself in this cluster. */
export function scrapeJobs(ctx: ClusterContext): readonly Job[] {
  return ctx.contributions('metrics').map((source) => ({
    job_name: source.job,
    ...(source.only === undefined ? {} : { params: { metrics: [source.only.join(',')] } }),
    static_configs: source.hosts.map((host) => ({ targets: [target(ctx, source, host)], labels: { host } })),
    ...(source.keep === undefined
      ? {}
      : { metric_relabel_configs: [{ source_labels: ['__name__'], regex: source.keep, action: 'keep' }] }),
  }));
}

export function rulesYml(ctx: ClusterContext): string {
  const beats = ctx.cluster.alertReceivers?.heartbeat !== undefined;
  return yaml({
    groups: [
      {
        name: 'hastack',
        interval: EVALUATES,
        rules: [
          ...alertsOf(ctx).map(({ name, severity, expr, lasts, summary, users, remedy, firedBy }) => ({
            alert: name,
            expr,
            for: lasts,
            labels: { severity },
            annotations: { summary, users, remedy, fired_by: firedBy },
          })),
          ...(beats ? [{ alert: HEARTBEAT, expr: 'vector(1)', annotations: { summary: 'monitoring works' } }] : []),
        ],
      },
    ],
  });
}

export function addresses(ctx: ClusterContext, port: number): readonly string[] {
  return ctx.members('monitoring').map(({ name }) => authority(ctx.addressOf(name, 'internal'), port));
}

export function authority(address: string, port: number): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
}

function target(ctx: ClusterContext, { use, port }: Contributed<MetricsContribution>, host: string): string {
  return authority(ctx.addressOf(host, use), port);
}

export function yaml(content: object): string {
  return managedHeader('#') + stringify(content, { lineWidth: 0, aliasDuplicateObjects: false });
}
