// /etc/resolv.conf, only when the spec gives resolvers; else the host keeps what it has. Comes before everything: the
// package sources are found by name. A link to the file of systemd-resolved or resolvconf is replaced, and DHCP clients are
// told to leave the file alone. Manuals: resolv.conf(5), dhcpcd-run-hooks(8), dhclient-script(8), NetworkManager.conf(5).
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { managedHeader } from '../formats/managed-header.ts';
import { file } from '../resources/file.ts';

/** glibc asks no more than these (MAXNS). */
const MOST = 3;

/** Deleting the file returns it to the DHCP client. */
const IF_MANAGED = "if grep -qs '^# Written by hastack' /etc/resolv.conf; then";

/** Both clients source their hooks at every lease event, so neither needs a restart. */
const DHCP_CLIENTS = {
  '/usr/lib/dhcpcd/dhcpcd-hooks/00-hastack': `${IF_MANAGED} skip_hooks="$skip_hooks resolv.conf"; fi`,
  '/etc/dhcp/dhclient-enter-hooks.d/zz-hastack': `${IF_MANAGED} make_resolv_conf() { :; }; fi`,
  '/etc/NetworkManager/conf.d/90-hastack-dns.conf': '[main]\nrc-manager=unmanaged',
};

export default component({
  id: 'resolver',
  title: 'DNS resolvers',
  roles: ['control', 'network', 'compute', 'storage', 'balancer', 'database', 'messaging', 'arbiter'],
  after: [],
  when: (cluster) => cluster.dns.length > 0,
  steps: [{ on: 'each', resources: resolverFile }],
  failure: () => ({ needs: { kind: 'at-least', count: 0 }, interruption: {} }),
});

function resolverFile(ctx: HostContext): readonly Resource[] {
  const servers = ctx.cluster.dns.slice(0, MOST).map((address) => `nameserver ${address}`);
  // A dead first resolver costs two seconds and not five.
  const lines = [...servers, 'options timeout:2 attempts:2'];
  return [
    ...Object.entries(DHCP_CLIENTS).map(([path, text]) => file({ path, content: `${managedHeader('#')}${text}\n` })),
    file({ path: '/etc/resolv.conf', content: `${managedHeader('#')}${lines.join('\n')}\n`, guarded: true }),
  ];
}
