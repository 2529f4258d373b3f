// Cinder's volume service on a pair of servers. With volumes on an NFS server it owns what it has made, and another one cannot
// work on that. So one runs, where the mirrored file system is, and has the same name on either server: when its server is lost,
// the other one starts it and goes on with all volumes.
// Manual: https://docs.openstack.org/cinder/2025.1/configuration/, backend_host
import type { Cluster } from '../../model/cluster.ts';
import type { ClusterContext, HealthCheck, MirroredContribution } from '../../model/component.ts';
import type { MemberGroup } from '../../model/member-group.ts';
import { hasMirror, mirroredGroup, whereItRuns } from '../shared/mirror.ts';
import { resourceId } from '../shared/mirror-cib.ts';
import { volumeStore } from '../../model/volume-store.ts';

export const VOLUME_SERVICE = 'cinder-volume';
/** It says that it is ready only when the broker answers. */
const START_TIMEOUT = 300;
const STOP_TIMEOUT = 120;
/** Its processes stay when the broker is away, and find it again. */
const RUNS = `systemctl is-active --quiet ${VOLUME_SERVICE}`;

export const volumeServiceMoves = (cluster: Cluster): boolean => hasMirror(cluster) && volumeStore(cluster) === 'nfs';

export const movingVolumeService: MirroredContribution = {
  unit: VOLUME_SERVICE,
  after: ['mariadb', 'rabbitmq-server'],
  startTimeout: START_TIMEOUT,
  stopTimeout: STOP_TIMEOUT,
};

export function movingVolumeGroup(ctx: ClusterContext): MemberGroup {
  return mirroredGroup({
    id: VOLUME_SERVICE,
    hosts: ctx.members('cinder').map(({ name }) => name),
    resource: resourceId(VOLUME_SERVICE),
    answers: RUNS,
    startTimeout: START_TIMEOUT,
  });
}

export function movingVolumeHealth(title: string): HealthCheck {
  return { name: `${title} runs on the DRBD primary`, script: whereItRuns(VOLUME_SERVICE, RUNS) };
}
