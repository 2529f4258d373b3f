// Both servers of a pair lose their power and come back five minutes apart. The one that comes first has the older data, and must
// not serve them; with `:newer-first` it has all that was written, and serves alone. Nobody runs `recover`.
import { hasMirror } from '../../components/shared/mirror.ts';
import type { Drill } from '../drill.ts';
import { servedAlone } from '../faults/kernel-log.ts';
import { staggeredReturn } from '../faults/staggered-return.ts';
import type { Return } from '../faults/staggered-return.ts';

const GAP_SECONDS = 300;
const NEWER_FIRST = 'newer-first';

function bothOff(name: string, first: Return['first']): Drill {
  return {
    name,
    title: 'Power cut of both servers with mirrored disks, back five minutes apart',
    description:
      'Cuts the power of the server that stands by, then of both, and switches them on five minutes apart: all must serve again by itself, with every row.',
    fault: 'power-cut',
    total: true,
    services: ['drbd', 'mariadb'],
    shape: hasMirror,
    variant: {
      help: NEWER_FIRST,
      of: (text) => (text === NEWER_FIRST ? bothOff(`${name}:${text}`, 'newer') : undefined),
    },
    probes: ['http-get', 'token-issue', 'mariadb-set'],
    target: ({ writer }) => writer,
    wants: 'two servers with mirrored disks',
    makeFault: ({ actions, hosts, clock, placement }, newer) => {
      const older = placement.members('drbd').find((host) => host !== newer) ?? newer;
      return staggeredReturn({ actions, hosts, clock }, { newer, older, first, gapSeconds: GAP_SECONDS });
    },
    // Of the time without service five minutes are the pause.
    limits: () => ({
      'http-get': { median: 900, worst: 900 },
      'token-issue': { median: 900, worst: 900 },
      'mariadb-set': { median: 900, worst: 900 },
    }),
    afterwards: async (context, newer) => {
      const older = context.placement.members('drbd').find((host) => host !== newer) ?? newer;
      if (first === 'older') return (await servedAlone(context, older)) ? `${older} served its older data` : undefined;
      return (await servedAlone(context, newer)) ? undefined : `${newer} had all data, and waited for ${older}`;
    },
    untilRepaired: true,
    holdSeconds: 3,
    holdAtMostSeconds: 3,
    healWithinSeconds: 300,
  };
}

export default bothOff('mirror-both-off', 'older');
