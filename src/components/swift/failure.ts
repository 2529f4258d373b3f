// How Swift's storage servers fail, from the timers of proxy-server.conf.
import type { ClusterContext } from '../../model/component.ts';
import { atLeast } from '../../model/failure.ts';
import type { ComponentRule } from '../../model/failure.ts';
import { seconds } from '../../model/seconds.ts';
import { ringShape, swiftStorageHosts } from '../../model/swift.ts';
import { timer } from '../shared/timers.ts';
import { TIMEOUTS } from './proxy-config.ts';

export const STORAGE_RULE = 'swift-object';

export function storageFailure({ cluster }: ClusterContext): readonly ComponentRule[] {
  const [connect, answer] = (['conn_timeout', 'node_timeout'] as const).map((option) =>
    timer({ cluster }, { file: 'proxy-server.conf', section: 'app:proxy-server', option }, TIMEOUTS[option]),
  ) as [number, number];
  const gives = (expected: number) => ({
    terms: [
      {
        name: 'the proxy gives the storage server up',
        seconds: seconds(0, Math.min(expected, connect + answer), connect + answer),
        source: 'proxy-server.conf conn_timeout, node_timeout',
      },
    ],
  });
  const { replicas } = ringShape(cluster);
  const hosts = swiftStorageHosts(cluster).length;
  // A write is acknowledged by half of the replicas, rounded up; one of those must be left to read it.
  const spare = Math.floor((Math.ceil(replicas / 2) - 1) / Math.ceil(replicas / hosts));
  return [
    {
      id: STORAGE_RULE,
      title: 'Swift storage servers',
      needs: atLeast(hosts - spare),
      uses: ['storage'],
      dataDisk: true,
      interruption: {
        'process-killed': { terms: [] },
        'process-frozen': gives(answer),
        'host-power': gives(2 * connect),
      },
      improve: 'three or more replicas on as many hosts: services: { swift: { devices: ... } }',
    },
  ];
}
