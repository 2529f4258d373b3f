// Takes a VIP's PEM file back from the agent when the VIP no longer uses ACME. It runs before `apply` writes that file,
// or the agent would overwrite it again. With the last VIP go the agent, its keys and its certificates.
import { acmeVips } from '../../model/acme.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { STAMP_DIRECTORY } from '../../model/unit.ts';
import { sh } from '../../remote/shell.ts';
import { runOnce, runStampPath } from '../../resources/run.ts';
import { TEXT_FILES } from '../exporters/collector.ts';
import { CONFIG, METRICS_FILE, PROGRAMS, RUN, SETTINGS, STATE, UNITS, unitPath } from './layout.ts';

export function releaseFromAcme(ctx: HostContext): Resource {
  return ctx.members('acme').some(({ name }) => name === ctx.host.name) ? pauseAgent(ctx) : removeAgent();
}

/** Until the component has written its new settings. */
function pauseAgent({ cluster }: HostContext): Resource {
  const kept = acmeVips(cluster).flatMap(({ name }) => ['-e', `"vip": "${name}"`]);
  return runOnce({
    name: 'acme-release',
    // The second line: an earlier run was killed before it had stopped the agent.
    unless: sh`! grep -s '"vip": ' ${SETTINGS} | grep -qvF ${kept} || { echo 'a VIP no longer uses ACME' >&3; exit 1; }
[ -e ${SETTINGS} ] || [ "$(systemctl is-active ${UNITS.service})" != activating ]`,
    script: sh`rm -f ${SETTINGS}; [ ! -e ${unitPath(UNITS.service)} ] || systemctl stop ${UNITS.service}`,
  });
}

function removeAgent(): Resource {
  const { timer, socket, service } = UNITS;
  const stamps = [`${STAMP_DIRECTORY}/${timer}`, `${STAMP_DIRECTORY}/${socket}`, runStampPath('acme-install')];
  // The directory that `unless` looks at goes last, so an interrupted removal is repeated.
  const script = sh`rm -f ${SETTINGS}
for unit in ${timer} ${socket}; do [ ! -e "/etc/systemd/system/$unit" ] || systemctl disable --now --no-reload "$unit"; done
[ ! -e ${unitPath(service)} ] || systemctl stop ${service}
rm -f ${Object.values(UNITS).map(unitPath)} ${stamps} ${`${TEXT_FILES}/${METRICS_FILE}`}
systemctl daemon-reload
systemctl reset-failed ${service} 2>/dev/null || :
rm -rf ${PROGRAMS} ${STATE} ${RUN} ${CONFIG}`;
  return runOnce({
    name: 'acme-release',
    unless: sh`[ ! -e ${CONFIG} ] || { echo 'tls.acme was removed: deletes its agent, keys and certificates' >&3; exit 1; }`,
    script,
  });
}
