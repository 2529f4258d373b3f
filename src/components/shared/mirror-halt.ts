// Units that are to stand still for a moment where the mirror is. Pacemaker stops and starts them: what somebody else stopped
// it would start again. Until they are let go its configuration says so (`target-role`), also after a kill or a power cut;
// whoever runs the same step again, or `apply`, ends it.
// Manual: crm_resource(8); Pacemaker Explained, "Resource Meta-Attributes"
import type { MirroredContribution } from '../../model/component.ts';
import { sh } from '../../remote/shell.ts';
import { resourceId } from './mirror-cib.ts';
import { MIRROR_DIRECTORY } from './mirror-place.ts';

type Halted = Pick<MirroredContribution, 'unit' | 'stopTimeout'>;

export const MIRROR_IS_HERE = `mountpoint -q ${MIRROR_DIRECTORY} || { echo 'the mirrored file system is not on this server now: run the same command again' >&2; exit 1; }`;

/** Ends the shell when one of them goes on. Safe to repeat. */
export function keepStopped(units: readonly Halted[]): string {
  const patience = Math.max(...units.map(({ stopTimeout }) => stopTimeout)) + 30;
  return `${units.map(({ unit }) => `${sh`timeout 30 crm_resource ${metaOf(resourceId(unit))} --set-parameter target-role --parameter-value Stopped`} >/dev/null || exit 1`).join('\n')}
deadline=$(($(date +%s) + ${patience}))
for unit in ${sh`${units.map(({ unit }) => unit)}`}; do
  until case "$(systemctl is-active "$unit")" in inactive | failed) true ;; *) false ;; esac; do
    [ "$(date +%s)" -lt "$deadline" ] || { echo "Pacemaker does not stop $unit" >&2; exit 1; }
    sleep 1
  done
done`;
}

/** What failed meanwhile is forgotten: Pacemaker would not try again where it has failed too often. */
export function letStart(units: readonly Pick<Halted, 'unit'>[]): string {
  return units
    .map(({ unit }) => resourceId(unit))
    .map(
      (id) => `${sh`timeout 30 crm_resource ${metaOf(id)} --delete-parameter target-role`} >/dev/null || exit 1
${sh`timeout 30 crm_resource --cleanup --resource ${id}`} >/dev/null 2>&1 || :`,
    )
    .join('\n');
}

/** Our own set of attributes: another one would stay behind, empty, and show in every plan. */
function metaOf(id: string): readonly string[] {
  return ['--resource', id, '--meta', '--set-name', `${id}-meta`];
}
