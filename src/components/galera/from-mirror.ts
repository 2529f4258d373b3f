// How Galera begins with the databases of a pair that has got a third server.
//
// Pacemaker stops the one MariaDB, its files are copied to the server's own disk, and Galera starts from them; the others take a
// full copy while users are served. One rename on the mirror decides: before it the mirror counts and the copy is made anew, after
// it the copy counts, and the new name says who has it. So it may be cut at any moment. The mirror keeps what it had.
// Manual: https://mariadb.com/kb/en/getting-started-with-mariadb-galera-cluster/
import program from '#programs/galera/from-mirror.sh';
import { fill } from '../../lib/fill.ts';
import type { Inheritance, MemberState, MemberStep } from '../../model/member-group.ts';
import { seconds } from '../../model/seconds.ts';
import { sh } from '../../remote/shell.ts';
import { mirrorDropIn } from '../shared/mirror.ts';
import { resourceId } from '../shared/mirror-cib.ts';
import { keepStopped, MIRROR_IS_HERE } from '../shared/mirror-halt.ts';
import { DATABASES_LEFT, DATABASES_ON_MIRROR } from '../shared/mirror-place.ts';

const UNIT = 'mariadb';
const DATA = '/var/lib/mysql';
/** In the copy: `begun`, then `whole`. */
const COPIED = `${DATA}/.hastack-from-mirror`;
const STOP_SECONDS = 300;
const COPY_SECONDS = 3600;

/** Lines: `mirror has them`, `mirror gave them to srv1`, `was of a pair`, `has a copy`. */
export const TELL_PAIR = `
[ ! -d ${DATABASES_ON_MIRROR} ] || echo 'mirror has them'
for path in ${DATABASES_LEFT}*; do [ ! -d "$path" ] || echo "mirror gave them to \${path#${DATABASES_LEFT}}"; done
[ ! -e ${mirrorDropIn(UNIT)} ] || echo 'was of a pair'
[ ! -e ${COPIED} ] || echo 'has a copy'
`;

interface Asked {
  readonly host: string;
  /** The spec still has the mirror. */
  readonly inherits: boolean;
}

export function parsePair(
  lines: readonly string[],
  { host, inherits }: Asked,
): Pick<MemberState, 'heir' | 'objection'> {
  const given = lines
    .find((line) => line.startsWith('mirror gave them to '))
    ?.split(' ')
    .at(-1);
  const heir = lines.includes('mirror has them') ? host : given;
  if (heir !== undefined && inherits) return { heir };
  if (heir === undefined && !lines.includes('was of a pair') && !hasCopy(lines)) return {};
  const reason = `the databases of ${host} are on the mirrored disks of a pair: an empty Galera would take their place`;
  const hint = inherits
    ? 'Nothing was changed. No server has the mirror mounted now: see `hastack status`, then run the same command again.'
    : 'Nothing was changed. Keep `preset: two-node-drbd`, and write services: { galera: true }: apply then moves them.';
  return { objection: { reason, hint } };
}

/** The databases on its own disk are no trace of an earlier Galera. */
export function hasCopy(lines: readonly string[]): boolean {
  return lines.includes('has a copy');
}

interface Move {
  readonly heir: string;
  /** The server that has the mirror mounted. */
  readonly namedBy: string;
  readonly pair: readonly string[];
}

export function fromMirror({ heir, namedBy, pair }: Move, form: MemberStep): Inheritance {
  return {
    what: `the databases leave the mirror: Galera begins with them on ${heir}, and the others join it`,
    // MariaDB stops and starts, and a GiB or two are copied.
    outage: seconds(5, 15, 60),
    steps: [
      {
        host: namedBy,
        does: `stop MariaDB and copy the databases from the mirror to ${DATA}`,
        script: { text: copyScript(heir), timeout: STOP_SECONDS + COPY_SECONDS },
      },
      { host: heir, does: 'see that the copy is whole', script: { text: isWhole(heir) } },
      { host: heir, does: 'have Pacemaker start MariaDB on the mirror no more', script: { text: FORGET, timeout: 90 } },
      ...pair.map((host) => ({
        host,
        does: 'let MariaDB start without the mirror',
        script: { text: `rm -f ${mirrorDropIn(UNIT)}` },
      })),
      form,
    ],
  };
}

/** What was in the directory before is the package's empty database: with anything of users the engine does not come here. */
function copyScript(heir: string): string {
  const left = sh`${`${DATABASES_LEFT}${heir}`}`;
  return fill(program, {
    MIRROR_IS_HERE,
    MOVED_ASIDE: left,
    DATA,
    DATABASES_ON_MIRROR,
    KEEP_STOPPED: keepStopped([{ unit: UNIT, stopTimeout: STOP_SECONDS }]),
    COPIED,
  });
}

function isWhole(heir: string): string {
  const lost = `${DATA} has lost its copy of the databases; the mirror has them in ${DATABASES_LEFT}${heir}`;
  return `grep -qsx whole ${COPIED} || { ${sh`echo ${lost}`} >&2; exit 1; }`;
}

const ID = resourceId(UNIT);
const NAMING = `//constraints/*[@rsc='${ID}' or @first='${ID}' or @then='${ID}']`;

/** In one change: Pacemaker takes no configuration that names what is not there. */
const FORGET = `all=$(timeout 30 cibadmin --query --scope resources) || exit 1
case $all in *'<primitive'*' id="${ID}"'*) ;; *) exit 0 ;; esac
${sh`timeout 30 cibadmin --delete-all --force --xpath ${`${NAMING} | //obj_ref[@id='${ID}'] | //primitive[@id='${ID}']`}`}
`;
