// Fencing the wrong host is worse than not fencing: every host has a board, or a system of one, for itself, and no host
// or VIP has its address.
import { BMC_PORTS, bmcSystemName } from '../../model/cluster.ts';
import { entriesOf } from '../lookup.ts';
import type { HostSpec } from '../schema.ts';
import { groupsOfSame, specRule } from './rule.ts';
import { usedAddresses } from './used-addresses.ts';

export default specRule({
  id: 'spec.duplicate-bmc',
  severity: 'critical',
  impact: 'Fencing one host powers off another one, which is alive.',
  source: 'fence_redfish(8), --ip',
  reads: ['networks', 'vips', 'hosts'],
  check: ({ spec }) => {
    const boards = entriesOf(spec.hosts).flatMap(([host, { bmc }]) =>
      bmc === undefined
        ? []
        : [
            {
              host,
              address: bmc.address,
              key: boardOf(bmc),
              system: systemOf(bmc),
              path: ['hosts', host, 'bmc', 'address'],
            },
          ],
    );
    const used = usedAddresses(spec);
    const same = groupsOfSame(boards, ({ key }) => key).flatMap((sharing) =>
      sharing.flatMap(({ host, address, path, system }, index) => {
        // One board may serve several hosts, when it is said which system each of them is.
        const other = sharing
          .slice(0, index)
          .find((each) => system === undefined || [system, undefined].includes(each.system));
        if (other === undefined) return [];
        return [
          {
            path,
            host,
            message: `${host} and ${other.host} have the same BMC address ${address}.`,
            remediation: `Write the address of ${host}'s own BMC. If one BMC serves both, write which system each is (bmc.system).`,
          },
        ];
      }),
    );
    const shared = boards.flatMap(({ host, address, path }) => {
      const owner = used.find((other) => other.address === address)?.owner;
      if (owner === undefined) return [];
      return [
        {
          path,
          host,
          message: `The BMC of ${host} has the address ${address} of ${owner}.`,
          remediation: 'Write the address of the BMC itself.',
        },
      ];
    });
    return [...same, ...shared];
  },
});

type BmcSpec = NonNullable<HostSpec['bmc']>;

/** Several boards behind one gateway differ by port. One board may speak both, each on the port of its own. */
function boardOf({ address, kind, port = BMC_PORTS[kind] }: BmcSpec): string {
  return port === BMC_PORTS[kind] ? address : `${address}:${port}`;
}

/** IPMI cannot tell them apart. */
function systemOf({ kind, system }: BmcSpec): string | undefined {
  return kind === 'ipmi' || system === undefined ? undefined : bmcSystemName(system);
}
