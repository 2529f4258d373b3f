// Twins with monitoring whose alerts the test hears, by mail and webhook: faults are made, and what they must raise is waited for.
import { HEARTBEAT } from '../../../src/components/monitoring/prometheus.ts';
import type { Act, AlertFault } from './alert-faults.ts';
import type { Deployment } from './deployment.ts';
import { say, until } from './lab-tools.ts';
import { HOOK_PORT, MAIL_PORT, Receivers } from './receivers.ts';

/** For `services` of a spec. `operator`: the address of the test in the lab. */
export function monitoringFor(operator: string): string {
  return `  monitoring:
    mail: { to: [ops@proof.example], server: "${operator}:${MAIL_PORT}", tls: false }
    webhook: http://${operator}:${HOOK_PORT}/alerts
    heartbeat: http://${operator}:${HOOK_PORT}/alive
`;
}

export class Watched {
  readonly receivers: Receivers;
  readonly #cluster: Deployment;

  constructor(cluster: Deployment, operator: string) {
    this.#cluster = cluster;
    this.receivers = new Receivers(cluster, operator);
  }

  /** Makes all of them, waits until each alert was told by mail, and ends them. Says how long each took, and what else came. */
  async fire(round: readonly AlertFault[]): Promise<void> {
    const began = Date.now();
    const since = new Map<string, number>();
    try {
      for (const { begins, alerts } of round) {
        await this.#act(begins);
        for (const name of alerts) since.set(name, Date.now());
      }
      for (const [name, made] of since)
        say(`${name}: ${(((await this.#told(name, began)) - made) / 1000).toFixed(0)} s`);
    } finally {
      for (const { ends } of round.toReversed()) await this.#act(ends);
    }
    const others = this.#firing(began).filter(({ labels }) => !since.has(labels['alertname'] ?? ''));
    if (others.length > 0)
      say(`also: ${[...new Set(others.map(({ annotations }) => annotations['summary']))].join('; ')}`);
  }

  /** Until the last message about each kind of alert says that none is raised. */
  async silence(minutes: number): Promise<void> {
    await until('all is over', minutes * 60, async () => this.#raised().length === 0).catch((cause: unknown) => {
      throw new Error(`nobody was told that these are over: ${this.#raised().join('; ')}`, { cause });
    });
  }

  #firing(since: number) {
    const heard = this.receivers.heard();
    return heard.filter(
      ({ at, status, labels }) => at > since && status === 'firing' && labels['alertname'] !== HEARTBEAT,
    );
  }

  /** A message has all alerts of its name that are raised. */
  #raised(): readonly string[] {
    const heard = this.receivers.heard().filter(({ labels }) => labels['alertname'] !== HEARTBEAT);
    const last = new Map(heard.map(({ labels, at }) => [labels['alertname'], at]));
    return heard
      .filter(({ labels, at, status }) => status === 'firing' && at === last.get(labels['alertname']))
      .map(({ labels }) => JSON.stringify(labels));
  }

  /** When its mail came. */
  async #told(name: string, since: number): Promise<number> {
    const summaries = (): readonly string[] =>
      this.#firing(since).flatMap(({ labels, annotations }) =>
        labels['alertname'] === name ? (annotations['summary'] ?? []) : [],
      );
    const mail = () =>
      this.receivers.mails().find(({ at, text }) => at > since && summaries().some((line) => text.includes(line)));
    await until(`${name} is raised`, 300, async () => summaries().length > 0);
    await until(`a mail says: ${summaries()[0]}`, 60, async () => mail() !== undefined);
    return mail()?.at ?? 0;
  }

  async #act(acts: readonly Act[]): Promise<void> {
    for (const each of acts) {
      if ('lab' in each) await this.#cluster.change(...each.lab);
      else await Promise.all(each.on.map(async (host) => this.#cluster.on(host, each.run)));
    }
  }
}
