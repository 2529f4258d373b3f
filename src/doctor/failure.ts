// Whether a line tells of a failure. Most programs write a level; in syslog many do not, there the words tell.
import { SHARED } from '#knowledge/shared';

import { LEVELS } from './line.ts';
import type { LogLine } from './line.ts';

const ERROR = LEVELS.indexOf('error');

/** What runs a cloud: of other programs on a host only lines with a level count. */
export const CLOUD = new RegExp(`^(?:${SHARED['host.cloud-programs']})`, 'i');
const WORDS =
  /\b(?:failed|failure|cannot|can't|could not|couldn't|unable to|denied|refused|fatal|aborting|error)\b(?!s?[ =:]*0\b)/i;
/** Open vSwitch keeps errors for what it cannot go on after: vlog(7). */
const WARNS_OF_FAILURES = /^ov[sn]/;
/** Requests in the log of a proxy: their addresses hold any word. */
const REQUEST = /^\S+:\d+ \[|"(?:GET|POST|PUT|HEAD|DELETE|PATCH|OPTIONS) /;

export function tellsFailure({ level, program, message }: LogLine): boolean {
  const asWritten = level === undefined || (level === 'warning' && WARNS_OF_FAILURES.test(program ?? ''));
  if (!asWritten) return LEVELS.indexOf(level) >= ERROR;
  if (program !== undefined && !CLOUD.test(program)) return false;
  return WORDS.test(message) && !REQUEST.test(message);
}

/** Parts of such words, and of the levels in all formats: an unknown line without any of them is never looked at. */
export const FAILURE_HINTS = [
  ['ailed', 'ailure', 'FAIL', 'annot ', "an't ", 'ould not ', "ouldn't ", 'nable to ', 'enied', 'efused', 'borting'],
  ['erro', 'Error', 'ERR', 'err:', '.err ', 'fatal', 'Fatal', 'FATAL', 'panic', 'PANIC', 'CRASH', '=SUPERVISOR'],
  ['crit', 'CRIT', 'emer', 'EMER', 'alert', 'ALERT'],
  // The last line of a traceback.
  ['Exception', 'Timeout: ', 'Unauthorized', 'Forbidden', 'NotFound', 'Conflict', 'Invalid'],
  // Ceph, etcd, klog, RFC 5424, the journal.
  [' -1 ', ' E | ', ' C | ', '.go:', '>1 20'],
  [0, 1, 2, 3].flatMap((priority) => [`"PRIORITY":"${priority}"`, `"PRIORITY" : "${priority}"`]),
].flat();
