// A sample cluster whose public VIP gets its certificate by ACME.
import type { Cluster } from '../../src/model/cluster.ts';

export function withAcme(cluster: Cluster): Cluster {
  return {
    ...cluster,
    vips: cluster.vips.map((vip) => (vip.name === 'public' ? { ...vip, dnsName: 'cloud.example.org' } : vip)),
    tls: { ...cluster.tls, acme: { directory: 'https://ca.example.org/directory', vips: ['public'] } },
  };
}
