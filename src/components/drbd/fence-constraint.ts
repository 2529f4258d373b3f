// The location constraint that reserves promotion for the server with the newest data. The fence handler creates and removes it.
// Its ids are those of drbd-utils' crm-fence-peer.sh, which 79f3b233 used.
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

/**
 * Creates or reassigns the constraint. An abandoned server returns as UpToDate and with its own CIB, which would replace this
 * one if its version were higher; admin_epoch is compared first. Manual: Pacemaker Explained, "CIB Properties"
 */
export function reservePromotion(newest: string): string {
  return [
    `epoch=$(timeout 20 cibadmin --query --no-children --xpath /cib | sed -n 's/.* admin_epoch="\\([0-9]*\\)".*/\\1/p')`,
    '[ -n "$epoch" ]',
    `timeout 20 cibadmin --modify --xml-text "<cib admin_epoch='$((epoch + 1))'/>"`,
    sh`timeout 20 cibadmin --modify --allow-create --scope constraints --xml-text ${fenceConstraint(newest).trim()}`,
  ].join(' && ');
}

function allBut(host: string): Markup {
  return markup('expression', { id: EXPRESSION, attribute: '#uname', operation: 'ne', value: host });
}
