// The alerts that fire now, as Alertmanager tells them to people: neither those that somebody silenced nor those that another
// one explains. Asked on a host that runs it. Changes nothing.
// Manual: https://github.com/prometheus/alertmanager/blob/main/api/v2/openapi.yaml (/alerts)
import { HEARTBEAT } from '../../components/monitoring/prometheus.ts';
import { sh } from '../../remote/shell.ts';
import type { Session } from '../../remote/transport.ts';
import { askMonitor } from './ask-monitoring.ts';
import type { Monitor } from './ask-monitoring.ts';

export interface FiringAlert {
  /** Alertmanager's: the same as long as it is about the same. */
  readonly id: string;
  /** Users notice, or the next failure takes something down. */
  readonly severe: boolean;
  readonly since: string;
  readonly summary: string;
  /** What users notice and what to do; null: a rule that somebody else wrote does not say. */
  readonly users: string | null;
  readonly remedy: string | null;
}

export type Firing = { readonly alerts: readonly FiringAlert[] } | { readonly why: string };

/** As far as it is read here. */
interface Told {
  readonly fingerprint: string;
  readonly startsAt: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

const WANTED = 'active=true&silenced=false&inhibited=false&unprocessed=false';

export async function firingAlerts(session: Session, { url }: Monitor, signal?: AbortSignal): Promise<Firing> {
  const answer = await askMonitor(session, sh`${`${url}/api/v2/alerts?${WANTED}`}`, signal);
  if ('why' in answer) return answer;
  try {
    const told = JSON.parse(answer.said) as readonly Told[];
    return { alerts: told.filter(({ labels }) => labels['alertname'] !== HEARTBEAT).map(alertIn) };
  } catch {
    return { why: `${session.host}: what listens at ${url} is no Alertmanager` };
  }
}

function alertIn({ fingerprint, startsAt, labels, annotations }: Told): FiringAlert {
  const { summary, description, users = null, remedy = null } = annotations;
  return {
    id: fingerprint,
    severe: labels['severity'] === 'critical',
    since: startsAt,
    summary: summary ?? description ?? labels['alertname'] ?? fingerprint,
    users,
    remedy,
  };
}
