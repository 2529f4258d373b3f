// The shell of the nftables kind. `/var/lib/hastack/nftables/<table>.recorded` holds the hash of the listing as it was
// when the table was loaded.
import { sh } from '../remote/shell.ts';
import type { NftTableDesired } from './nftables.ts';
import { END_MARK, parentScript, undoFileScript, withInput } from './script.ts';

const DIRECTORY = '/var/lib/hastack/nftables';

/** A text that replaces the table in one transaction, whether it is there or not. */
export function nftFile(desired: NftTableDesired): string {
  const table = `table ${desired.family} ${desired.name}`;
  return `${table} {}\ndelete ${table}\n${table} {\n${desired.ruleset.trimEnd()}\n}\n`;
}

function recordedPath(desired: NftTableDesired): string {
  return `${DIRECTORY}/${desired.family}-${desired.name}.recorded`;
}

function draftPath(desired: NftTableDesired): string {
  return `${desired.path}.hastack-new`;
}

/** Records: `<i> absent`, `<i> unusable <why>`, `<i> file <sha256>`, `<i> listing <sha256>`, `<i> recorded <sha256>`. */
export function readNftScript(items: readonly NftTableDesired[]): string {
  return `${LISTING}
t() {
  if ! command -v nft >/dev/null; then echo "$1 absent"; return; fi
  if ! e=$(nft list tables 2>&1 >/dev/null); then printf '%s unusable %s\\n' "$1" "$(printf '%s' "$e" | head -n 1)"; return; fi
  [ ! -f "$5" ] || echo "$1 file $(sha256sum <"$5" | cut -c1-64)"
  l=$(listing "$2" "$3") && echo "$1 listing $l"
  v=; [ ! -f "$4" ] || { IFS= read -r v <"$4"; printf '%s recorded %s\\n' "$1" "$v"; }
}
${items.map((item, index) => sh`t ${index} ${item.family} ${item.name} ${recordedPath(item)} ${item.path}`).join('\n')}
echo ${END_MARK}
`;
}

export function applyNftScript(desired: NftTableDesired): string {
  const { family, name, path } = desired;
  const draft = draftPath(desired);
  const recorded = recordedPath(desired);
  return `${LISTING}
(umask 077; mkdir -p ${DIRECTORY})
${parentScript(path)}
${withInput(sh`cat >${draft}`, nftFile(desired))}
${sh`nft --check --file ${draft} || { rm -f ${draft}; echo 'nft refuses the ruleset, the old one stays' >&2; exit 1; }`}
${sh`sync ${draft}; mv -f ${draft} ${path}`}
${sh`nft --file ${path}`}
${sh`listing ${family} ${name} >${`${recorded}.tmp`}; mv -f ${`${recorded}.tmp`} ${recorded}`}
`;
}

/** Table and file as they are; the recorded hash goes, so that the table counts as drift whatever it was. */
export function undoNftScript(desired: NftTableDesired): string {
  const { family, name, path } = desired;
  return `${sh`{ printf 'table %s %s {}\\ndelete table %s %s\\n' ${family} ${name} ${family} ${name}; nft list table ${family} ${name} 2>/dev/null || :; } >table`}
echo 'nft --file table'
${undoFileScript(path)}
${sh`echo ${sh`rm -f ${recordedPath(desired)} ${draftPath(desired)}`}`}`;
}

/** Counters are left out of the listing: they change by themselves. */
const LISTING = `listing() { l=$(nft --stateless list table "$1" "$2" 2>/dev/null) && printf '%s' "$l" | sha256sum | cut -c1-64; }`;
