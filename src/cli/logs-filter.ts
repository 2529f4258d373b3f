// The flags of `hastack logs`, checked before any host is asked.
import type { LogQuery } from '../model/central-logs.ts';
import { HastackError } from '../model/error.ts';

export interface LogsFlags {
  readonly host?: string;
  readonly service?: string;
  readonly since?: string;
  readonly until?: string;
  readonly request?: string;
  readonly lines?: string;
}

const LINES = { usual: 200, most: 10_000 } as const;
const UNIT_SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };
const MOMENT = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:\d\d)?)?$/;
const REQUEST = /^req-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/;

/** `now`: milliseconds since 1970. */
export function filterOf(flags: LogsFlags, now: number): Omit<LogQuery, 'hosts'> {
  const { service, request } = flags;
  if (service !== undefined && !/^[\w(][\w@.:()-]{0,199}$/.test(service))
    throw mistake(`--service \`${service}\` is not a name`, 'Write one name, such as nova, nova-compute or kernel.');
  if (request !== undefined && !REQUEST.test(request))
    throw mistake(`--request \`${request}\` is not a request id`, 'Write all of it: req- and a UUID.');
  const lines = flags.lines ?? String(LINES.usual);
  if (!/^[1-9]\d*$/.test(lines) || Number(lines) > LINES.most)
    throw mistake(`--lines \`${lines}\` is not a number from 1 to ${LINES.most}`, 'For older entries use --until.');
  const since = flags.since === undefined ? undefined : momentOf('since', flags.since, now);
  const until = flags.until === undefined ? undefined : momentOf('until', flags.until, now);
  if (since !== undefined && until !== undefined && since >= until)
    throw mistake(`--since ${flags.since} is not before --until ${flags.until}`, 'Give an earlier --since.');
  return {
    lines: Number(lines),
    ...(service === undefined ? {} : { service }),
    ...(request === undefined ? {} : { request }),
    ...(since === undefined ? {} : { since }),
    ...(until === undefined ? {} : { until }),
  };
}

function momentOf(flag: string, text: string, now: number): number {
  const [, count, unit = ''] = /^(\d+)([smhd])$/.exec(text) ?? [];
  if (count !== undefined) return Math.max(0, now - Number(count) * (UNIT_SECONDS[unit] ?? 1) * 1000);
  const [, day = '', time = '00:00', zone = ''] = MOMENT.exec(text) ?? [];
  // Without a zone this is local time.
  const moment = Date.parse(`${day}T${time}${zone}`);
  // Date.parse takes 30 February for a day in March.
  if (day !== '' && moment >= 0 && new Date(day).toISOString().startsWith(day)) return moment;
  throw mistake(`--${flag} \`${text}\` is not a time`, 'Write an age such as 15m or 2h, or "2027-03-01 14:05".');
}

function mistake(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}
