// The location constraint that reserves promotion for the server with the newest data. The fence handler creates it, and
// drbd-utils' crm-unfence-peer.sh removes it after a resync, so its ids are those of crm-fence-peer.sh.
import { markup, writeXml } from '../../formats/xml-write.ts';
import type { Markup } from '../../formats/xml-write.ts';
import { sh } from '../../remote/shell.ts';
import { MIRROR, MIRROR_CLONE } from '../shared/mirror-place.ts';

const PREFIX = `drbd-fence-by-handler-${MIRROR}`;
export const FENCE_CONSTRAINT = `${PREFIX}-${MIRROR_CLONE}`;
const EXPRESSION = `${PREFIX}-expr-${MIRROR_CLONE}`;

/** A sed program over the CIB's constraints that prints `newest HOST`. */
export const PRINT_NEWEST = `/id="${EXPRESSION}"/s/.* value="\\([^"]*\\)".*/newest \\1/p`;

export function fenceConstraint(newest: string): string {
  const rule = { id: `${PREFIX}-rule-${MIRROR_CLONE}`, role: 'Promoted', score: '-INFINITY' };
  return writeXml(
    markup('rsc_location', { id: FENCE_CONSTRAINT, rsc: MIRROR_CLONE }, [markup('rule', rule, [allBut(newest)])]),
  );
}

/** Deleting the constraint instead would let the abandoned server be promoted if it returns. */
export function reassignConstraint(newest: string): string {
  return sh`timeout 30 cibadmin --modify --scope constraints --xml-text ${writeXml(allBut(newest)).trim()}`;
}

function allBut(host: string): Markup {
  return markup('expression', { id: EXPRESSION, attribute: '#uname', operation: 'ne', value: host });
}
