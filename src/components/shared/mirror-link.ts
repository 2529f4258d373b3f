// Who of a pair still reaches the others. Pacemaker has both servers ping the quorum device, or a third member, over the network of
// the services: it is on it, and neither of the two. Services whose data are mirrored go to the server that reaches it.
//
// A ping and not the state of the interface (ocf:heartbeat:ethmonitor): that stays up behind a switch that forwards nothing. What
// both lose within the dampening is written at once, as when the quorum device restarts: then both are alike, and nothing moves.
// Who reaches it is preferred; nobody is ever forbidden to serve. Where DRBD loses the other server by the same cut, its data
// decide, and not this preference: drbd/fence-peer.ts.
// Manuals: ocf_pacemaker_ping(7); Pacemaker Explained, "Moving Resources Due to Connectivity Changes"
import { markup } from '../../formats/xml-write.ts';
import type { ClusterContext } from '../../model/component.ts';
import { thirdParty } from '../../model/mirror.ts';
import { pairs } from '../../resources/pacemaker.ts';
import { attributes, operations } from './mirror-markup.ts';
import type { Told } from './mirror-markup.ts';
import { MIRROR, MIRROR_CLONE } from './mirror-place.ts';

/** The attribute of each member: 1 when it was answered, else 0. */
export const LINK = 'mirror-link';
const CLONE = `${LINK}-clone`;

/** Seconds between two looks, and what one takes that is not answered: two pings, a second apart, and a second's patience. */
const LOOK_EVERY = 5;
const LOOK_TAKES = 3;
/** After a cut both members have looked again. */
export const BOTH_HAVE_LOOKED = LOOK_EVERY + LOOK_TAKES;

/** More than all that keeps services where they are: 1000 for each, and the 10000 by which DRBD's agent wants to stay primary. */
const PREFERENCE = '100000';

/**
 * DRBD's agent scores an UpToDate disk at least 1000, and vetoes promotion by deleting its score. Pacemaker counts that as only -1,
 * which the preference would override. Manual: ocf_linbit_drbd(7), adjust_master_score.
 */
export const UP_TO_DATE = {
  id: `${LINK}-up-to-date`,
  attribute: `master-${MIRROR}`,
  operation: 'gte',
  value: '1000',
  type: 'number',
};

/** Without a third one nobody can tell whose link is cut. */
export function linkMarkup(ctx: ClusterContext): Told {
  const witness = thirdParty(ctx.cluster);
  if (witness === undefined) return { resources: [], constraints: [] };
  const options = {
    name: LINK,
    host_list: ctx.addressOf(witness, 'internal'),
    attempts: '2',
    timeout: '1',
    use_fping: '0',
    dampen: `${BOTH_HAVE_LOOKED + 2}s`,
  };
  const ping = markup('primitive', { id: LINK, class: 'ocf', provider: 'pacemaker', type: 'ping' }, [
    attributes(LINK, options),
    operations(LINK, [
      { name: 'start', interval: '0s', timeout: '60s' },
      { name: 'stop', interval: '0s', timeout: '20s' },
      { name: 'monitor', interval: `${LOOK_EVERY}s`, timeout: '60s' },
    ]),
  ]);
  const answered = { id: `${LINK}-answered`, attribute: LINK, operation: 'gt', value: '0', type: 'number' };
  return {
    resources: [
      markup('clone', { id: CLONE }, [
        markup('meta_attributes', { id: `${CLONE}-meta` }, pairs(`${CLONE}-meta`, { interleave: 'true' })),
        ping,
      ]),
    ],
    constraints: [
      markup('rsc_location', { id: 'primary-with-link', rsc: MIRROR_CLONE }, [
        markup('rule', { id: `${LINK}-rule`, role: 'Promoted', score: PREFERENCE }, [
          markup('expression', answered),
          markup('expression', UP_TO_DATE),
        ]),
      ]),
    ],
  };
}
