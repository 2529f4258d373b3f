// What a provider of load balancers adds to Octavia. config.ts lists the providers.
// Manual: https://docs.openstack.org/octavia/2025.1/admin/providers/
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';

export interface Provider {
  /** Its driver's entry point, which users give as `--provider`. */
  readonly name: string;
  /** Without commas and colons. */
  readonly description: string;
  readonly when: (cluster: Cluster) => boolean;
  /** Part of it runs in the driver agent. */
  readonly agent?: true;
  /** Merged into octavia.conf, option by option. */
  readonly sections: (ctx: HostContext) => ConfigTree;
  /** Names of the secrets in those sections. */
  readonly secrets?: readonly string[];
  /** Its own units that read octavia.conf. */
  readonly units?: readonly string[];
}
