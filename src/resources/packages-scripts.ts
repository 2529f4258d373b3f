// The shell of the packages kind. Reading is one dpkg-query for all packages of a host.
// Installing waits for a running dpkg, finishes an interrupted one, refreshes the package lists when they are missing,
// older than a day, older than the sources, or when apt does not know or find a package, and says why it failed.
import aptFunctions from '#programs/resources/packages-functions.sh';
import { fill } from '../lib/fill.ts';
import { raw, sh } from '../remote/shell.ts';
import type { PackagesDesired } from './packages.ts';
import { END_MARK } from './script.ts';
import { fullUnitName } from '../model/unit.ts';
import { HOLD_FUNCTION } from './unit-hold.ts';

export function readPackagesScript(names: readonly string[]): string {
  return `command -v dpkg-query >/dev/null || exit 0
${names.length === 0 ? ':' : sh`dpkg-query -W -f ${'${Package} ${db:Status-Abbrev}\\n'} -- ${names} 2>/dev/null || :`}
for u in /var/lib/dpkg/updates/*; do [ ! -e "$u" ] || echo '#interrupted'; done
echo ${END_MARK}
`;
}

export function installScript(desired: PackagesDesired): string {
  return `${APT_FUNCTIONS}
${holdScript(desired.maskUnits)}
finish_interrupted
lists_are_fresh || update_lists
install ${sh`${desired.names}`}
`;
}

/** A unit that the host knows already is configured, or held by an earlier run: it is left alone. */
function holdScript(units: readonly string[]): string {
  if (units.length === 0) return ':';
  return `${HOLD_FUNCTION}
${sh`for u in ${units.map(fullUnitName)}; do ${raw('known_unit "$u" || hold_unit "$u"')}; done`}`;
}

/** Seconds that a running apt or dpkg (unattended-upgrades, the daily update of the package lists) is waited for. */
export const LOCK_SECONDS = 300;

/**
 * Shell function `patiently COMMAND...`: its output is in `out`. DPkg::Lock::Timeout is for the locks of dpkg; those of
 * the package lists and of the downloads apt tries once.
 */
export const PATIENTLY = `patiently() {
  give_up=$(($(date +%s) + ${LOCK_SECONDS}))
  until out=$("$@" </dev/null 2>&1); do
    case "$out" in *'ould not get lock'* | *'lock was locked'* | *'lock is held'* | *'nable to lock'*) ;; *) return 1 ;; esac
    [ "$(date +%s)" -lt "$give_up" ] || return 1
    sleep 2
  done
}`;

/** Shell functions of all that asks apt: `patiently`, `fail`, `finish_interrupted`, `lists_are_fresh`, `update_lists`. */
export const APT_FUNCTIONS = fill(aptFunctions.trimEnd(), { LOCK_SECONDS, PATIENTLY });
