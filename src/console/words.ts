// From what is known of the cluster to the sentences that say it. Pure; every text comes from texts/.
import { EVACUATION_OUTCOMES } from '../model/evacuation.ts';
import type { Evacuation, OutcomeGroup } from './contract/evacuation.ts';
import { isWhole } from './contract/now.ts';
import type { Effect, HostNow, Now } from './contract/now.ts';
import type { Texts } from './texts/en.ts';

export interface Said {
  readonly title: string;
  readonly lines: readonly string[];
}

/** The answer to "is it safe?", and what stands below it. */
export function verdictWords(now: Now, texts: Texts, evacuation?: Evacuation): Said {
  const { verdict: say } = texts;
  const away = now.hosts.filter(({ state }) => state === 'away');
  const answering = say.answering(now.hosts.length - away.length, now.hosts.length);
  const namesOf = (wanted: boolean): string =>
    few(
      away.filter(({ outOfUse }) => (outOfUse !== null) === wanted).map(({ name }) => name),
      texts,
    );
  const [lost, left] = [namesOf(false), namesOf(true)];
  const gone = [...(lost === '' ? [] : [say.away(lost)]), ...(left === '' ? [] : [say.outOfUse(left)])];
  switch (now.verdict) {
    case 'silent':
      return { title: say.silent, lines: [say.silentMeans, say.helps] };
    case 'asking':
      return { title: say.asking, lines: [answering] };
    case 'no-address': {
      const vip = now.vips.find(({ holders }) => holders.length !== 1);
      const { name = '', address = '', holders = [] } = vip ?? {};
      const line = holders.length === 0 ? say.noHolder(address) : say.twoHolders(address, texts.list(holders));
      return { title: say['no-address'](name), lines: [line, ...gone, say.helps] };
    }
    case 'lost':
    case 'part-lost':
      return { title: say[now.verdict], lines: [...lostLines(now.lost, texts), ...gone, say.helps] };
    case 'exposed': {
      const risky = now.hosts.filter(({ ifLost }) => ifLost.some(isWhole));
      const names = risky.map(({ name }) => name);
      const all = risky.flatMap(({ ifLost }) => ifLost.filter(isWhole));
      return {
        title: names.length > 3 ? say.exposedMany(names.length) : say.exposed(texts.list(names)),
        lines: [say.ifOne(capabilityList(all, texts)), ...gone],
      };
    }
    case 'safe':
      return {
        title: instancesAtRisk(evacuation) > 0 ? say.servicesSafe : say.safe,
        lines: [
          ...failoverLines(now, texts, evacuation),
          answering,
          ...(now.alerts?.state === 'known' && now.alerts.firing.length === 0 ? [texts.alerts.none] : []),
        ],
      };
  }
}

function lostLines(lost: readonly Effect[], texts: Texts): readonly string[] {
  const whole = lost.filter(isWhole);
  const part = lost.filter((effect) => !isWhole(effect));
  return [
    ...(whole.length === 0 ? [] : [texts.verdict.stopped(capabilityList(whole, texts))]),
    ...(part.length === 0 ? [] : [texts.verdict.stoppedPart(capabilityList(part, texts))]),
  ];
}

function capabilityList(effects: readonly Effect[], texts: Texts): string {
  const names = new Set(effects.map(({ capability }) => texts.capabilities[capability]));
  return texts.list([...names]);
}

/** `ctl1, ctl2 and 7 servers` */
function few(names: readonly string[], texts: Texts): string {
  if (names.length <= 5) return texts.list(names);
  return texts.list([...names.slice(0, 4), texts.countServers(names.length - 4)]);
}

export type Weight = 'stops' | 'part' | 'waits' | 'nothing';

function failoverLines(now: Now, texts: Texts, evacuation: Evacuation | undefined): readonly string[] {
  const { verdict: say } = texts;
  const waits = now.hosts.flatMap(({ ifLost }) => ifLost.filter(({ effect }) => effect === 'waits'));
  const { longest, restart } = interruptions(waits);
  const stops = now.hosts.some(({ ifLost }) => ifLost.some(({ effect }) => effect === 'lost'));
  const groups = outcomesOn(evacuation?.hosts ?? []);
  const rebooting = groups.find(({ outcome }) => outcome === 'reboots')?.count ?? 0;
  const atRisk = instancesAtRisk(evacuation);
  return [
    ...(longest === 0 && restart === 0 && !stops ? [say.nothing] : []),
    ...(longest === 0 ? [] : [say.longest(texts.duration(longest))]),
    ...(atRisk > 0 ? [say.instancesAtRisk(atRisk)] : []),
    ...(rebooting > 0 ? [say.instancesReboot(rebooting)] : []),
    ...(restart > 0 && groups.length === 0 ? [say.instancesRestart(texts.duration(restart))] : []),
    ...(stops && groups.length === 0 ? [say.instancesStop] : []),
  ];
}

/** Running instances that would stay down or lose data with their host, unless their owner chose that. */
export function instancesAtRisk(evacuation: Evacuation | undefined): number {
  return outcomesOn(evacuation?.hosts ?? [])
    .filter(({ outcome }) => outcome !== 'reboots' && outcome !== 'opted-out')
    .reduce((sum, { count }) => sum + count, 0);
}

/** Summed over these hosts, instances that stay down first. */
export function outcomesOn(hosts: Evacuation['hosts']): readonly OutcomeGroup[] {
  return EVACUATION_OUTCOMES.flatMap((outcome) => {
    const same = hosts.flatMap(({ groups }) => groups.filter((group) => group.outcome === outcome));
    const count = same.reduce((sum, group) => sum + group.count, 0);
    return count === 0 ? [] : [{ outcome, count, names: same.flatMap(({ names }) => names) }];
  });
}

/** Seconds. An evacuated instance crashes and reboots, which must not be presented as a delayed request. */
function interruptions(effects: readonly Effect[]): { readonly longest: number; readonly restart: number } {
  const most = (ofInstances: boolean): number =>
    Math.max(
      0,
      ...effects
        .filter(({ capability }) => (capability === 'instance-survival') === ofInstances)
        .map(({ seconds }) => seconds),
    );
  return { longest: most(false), restart: most(true) };
}

/** What the loss of one thing costs, in a line. */
export function costWords(ifLost: readonly Effect[], texts: Texts): { readonly weight: Weight; readonly text: string } {
  const { hosts: say } = texts;
  const whole = ifLost.filter(isWhole);
  if (whole.length > 0) return { weight: 'stops', text: `${say.stops}: ${capabilityList(whole, texts)}` };
  const part = ifLost.filter(({ effect }) => effect === 'lost');
  const { longest, restart } = interruptions(ifLost.filter(({ effect }) => effect === 'waits'));
  if (part.length > 0) {
    const onlyInstances = part.every(({ capability }) => capability === 'instance-survival');
    const lost = onlyInstances ? say.stopsPart : `${say.someLose}: ${capabilityList(part, texts)}`;
    return { weight: 'part', text: restart > 0 ? `${lost}. ${say.restarts(texts.duration(restart))}` : lost };
  }
  if (restart > 0) {
    const waits = longest === 0 ? [] : [say.waits(texts.duration(longest))];
    return { weight: 'part', text: [say.restarts(texts.duration(restart)), ...waits].join('. ') };
  }
  return longest === 0
    ? { weight: 'nothing', text: say.nothing }
    : { weight: 'waits', text: say.waits(texts.duration(longest)) };
}

export interface HostGroup {
  readonly first: HostNow;
  readonly names: readonly string[];
}

/** More servers than this are not looked at one by one. */
const FEW_HOSTS = 12;

/** What needs attention first. In large clusters those that are alike in everything are one. */
export function hostGroups(hosts: readonly HostNow[]): readonly HostGroup[] {
  const groups = new Map<string, { readonly first: HostNow; readonly names: string[] }>();
  for (const host of hosts) {
    const { name, since: _, rack: _rack, ...rest } = host;
    const key = hosts.length <= FEW_HOSTS ? name : JSON.stringify(rest);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { first: host, names: [name] });
    else group.names.push(name);
  }
  return [...groups.values()].toSorted((a, b) => urgency(b.first) - urgency(a.first));
}

function urgency({ state, ifLost }: HostNow): number {
  if (state === 'away') return 4;
  if (ifLost.some(isWhole)) return 3;
  return state === 'ill' ? 2 : state === 'asking' ? 1 : 0;
}
