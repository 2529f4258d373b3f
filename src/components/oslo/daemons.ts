// What services' daemons have in common: drop-ins, and groups of those that do not listen to RabbitMQ.
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { ClusterContext, HealthCheck, HostContext } from '../../model/component.ts';
import type { MemberGroup } from '../../model/member-group.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { unit } from '../../resources/unit.ts';
import { connectedScript } from './connected.ts';
import { workerGroup } from './worker-group.ts';

/** A Debian unit with our drop-in, as the member group of its own name. */
export function groupedUnit(ctx: HostContext, name: string, tree: ConfigTree): readonly Resource[] {
  return [unitDropIn(ctx, name, tree), unit(name, { group: name })];
}

export function unitDropIn(ctx: HostContext, name: string, tree: ConfigTree): Resource {
  return configFile(ctx, {
    path: `/etc/systemd/system/${name}.service.d/hastack.conf`,
    overrideAs: `${name}.service`,
    format: 'systemd',
    tree,
    notifies: [`unit:${name}`],
  });
}

/** A daemon that works when it has a connection to this peer. */
export interface Client {
  readonly title: string;
  readonly component: string;
  readonly unit: string;
  readonly peer: { readonly name: string; readonly port: number };
}

export function clientGroup(ctx: ClusterContext, client: Client): MemberGroup {
  return {
    ...workerGroup(ctx, { id: client.unit, component: client.component, unit: client.unit }),
    read: () => ({ text: `${askScript(client)} || :\n`, timeout: 10 }),
    parse: (_host, output) => {
      const detail = output.trim();
      return { trace: false, running: detail === `active, connected to ${client.peer.name}`, detail };
    },
  };
}

export function clientHealth(client: Client): HealthCheck {
  return {
    name: `${client.title} is connected to ${client.peer.name}`,
    script: askScript(client),
    restarts: client.unit,
  };
}

function askScript({ unit: name, peer }: Client): string {
  return `said=$(${connectedScript([peer.port], [{ label: 'unit', unit: name }], peer.name)})
echo "\${said#unit ? }"; [ "\${said#unit 0 }" != "$said" ]`;
}
