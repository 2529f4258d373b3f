// What the disks of a storage host are for Ceph, read and judged as plan and apply do it. Changes nothing.
import type { CephDisks } from '../../checks/check.ts';
import { FSID_SECRET, devicesOf, deploysCeph, osdHosts } from '../../components/ceph/layout.ts';
import type { Cluster } from '../../model/cluster.ts';
import { isRule } from '../../model/disks.ts';
import type { ResourceKind } from '../../model/resource.ts';
import type { Session } from '../../remote/transport.ts';
import { cephDisksKind } from '../../resources/ceph-disks.ts';
import { cephOsdKind, isDisk } from '../../resources/ceph-osd.ts';
import { judgeDisks } from '../../resources/disk-rule.ts';
import type { SecretReader } from '../../store/secrets.ts';

export interface DiskQuestion {
  readonly cluster: Cluster;
  readonly host: string;
  /** Of this cluster; undefined: it has none yet. */
  readonly secrets: SecretReader | undefined;
}

/** Undefined: Ceph has no disks there. */
export async function cephDisksOn(
  session: Session,
  { cluster, host, secrets }: DiskQuestion,
  signal?: AbortSignal,
): Promise<CephDisks | undefined> {
  if (!deploysCeph(cluster) || !osdHosts(cluster).includes(host)) return undefined;
  const fsid = secrets?.has(FSID_SECRET) === true ? secrets.get(FSID_SECRET) : undefined;
  // Nothing is asked of the cluster, so that no key is needed.
  const own = { fsid: fsid ?? '', adminKeyring: '' };
  const ask = async <D, S>(kind: ResourceKind<D, S>, items: readonly D[]) => {
    const { stdout } = await session.run(kind.read(items), signal);
    return kind.parse(stdout, items);
  };
  const devices = devicesOf(cluster, host);
  if (isRule(devices)) {
    const [reading = { known: false, reason: 'nothing was read' } as const] = await ask(cephDisksKind, [
      { rule: devices, cluster: own },
    ]);
    if (!reading.known) return { by: 'nobody', reason: reading.reason };
    return { by: 'rule', disks: judgeDisks(devices, reading.state, fsid) };
  }
  const named = devices.filter(isDisk);
  const readings = await ask(
    cephOsdKind,
    named.map((device) => ({ device, cluster: own })),
  );
  return {
    by: 'name',
    fsid,
    disks: named.flatMap((device, index) => {
      const reading = readings[index];
      return reading?.known === true ? [{ device, holds: reading.state }] : [];
    }),
  };
}
