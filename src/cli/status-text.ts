// The status of a cluster for people: what is wrong first; what is well as one line per component.
import type { StatusChange } from '../operations/status/status-changes.ts';
import type { Status } from '../operations/status/flow.ts';
import { formatDuration, listed } from '../lib/text.ts';
import { lifetimesText } from './lifetimes-text.ts';
import { localTime } from './local-time.ts';
import { pacemakerText } from './pacemaker-text.ts';

export function statusText(status: Status): string {
  const components = [...new Set(status.checks.map((check) => check.component))];
  const lines = components.map((component) => {
    const own = status.checks.filter((check) => check.component === component);
    const left = status.redundancy.find((each) => each.component === component);
    const spare = left === undefined ? '' : `, may lose ${left.mayLose} more`;
    return `${component.padEnd(14)} ${own.filter((check) => check.ok && !check.warning).length}/${own.length} checks ok${spare}`;
  });
  const away = new Set(status.unreachable.map(({ host }) => host));
  const out = new Set(status.outOfUse.map(({ host }) => host));
  const problems = status.checks.filter((check) => !check.ok && !away.has(check.host));
  return [
    ...status.unreachable
      .filter(({ host }) => !out.has(host))
      .map(({ host, reason }) => `unreachable: ${host}: ${withoutHost(reason, host)}`),
    ...status.outOfUse.map((absence) => absenceText(absence, away.has(absence.host))),
    ...problems.map(({ component, host, name, detail }) => `not ok: ${host}: ${component}: ${name}: ${detail}`),
    ...status.checks.flatMap(({ warning, component, host, detail }) =>
      warning ? [`warning: ${host}: ${component}: ${detail}`] : [],
    ),
    ...lines,
    ...status.vips
      .filter(({ holders }) => holders.length > 0 || status.asking.length === 0)
      .map(({ name, address, holders }) => `VIP ${name} ${address}: ${holderText(holders)}`),
    ...(status.pacemaker === undefined ? [] : pacemakerText(status.pacemaker)),
    ...lifetimesText(status.lifetimes),
    ...missingText(status),
    verdict(status),
    '',
  ].join('\n');
}

function absenceText({ host, since, by }: Status['outOfUse'][number], isAway: boolean): string {
  const state = isAway ? 'off' : 'still on';
  return `in maintenance: ${host}, ${state}, since ${localTime(since).slice(0, 16)} by ${by}; hastack maintenance --end ${host} returns it to service`;
}

/** Most reasons begin with the name of the host. */
function withoutHost(reason: string, host: string): string {
  return reason.startsWith(`${host}: `) ? reason.slice(host.length + 2) : reason;
}

export function verdict({ healthy, asking }: Status): string {
  if (asking.length > 0) return `still checking ${asking.join(', ')}`;
  return healthy ? 'healthy' : 'not healthy';
}

function missingText({ stateOn }: Status): readonly string[] {
  if (stateOn === undefined) return [];
  return [`the cluster's state is not on this machine; ${stateOn.host} has it: hastack state pull --identity FILE`];
}

function holderText(holders: readonly string[]): string {
  if (holders.length === 0) return 'on no host';
  return holders.length === 1 ? `on ${holders[0] ?? ''}` : `on ${holders.join(' and ')} at once`;
}

/** A line of what happened while a cluster was watched. */
export function changeText(change: StatusChange, cluster: string): string {
  switch (change.change) {
    case 'host-away':
      return change.by === undefined
        ? `${change.host} is unreachable: ${withoutHost(change.reason, change.host)}`
        : `${change.host} is down for maintenance, started by ${change.by}`;
    case 'host-back':
      return `${change.host} is back after ${formatDuration(Math.round(change.awaySeconds))}`;
    case 'well':
      return `${change.host}: ${listed(change.components)} ${change.components.length === 1 ? 'is' : 'are'} back`;
    case 'ill':
      return `${change.host}: unhealthy: ${listed(change.components)}`;
    case 'vip':
      return `VIP ${change.name}: ${holderText(change.holders)}`;
    case 'cluster':
      return `${cluster} is ${change.healthy ? 'healthy' : 'not healthy'}`;
  }
}
