// The alerts of the cluster, from every host with monitoring: what one of them knows is told, so any may be away. When none
// answers nothing is told but that, and since when.
import type { Alerts } from '../console/contract/now.ts';
import { ALERTMANAGER_PORT, PROMETHEUS_PORT } from '../components/monitoring/prometheus.ts';
import { askMonitor, monitorsOf } from '../operations/monitoring/ask-monitoring.ts';
import { firingAlerts } from '../operations/monitoring/firing-alerts.ts';
import type { Firing, FiringAlert } from '../operations/monitoring/firing-alerts.ts';
import { watchHosts } from '../operations/status/host-watch.ts';
import type { HostView } from '../operations/status/host-watch.ts';
import type { RunInput } from '../run/run.ts';
import { transportTo } from '../run/transport.ts';
import { sh } from '../remote/shell.ts';
import { publicContext } from './public-context.ts';

/** Prometheus looks every 15 s. */
const EVERY_MS = 5000;

export interface AlertWatch {
  /** Null: the cluster has no monitoring. */
  now(): Alerts | null;
  close(): Promise<void>;
}

export function watchAlerts(input: RunInput): AlertWatch {
  const { cluster, clock } = input;
  const byHost = (port: number) => new Map(monitorsOf(publicContext(cluster), port).map((each) => [each.host, each]));
  const [monitors, sources] = [byHost(ALERTMANAGER_PORT), byHost(PROMETHEUS_PORT)];
  if (monitors.size === 0) return { now: () => null, close: () => Promise.resolve() };
  const watch = watchHosts<Firing>({
    transport: transportTo(input),
    clock,
    hosts: [...monitors.keys()],
    async look(session, signal) {
      const [monitor, source] = [monitors.get(session.host), sources.get(session.host)];
      if (monitor === undefined || source === undefined) return { alerts: [] };
      // An Alertmanager that nobody tells anything has no alerts either.
      const ready = await askMonitor(session, sh`${`${source.url}/-/ready`}`, signal);
      return 'why' in ready ? ready : firingAlerts(session, monitor, signal);
    },
    every: EVERY_MS,
  });
  let silentSince: string | null = null;
  return {
    now() {
      const said = toldBy(watch.views());
      silentSince = said.state === 'silent' ? (silentSince ?? new Date(clock.now()).toISOString()) : null;
      return { ...said, since: silentSince };
    },
    close: async () => watch.close(),
  };
}

function toldBy(views: readonly HostView<Firing>[]): Omit<Alerts, 'since'> {
  const answers = views.flatMap(({ away, seen }) => (away === undefined && seen !== undefined ? [seen] : []));
  const told = answers.flatMap((answer) => ('alerts' in answer ? [answer.alerts] : []));
  if (told.length > 0) return { state: 'known', why: null, firing: together(told.flat()) };
  const reasons = [
    ...views.flatMap(({ away }) => away?.error.message ?? []),
    ...answers.flatMap((answer) => ('why' in answer ? [answer.why] : [])),
  ];
  if (reasons.length < views.length) return { state: 'asking', why: null, firing: [] };
  return { state: 'silent', why: reasons.join('; '), firing: [] };
}

/** Each once, what is severe first, then the newest. */
function together(alerts: readonly FiringAlert[]): Alerts['firing'] {
  const oldestFirst = alerts.toSorted((a, b) => (a.since < b.since ? -1 : 1));
  const firing = new Map(oldestFirst.toReversed().map((alert) => [alert.id, alert]));
  return [...firing.values()].toSorted((a, b) => Number(b.severe) - Number(a.severe) || (a.since < b.since ? 1 : -1));
}
