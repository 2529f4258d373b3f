// Copies of a MariaDB of whichever kind: laid out beside the data in use, put in their place, compared.
//
// Nothing in use is touched before the exchange, and that may be cut at any moment and done again. What was there before stays
// beside it on the same disk. The directory of the data is DATA, of the copy DATA.restore.
// Manual: https://mariadb.com/kb/en/mariadb-backup-options/
import type { RestoreTarget } from '../../model/backup.ts';
import type { Script } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { PRUNE_KEPT, TIME } from '../../resources/kept-scripts.ts';

/** In the restored data: says for which restore they were put there. */
const MARK = 'hastack-restored';

/** A directory of its own for the program, `$work`, removed at its end. */
export const WORK_DIRECTORY = `work=$(mktemp -d /var/lib/mysql-backup.XXXXXX) || exit 1
trap 'rm -rf "$work"' EXIT
trap 'exit 143' TERM HUP INT
mkdir "$work/tmp"`;

/** Writes the copy to standard output; `$status` says whether it is whole. mariadb-backup ends by itself when its reader goes. */
export function copyStream(option: string): string {
  return `# sh has no pipefail: the status goes through a file.
{ nice -n 10 mariadb-backup --backup --stream=mbstream ${option} --target-dir="$work/tmp" 2>"$work/log"; echo $? >"$work/status"; } | nice -n 10 gzip -1
status=$(cat "$work/status" 2>/dev/null || echo 1)`;
}

export const COPY_OR_FAIL = `[ "$status" = 0 ] || { tail -n 5 "$work/log" >&2; exit 1; }`;

/** Unpacks standard input to a directory and makes it consistent. `$1` directory; what gzip says counts as well. */
export const UNPACK = `unpack() {
  rm -rf "$1" "$1.torn"
  mkdir -m 0700 "$1"
  { gzip -dc || : >"$1.torn"; } | mbstream -x -C "$1" || : >"$1.torn"
  [ ! -e "$1.torn" ] || { rm -rf "$1" "$1.torn"; echo 'the backup arrived torn' >&2; exit 1; }
  mariadb-backup --prepare --target-dir="$1" >"$1.log" 2>&1 || { tail -n 5 "$1.log" >&2; exit 1; }
  rm -f "$1.log" "$1/grastate.dat" "$1/gvwstate.dat" "$1/galera.cache"
  chown -R mysql:mysql "$1"
}`;

/** Room for a copy and a tenth, so that nothing that is in use runs out of it. */
export function roomCheck(bytes: number, directory: string): string {
  return `free=$(df --output=avail -B1 ${directory} | tail -n 1)
[ "$free" -gt ${Math.ceil(bytes * 1.1)} ] || { echo "no room in ${directory}: ${Math.ceil((bytes * 1.1) / 1e6)} MB are needed, $((free / 1000000)) MB are free" >&2; exit 1; }`;
}

export function stagedCopy(data: string, { key }: RestoreTarget): Script {
  return { text: sh`grep -qsxF -e ${key} ${`${data}.restore.ready`} ${`${data}/${MARK}`}` };
}

export function unstageCopy(data: string): Script {
  return { text: sh`rm -rf ${`${data}.restore.ready`} ${`${data}.restore`}`, timeout: 600 };
}

/** A program: takes the stream of a backup from standard input. */
export function stageCopy(data: string, { key, contentBytes }: RestoreTarget): string {
  const stage = `${data}.restore`;
  const parent = data.slice(0, data.lastIndexOf('/'));
  return `set -eu
[ ! -d ${data} ] || [ "$(stat -c %d ${data})" = "$(stat -c %d ${parent})" ] || { echo '${data} is a file system of its own: it cannot be exchanged' >&2; exit 1; }
rm -rf ${stage} ${stage}.ready
${roomCheck(contentBytes, parent)}
${UNPACK}
unpack ${stage}
printf '%s\\n' ${sh`${key}`} >${stage}/${MARK}
chown mysql:mysql ${stage}/${MARK}
sync -f ${stage}
printf '%s\\n' ${sh`${key}`} >${stage}.ready
`;
}

/** Nothing may have the data open. The two renames may be cut apart: without a data directory only the second is left to do. */
export function exchangeCopy(data: string, key: string): string {
  const stage = `${data}.restore`;
  return `set -eu
key=${sh`${key}`}
if [ "$(cat ${data}/${MARK} 2>/dev/null)" = "$key" ]; then rm -f ${stage}.ready; exit 0; fi
[ "$(cat ${stage}.ready 2>/dev/null)" = "$key" ] || { echo 'nothing is staged for this restore' >&2; exit 1; }
if [ -d ${data} ]; then mv -T ${data} "${data}.before-restore-${TIME}"; fi
chmod 0755 ${stage}
mv -T ${stage} ${data}
sync -f ${data}
rm -f ${stage}.ready
${PRUNE_KEPT}
prune_kept ${data}.before-restore-
`;
}

export function forgetRestore(data: string): Script {
  return { text: sh`rm -f ${`${data}/${MARK}`}` };
}

/** Larger tables are checked by name and by CHECK TABLE only: to read them all would take longer than the backup. */
const CHECKSUM_BYTES = 1024 ** 3;

/** Lines `database.table<TAB>checksum` of every base table of the services; `large` for those that are not read. */
export function checksumScript(client: string): string {
  return `set -e
client() { ${client} --batch --skip-column-names "$@"; }
where="TABLE_TYPE = 'BASE TABLE' AND TABLE_SCHEMA NOT IN ('mysql', 'information_schema', 'performance_schema', 'sys')"
name="CONCAT(TABLE_SCHEMA, '.', TABLE_NAME)"
client -e "SELECT $name, 'large' FROM information_schema.TABLES WHERE $where AND DATA_LENGTH > ${CHECKSUM_BYTES}"
client -e "SELECT CONCAT('CHECKSUM TABLE \\\`', TABLE_SCHEMA, '\\\`.\\\`', TABLE_NAME, '\\\`;') FROM information_schema.TABLES WHERE $where AND COALESCE(DATA_LENGTH, 0) <= ${CHECKSUM_BYTES} ORDER BY 1" | client
`;
}
