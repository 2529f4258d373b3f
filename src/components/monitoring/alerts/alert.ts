// What an alert is: when it is raised, what users notice, which command helps, and what fires it on twins. A rule that nothing
// can fire is not one: test/unit/alerts.test.ts looks every one of them up.
// Manual: https://prometheus.io/docs/prometheus/2.53/configuration/alerting_rules/
import type { ClusterContext } from '../../../model/component.ts';

export interface Alert {
  readonly name: string;
  /** critical: users notice, or the next failure takes something down. */
  readonly severity: 'critical' | 'warning';
  /** PromQL. Whatever is of one host has its name as the label `host`. */
  readonly expr: string;
  /** How long that must last: `30s`. */
  readonly lasts: string;
  /** One line; `{{ $labels.host }}`. */
  readonly summary: string;
  /** What users of the cloud notice. */
  readonly users: string;
  /** What to do, with the command. */
  readonly remedy: string;
  /** The fault by which a test fires it on twins (test/real/support/alert-faults.ts). Most drills heal before an alert would come. */
  readonly firedBy: string;
}

/** Those that a cluster can have. */
export type Alerts = (ctx: ClusterContext) => readonly Alert[];
