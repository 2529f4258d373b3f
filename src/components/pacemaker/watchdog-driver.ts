// /dev/watchdog must reset the host, and must still be there after a boot: without it sbd and Pacemaker do not start.
// A driver that was loaded by hand is recorded for the next boot. The device is never opened here.
// Source: Linux, sysfs-class-watchdog; modules-load.d(5).
import { IS_ALARM_ONLY, WATCHDOG_SYSFS } from '../../facts/system.ts';
import type { Resource } from '../../model/resource.ts';
import { ALARM_ONLY_FIX } from '../../model/self-fencing.ts';
import { sh } from '../../remote/shell.ts';
import { file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';

const MODULES = '/etc/modules-load.d/hastack-watchdog.conf';

/** Sets `module`, or ends the script when there is none to load. softdog has no parent device, and ipmi_watchdog no sysfs entry. */
const FIND_MODULE = `if [ -e ${WATCHDOG_SYSFS}/device/driver/module ]; then module=$(basename "$(readlink ${WATCHDOG_SYSFS}/device/driver/module)")
elif grep -qsx 'Software Watchdog' ${WATCHDOG_SYSFS}/identity; then module=softdog
else module=ipmi_watchdog; fi
if [ ! -e "/sys/module/$module/initstate" ] || systemd-detect-virt --quiet --container; then exit 0; fi`;

const REFUSAL = `/dev/watchdog only raises an alarm and cannot fence this host. ${ALARM_ONLY_FIX}`;

export function watchdogDriver(): readonly Resource[] {
  return [
    // With two drivers, whichever loads first gets /dev/watchdog.
    file({
      path: '/etc/modprobe.d/hastack-watchdog.conf',
      content: '# Written by hastack: this watchdog only raises an alarm.\nblacklist mei_wdt\n',
    }),
    runOnce({
      name: 'watchdog-driver',
      unless: `if ${IS_ALARM_ONLY}; then ${sh`echo ${`will fail: ${REFUSAL}`}`} >&3; exit 1; fi
${FIND_MODULE}
grep -qsxF "$module" ${MODULES} || { echo "$module must be loaded at boot" >&3; exit 1; }`,
      script: `if ${IS_ALARM_ONLY}; then ${sh`echo ${REFUSAL}`}; exit 1; fi
${FIND_MODULE}
mkdir -p "$(dirname ${MODULES})"
printf '# Written by hastack: the driver of /dev/watchdog.\\n%s\\n' "$module" >${MODULES}
sync ${MODULES}`,
    }),
  ];
}
