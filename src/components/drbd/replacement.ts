// Before a blank server takes the place of a lost one of a pair: the other must have all data, for its disk is what the new one
// is filled from. Pacemaker and DRBD know the new one by the name and address of the old; nothing has to be forgotten.
// Pacemaker would start DRBD there as soon as it joins, long before it is configured, and switch the server off when it cannot
// stop it again. So the mirror is kept off it until its own part of the deployment is done (create.ts).
import type { ClusterContext } from '../../model/component.ts';
import type { HostView, Recovery, RecoveryVerdict } from '../../model/recovery.ts';
import { sh } from '../../remote/shell.ts';
import { MIRROR_CLONE } from '../shared/mirror-place.ts';
import { parseMirror, READ_MIRROR } from './evidence.ts';
import type { MirrorEvidence } from './evidence.ts';

export function mirrorReplacement(ctx: ClusterContext, host: string): Recovery<MirrorEvidence> {
  return {
    id: 'mirror-data',
    hosts: ctx.members('drbd').map(({ name }) => name),
    read: () => READ_MIRROR,
    parse: (_host, output) => parseMirror(output),
    decide: (views) => ({ ...mayReplace(views, host), evidence: [] }),
  };
}

export function mayReplace(views: readonly HostView<MirrorEvidence>[], host: string): RecoveryVerdict {
  const other = views.find((view) => view.host !== host);
  const fresh = views.find((view) => view.host === host);
  const drbd = other?.read === true ? other.view.drbd : undefined;
  if (other?.read !== true || drbd?.disk !== 'UpToDate') {
    return {
      kind: 'refuse',
      reason: `${other?.host ?? 'the other server'} does not have all data: its disk is ${drbd?.disk ?? 'not in use'}`,
      hint: `first \`hastack recover\`; a new disk in ${host} has nothing that it could be filled from`,
    };
  }
  // After a run that was cut the new one mirrors already.
  const begun = fresh?.read === true && fresh.view.drbd !== undefined;
  if (drbd.connection === 'Connected' && !begun) {
    return {
      kind: 'refuse',
      reason: `the old ${host} still mirrors what ${other.host} writes`,
      hint: 'switch it off: two servers with one name cannot be told apart',
    };
  }
  if (begun || other.view.keptOff.includes(host)) return { kind: 'nothing-to-do', left: [] };
  const step = {
    host: other.host,
    does: `keep the mirror off ${host} until it is deployed`,
    forgets: host,
    script: {
      timeout: 40,
      text: sh`timeout 30 crm_resource --ban --resource ${MIRROR_CLONE} --node ${host} >/dev/null`,
    },
  };
  return { kind: 'steps', steps: [step], warnings: [], left: [] };
}
