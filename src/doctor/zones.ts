// Logs without a zone beside logs that name one: taken for different zones, their events are hours apart. Pure.
//
// That is only reported, since a container may keep UTC on a host that does not. A log is shifted only when its own
// lines prove the offset.
import type { FindingReport } from '../model/finding.ts';
import type { TimeContext } from './line.ts';
import { LineParser } from './readers/readers.ts';
import { isoInstant, yearlessInstant, zoneMinutes } from './times.ts';

/** What the first time of a log says of its zone: an offset that is not UTC, or that this one was assumed. */
export type Zone = { readonly written: string } | { readonly assumed: number } | undefined;

export function zoneOf(text: string, times: TimeContext): Zone {
  const timeIn = (minutes: number) => new LineParser({ ...times, zoneMinutes: minutes }).read(text)?.time;
  if (timeIn(0) !== timeIn(60)) return { assumed: times.zoneMinutes };
  const [, hours, minutes] = /^.{0,40}\d\d:\d\d:\d\d(?:[.,]\d+)? ?([+-]\d\d):?(\d\d)/.exec(text) ?? [];
  const written = `${hours}:${minutes}`;
  return (zoneMinutes(written) ?? 0) === 0 ? undefined : { written };
}

const TWO_CLOCKS =
  /^(\w{3}) {1,2}(\d{1,2}) (\d\d:\d\d:\d\d) \S+ \S+: (\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:[.,]\d+)?(Z|[+-]\d\d:?\d\d)?/gm;
const QUARTER_HOUR_MS = 900_000;
/** Between a service writing a line and syslog stamping it. */
const RELAY_MS = 5000;

/** Minutes by which syslog's local time is ahead of the services' own timestamps in the same lines; 0 unless all agree. */
export function syslogOffset(block: string): number {
  const offsets = new Set<number>();
  for (const [, month = '', day = '', clock = '', date = '', own = '', zone] of block.matchAll(TWO_CLOCKS)) {
    const inner = isoInstant(date, own, { zone, times: { zoneMinutes: 0, newest: 0 } });
    if (inner === undefined) continue;
    const apart = (yearlessInstant(month, day, { clock, times: { zoneMinutes: 0, newest: inner } }) ?? inner) - inner;
    const quarters = Math.round(apart / QUARTER_HOUR_MS);
    if (quarters === 0) return 0;
    if (Math.abs(apart - quarters * QUARTER_HOUR_MS) <= RELAY_MS) offsets.add(quarters * 15);
  }
  const [minutes = 0] = offsets;
  return offsets.size === 1 && Math.abs(minutes) <= 14 * 60 ? minutes : 0;
}

export function shiftedZone({
  path,
  shifted = 0,
}: {
  readonly path: string;
  readonly shifted?: number;
}): FindingReport['undecided'] {
  if (shifted === 0) return [];
  const offset = `${shifted < 0 ? '-' : '+'}${new Date(Math.abs(shifted) * 60_000).toISOString().slice(11, 16)}`;
  const missing = `the zone of ${path}: it was read as ${offset}, to match the services' own timestamps in its lines`;
  return [{ rule: 'doctor.zone', missing }];
}

export function doubtedZones(
  logs: readonly { readonly path: string; readonly zone: Zone }[],
): FindingReport['undecided'] {
  const named = logs.flatMap(({ path, zone }) => (zone !== undefined && 'written' in zone ? { path, ...zone } : []));
  const offsets = new Set(named.map(({ written }) => zoneMinutes(written)));
  const other = logs.find(({ zone }) => zone !== undefined && 'assumed' in zone && !offsets.has(zone.assumed));
  const [first] = named;
  if (first === undefined || other === undefined) return [];
  const missing = `the zone of ${other.path}, which names none; if it is that of ${first.path}: --zone=${first.written}`;
  return [{ rule: 'doctor.zone', missing }];
}
