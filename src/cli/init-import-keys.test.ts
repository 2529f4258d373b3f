// Every key that changes the cloud is imported or listed, and no value of a listed key is shown.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { checkSpec } from '../spec/check.ts';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

const root = mkdtempSync(join(tmpdir(), 'hastack-keys-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

type Files = Readonly<Record<string, string>>;

async function imported(files: Files, words: readonly string[]) {
  const folder = mkdtempSync(join(root, 'case-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const world = fakeWorld();
  const code = await runCli(
    ['init', '-o', '-', ...words.map((word) => (word in files ? join(folder, word) : word))],
    world,
  );
  const [text, err] = [world.printed.out, world.printed.err.replaceAll(`${folder}/`, '')];
  expect(text + err).not.toMatch(/hunter2/i);
  const { cluster, findings } = checkSpec(text, 'cluster.yaml');
  const critical = findings.filter(({ severity }) => severity === 'critical').map(({ message }) => message);
  return { code, text, err, cluster, critical, listed: /not imported:\n((?: .*\n)*)/.exec(err)?.[1] ?? '' };
}

const GLOBALS = `kolla_internal_vip_address: 192.0.2.10
network_interface: eno1
neutron_external_interface: eno2
neutron_plugin_agent: ovn
`;
const ONE = '[control]\nctl1 ansible_host=192.0.2.11\n[network]\nctl1\n[compute]\ncmp1 ansible_host=192.0.2.21\n';
const THREE = `${ONE}[control]\nctl2 ansible_host=192.0.2.12\nctl3 ansible_host=192.0.2.13\n`;
const LVM = 'enable_cinder: yes\nenable_cinder_backend_lvm: yes\n';
const kolla = (globals: string, files: Files = {}) =>
  imported({ 'globals.yml': GLOBALS + globals, hosts: ONE, ...files }, [
    '--from-kolla',
    'globals.yml',
    '--inventory',
    'hosts',
  ]);

describe('Kolla-Ansible', () => {
  it.each<[string, Files, object]>([
    ['docker_registry: hunter2\nenable_zun: no\nenable_nova: "{{ enable_openstack_core | bool }}"', {}, { name: 'cloud' }],
    ['neutron_plugin_agent: openvswitch\nenable_neutron_dvr: yes', {}, { services: { neutron: { backend: 'ovs', dvr: true } } }],
    ['nova_compute_virt_type: qemu', {}, { services: { nova: { virtType: 'qemu' } } }],
    ['enable_prometheus: yes\nenable_prometheus_alertmanager: yes', {}, { services: { monitoring: { hosts: ['ctl1'] } } }],
    ['kolla_enable_tls_external: yes\nkolla_external_fqdn_cert: a.pem\nkolla_enable_tls_backend: yes', {}, { tls: { publicKey: expect.stringContaining('tls/public.key'), backends: true } }],
    ['kolla_external_vip_address: 192.0.2.9\nkolla_internal_fqdn: in.example.org', {}, { vips: [{ address: '192.0.2.9' }, { dnsName: 'in.example.org' }] }],
    ['api_interface: eno5', {}, { networks: [{ interface: 'eno5' }, { name: 'physnet1' }] }],
    [`${LVM}cinder_volume_group: vg`, { hosts: `${THREE}[storage]\nctl2` }, { services: { cinder: { store: 'lvm', volumeGroup: 'vg', hosts: ['ctl2'] }, glance: { store: 'file', hosts: ['ctl1'] } } }],
    ['enable_cinder: yes\nenable_cinder_backend_nfs: yes', { 'config/nfs_shares': '192.0.2.50:/v\n' }, { services: { cinder: { store: 'nfs', server: '192.0.2.50:/v' } } }],
    ['', { hosts: ONE.replace('[network]\nctl1', '[network]\n192.0.2.[31:32]') }, { services: { neutron: { hosts: ['ctl1'] } } }],
    ['', { hosts: `${ONE}[mariadb]\n192.0.2.[41:43]` }, { services: { galera: { hosts: ['db1', 'db2', 'db3'] }, keystone: { hosts: ['ctl1'] } } }],
    ['', { hosts: `${ONE}[all:vars]\nansible_ssh_private_key_file=~/key\nansible_port=2222` }, { ssh: { identityFile: '~/key', port: 2222 } }],
    ['openstack_region_name: A', { 'globals.d/b.yml': 'openstack_region_name: >\n  B\n' }, { services: { keystone: { region: 'B' } } }],
    ['', { 'host_vars/cmp1.yml': 'ansible_user: debian', 'group_vars/all/a.yml': 'ansible_port: 2222' }, { ssh: { user: 'debian', port: 2222 } }],
  ])('imports %j %j', async (globals, files, wanted) => {
    const { cluster, critical, listed } = await kolla(globals, files);
    expect(cluster).toMatchObject(wanted);
    expect([critical, listed]).toEqual([[], '']);
  }); // prettier-ignore

  it('does not suggest the address of an external load balancer as a free one', async () => {
    const { cluster } = await kolla('enable_haproxy: no\nkolla_external_vip_address: 192.0.2.12');
    expect(cluster?.vips.map(({ address }) => address)).toEqual(['192.0.2.13', '192.0.2.14']);
  });

  it.each([
    'kolla_future_key: hunter2',
    'block: |\n  hunter2',
    'cinder_ceph_backends:\n- name: hunter2',
    'token: !vault |\n  hunter2',
    "kolla_external_fqdn: \"{{ lookup('env', 'hunter2') }}\"",
    'enable_cinder: "{{ a or b }}"',
    'enable_heat: hunter2',
    'openstack_region_name: "{{ openstack_region_name }}{{ openstack_region_name }}"',
    'enable_mariadb: no',
    'enable_openvswitch: no',
    'kolla_external_vip_interface: eno7',
    'enable_mariabackup: yes',
    'enable_cinder_backend_quobyte: yes',
    'neutron_plugin_agent: linuxbridge',
    'migration_interface: eno3',
    'ceph_glance_pool_name: hunter2',
    'keepalived_virtual_router_id: 7',
    'node_custom_config: /nonexistent/hunter2',
  ])('lists %j with its line', async (setting) => {
    expect((await kolla(setting)).listed).toMatch(
      new RegExp(`globals.yml:5:1: (not taken over: )?${setting.split(':')[0]}\\b`),
    );
  });

  it.each<[string, Files, string]>([
    ['', { hosts: `${ONE}cmp1 ansible_password=hunter2` }, 'hosts:7:1: ansible_password: '],
    ['', { hosts: `${ONE}cmp1:2222` }, 'hosts:7:1: ansible_port: '],
    ['', { hosts: `${ONE}cmp1 network_interface=eno9` }, 'hosts:7:1: not taken over: network_interface'],
    ['', { hosts: `${ONE}[all:vars]\nenable_heat=no` }, 'hosts:8:1: enable_heat: imported only from globals.yml'],
    ['', { hosts: `${ONE}c[9:1]` }, 'hosts:7:1: the range has no hosts'],
    ['', { hosts: `${ONE}[monitoring]\nmon1` }, 'mon1: left out'],
    ['', { hosts: `${ONE}[keystone]\ncmp1` }, '[keystone]: its hosts differ from [control]'],
    ['', { hosts: 'control:\n  hosts:\n    ctl1:\n      pci: [hunter2]\n' }, 'hosts:4:7: not taken over: pci'],
    ['', { 'host_vars/cmp1': 'nova_compute_virt_type: qemu' }, 'host_vars/cmp1:1:1: not taken over: nova_compute_virt_type'],
    ['', { 'group_vars/all.yml': '$ANSIBLE_VAULT;1.1;AES256\nhunter2' }, 'group_vars/all.yml:1:1: expected'],
    ['', { 'config/nova/policy.yaml': 'a: hunter2' }, 'config/nova/policy.yaml: this file is not imported'],
    ['', { 'config/keystone/domains/keystone.ad.conf': '[ldap]\npassword = hunter2' }, 'below services.keystone.ldap'],
    ['enable_central_logging: yes', {}, 'logs: true'],
    ['enable_swift: yes', {}, 'services.swift.devices'],
    ['enable_letsencrypt: yes', {}, 'tls: { acme:'],
    ['', { hosts: THREE }, 'a new Ceph, which takes every empty disk'],
    ['neutron_plugin_agent:', {}, 'neutron_plugin_agent: not set, so the spec uses OVN'],
    ['glance_backend_ceph: yes', {}, 'nova_backend_ceph: not enabled, but'],
    [LVM, { hosts: `${ONE}[storage]\nsto1` }, 'volumes on controllers, not on sto1'],
    ['tunnel_interface: eno4', {}, 'tunnel traffic moves to management'],
    ['kolla_external_vip_address: 192.0.2.9\nkolla_external_vip_interface: eno7', {}, 'this VIP was on eno7'],
  ])('reports %j %j', async (globals, files, says) => {
    expect((await kolla(globals, files)).err).toContain(says);
  }); // prettier-ignore

  it.each([
    ['192.0.2.9', 'management'],
    ['198.51.100.9', 'internal'],
    ['198.51.100.10', 'internal'],
  ])('puts every host on the API network, with the public VIP %s', async (vip, network) => {
    const { text } = await kolla(
      `api_interface: eno3\nkolla_internal_vip_address: 198.51.100.10\nkolla_external_vip_address: ${vip}`,
    );
    const edited = text.replaceAll(
      /(\d+) \} \} +# edit: the address, \{ internal.*/g,
      '$1, internal: 198.51.100.1$1 } }',
    );
    const { cluster, findings } = checkSpec(edited, 'cluster.yaml');
    expect(findings.filter(({ severity }) => severity === 'critical')).toEqual([]);
    expect(cluster?.uses).toMatchObject({ internal: 'internal', public: network });
    expect(cluster?.hosts.map(({ interfaces }) => interfaces['internal'])).toEqual(['eno3', 'eno3']);
  });

  it.each([
    [`${ONE}c[1:99999999]`, 'hosts:7:1'],
    [`${ONE}r[1:999]n[1:999]x[1:999]`, 'hosts:7:1'],
    [`${ONE}a[1:4998]\nb`, 'hosts:8:1'],
    ['compute:\n  hosts:\n    c[1:5001]:\n', 'hosts:3:5'],
  ])('refuses too many hosts in %j', async (hosts, at) => {
    const { code, text, err } = await kolla('', { hosts });
    expect([code, text]).toEqual([2, '']);
    expect(err).toContain(at);
    expect(err).toContain('limit of 5000 hosts');
  });
});

const ANSWERS =
  'CONTROLLER_HOST=192.0.2.11 NETWORK_HOSTS=192.0.2.11 COMPUTE_HOSTS=192.0.2.21 NEUTRON_L2_AGENT=ovn CINDER_VOLUMES_CREATE=n';

function packstack(answers: string) {
  const lines = new Map(`${ANSWERS} ${answers}`.split(' ').map((line) => [line.split('=')[0], `CONFIG_${line}\n`]));
  return imported({ answers: [...lines.values()].join('') }, ['--from-packstack', 'answers']);
}

describe('Packstack', () => {
  it.each<[string, object]>([
    ['MANILA_INSTALL=n MANILA_BACKEND=generic NOVA_DB_PW=hunter2 NOVA_PCI_PASSTHROUGH_WHITELIST=[]', { name: 'cloud' }],
    ['NETWORK_HOSTS=192.0.2.31,192.0.2.32,192.0.2.33 NEUTRON_L2_AGENT=openvswitch', { services: { neutron: { backend: 'ovs', hosts: ['ctl1'] } } }],
    ['CINDER_BACKEND=lvm CINDER_VOLUME_NAME=vg', { services: { cinder: { store: 'lvm', volumeGroup: 'vg' } } }],
    ['NOVA_LIBVIRT_VIRT_TYPE=qemu', { services: { nova: { virtType: 'qemu' } } }],
    ['HORIZON_SSL=y HORIZON_SSL_CERT=a HORIZON_SSL_KEY=b', { tls: { publicKey: expect.stringContaining('tls/public.key') } }],
    ['NEUTRON_OVN_BRIDGE_MAPPINGS=lan:br NEUTRON_OVN_BRIDGES_COMPUTE=br', { hosts: [{}, { interfaces: { lan: 'eno3' } }] }],
    ['NTP_SERVERS=192.0.2.1\n\tCONFIG_NOVA_DB_PW=hunter2', { ntp: ['192.0.2.1'] }],
  ])('imports %j', async (answers, wanted) => {
    const { cluster, critical, listed } = await packstack(answers);
    expect([critical, listed]).toEqual([[], '']);
    expect(cluster).toMatchObject(wanted);
  }); // prettier-ignore

  it.each([
    'FUTURE_KEY=hunter2',
    'KEYSTONE_ADMIN_PW=a\nhunter2==',
    'KEYSTONE_LDAP_USER_PASSWORD=hunter2 KEYSTONE_IDENTITY_BACKEND=ldap',
    'NOVA_INSTALL=n',
    'NOVA_SCHED_CPU_ALLOC_RATIO=1,5',
    'STORAGE_HOST=192.0.2.41',
    'GLANCE_HOST=192.0.2.41',
    'CINDER_BACKEND=lvm CINDER_VOLUMES_CREATE=y',
    'CINDER_NFS_MOUNTS=192.0.2.50:/a,192.0.2.50:/b CINDER_BACKEND=nfs',
    'NEUTRON_OVN_BRIDGE_IFACES=br:eno2,br:eno3',
    'NEUTRON_OVN_BRIDGE_MAPPINGS=Lan_1:br',
    'NEUTRON_ML2_VLAN_RANGES=unknown:1:9',
  ])('lists %j with its line', async (answers) => {
    expect((await packstack(answers)).listed).toMatch(
      new RegExp(`answers:6:1: (not taken over: )?CONFIG_${answers.split('=')[0]}\\b`),
    );
  });
});
