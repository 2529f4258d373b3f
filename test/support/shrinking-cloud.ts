// A cloud in memory that a host is removed from. Its hosts answer the scripts of `host remove` as the services' manuals
// say, and note in `violations` whatever would cost a real cloud data or a quorum.
import type { Script } from '../../src/model/resource.ts';
import type { CommandResult } from '../../src/remote/transport.ts';
import { ShrinkingNova } from './shrinking-nova.ts';

export const HOSTS = ['srv1', 'srv2', 'srv3', 'srv4', 'srv5'];

export const SPEC = `cluster: shrinks
networks:
  management: { cidr: 10.10.1.0/24, interface: eno1 }
  external: { cidr: 203.0.113.0/24, zone: edge, interface: eno2 }
vips:
  public: { network: management, address: 10.10.1.100 }
  internal: { network: management, address: 10.10.1.101 }
hosts:
${HOSTS.map(
  (host, index) =>
    `  ${host}: { roles: [control, network, storage, compute], addresses: { management: 10.10.1.${index + 1} }, bmc: { kind: redfish, address: 10.10.9.${index + 1} } }`,
).join('\n')}
services:
  ceph: { devices: [/dev/disk/by-path/bay-1] }
  swift: { devices: [/dev/disk/by-path/bay-2] }
  etcd: true
  heat: true
  gnocchi: true
  instance-ha: true
`;

/** For each quorum: its unit, what tells its read from others, and what a serving member answers. */
const QUORUMS = {
  galera: [
    'mariadb',
    'grastate.dat',
    'status wsrep_cluster_status\tPrimary\nstatus wsrep_ready\tON\nstatus wsrep_local_state_comment\tSynced',
  ],
  rabbitmq: ['rabbitmq-server', 'rabbitmq/mnesia', 'unit active\nnodes [{"name":"rabbit@HOST","running":true}]'],
  etcd: ['etcd', '/var/lib/etcd/member', 'unit active\nhealth {"health":"true"}'],
  valkey: ['valkey-server', 'valkey/dump.rdb', 'replica'],
  'ceph-mon': ['ceph-mon@HOST', '"electing"', 'unit active\nstatus {"state":"peon","quorum":[0]}'],
  ovn: [
    'ovn-ovsdb-server-nb',
    'nb trace',
    ['nb', 'sb']
      .map(
        (db) =>
          `${db} unit active\n${db} status Status: cluster member\n${db} status Leader: self\n${db} status  a (a at ssl:x) (self)`,
      )
      .join('\n'),
  ],
} as const;
type Quorum = keyof typeof QUORUMS;

const address = (host: string): string => `10.10.1.${host.slice(3)}`;

export class ShrinkingCloud {
  readonly violations: string[] = [];
  /** Every change, in order. */
  readonly did: string[] = [];
  /** `srv1 mariadb` */
  readonly stopped = new Set<string>();
  readonly marked = new Set<string>();
  readonly members = {
    rabbitmq: new Set(HOSTS),
    etcd: new Set(HOSTS),
    'ceph-mon': new Set(HOSTS.slice(0, 3)),
    OVN_Northbound: new Set(HOSTS),
    OVN_Southbound: new Set(HOSTS),
    pacemaker: new Set(HOSTS),
    cinder: new Set(HOSTS),
    heat: new Set(HOSTS),
  };
  /** `data`: how many more looks until it is empty, once its weight is 0. */
  readonly osds = new Map(HOSTS.map((host) => [host, { weight: 1, data: 2 }]));
  readonly nova = new ShrinkingNova(HOSTS, this);
  cephUsed = 300;
  swiftRounds = 2;
  lacksQueueReplicas = false;
  /** Rows of Cinder's that name a host. */
  volumes = ['shared\tsrv1@rbd#rbd\t4'];
  healthy = true;
  /** Guests that libvirt runs on the leaving host, whatever Nova says. */
  domains: string[] = [];
  deployed = false;
  /** What sbd-member says against a disconnection. */
  resets: string | undefined;

  readonly leaving = 'srv1';

  powerOff(host: string): void {
    for (const unit of [
      ...Object.values(QUORUMS).map(([name]) => name),
      'ceph-osd.target',
      'pacemaker',
      'nova-compute',
      'ovn-controller',
    ])
      this.stopped.add(`${host} ${unit.replace('HOST', host)}`);
  }

  /** Stands in for the deployment of the smaller cluster, which restarts every member. */
  deploy(): void {
    const { pacemaker: _pacemaker, heat: _heat, ...early } = this.members;
    for (const [name, hosts] of Object.entries(early)) this.never(hosts.has(this.leaving), `deployed while in ${name}`);
    this.never(this.lacksQueueReplicas, 'deployed while queues lack replicas');
    this.deployed = true;
  }

  answer(host: string, { text }: Script): CommandResult {
    if (this.resets !== undefined && text.includes('may-disconnect'))
      return { code: 1, stdout: '', stderr: this.resets };
    const sections = [...text.matchAll(/^#@ (\S+) (\d+)\n\(\n([\s\S]*?)\n\) <\/dev\/null\nhastack_code=/gm)];
    const stdout =
      sections.length === 0
        ? (this.change(host, text) ?? this.read(host, text))
        : sections.map(([, mark, index, body = '']) => `${this.member(host, body)}\n${mark} ${index} 0\n`).join('');
    return { code: 0, stdout, stderr: '' };
  }

  /** Differs after every change. */
  state(): string {
    const { did, marked, osds, swiftRounds, lacksQueueReplicas, deployed, nova } = this;
    return JSON.stringify([
      did.length,
      marked.size,
      [...osds],
      swiftRounds,
      lacksQueueReplicas,
      deployed,
      nova.disabled.size,
    ]);
  }

  never(happened: boolean, what: string): void {
    if (happened) this.violations.push(what);
  }

  private runs(host: string, quorum: Quorum): boolean {
    if (quorum === 'ceph-mon' && !this.members[quorum].has(host)) return false;
    return !this.stopped.has(`${host} ${QUORUMS[quorum][0].replace('HOST', host)}`);
  }

  private member(host: string, text: string): string {
    const found = Object.entries(QUORUMS).find(([, [, sign]]) => text.length < 5000 && text.includes(sign));
    if (found === undefined) return '';
    return this.runs(host, found[0] as Quorum) ? found[1][2].replace('HOST', host) : 'unit inactive';
  }

  private stop(host: string, units: readonly string[]): void {
    for (const unit of units.filter((each) => !this.stopped.has(`${host} ${each}`))) {
      this.never(!this.marked.has(host) && host === this.leaving, `${unit} stopped before the mark`);
      this.never(
        host === this.leaving && unit !== 'pacemaker' && !this.stopped.has(`${host} pacemaker`),
        `${unit} stopped under Pacemaker`,
      );
      this.never(unit === 'ceph-osd.target' && this.osds.get(host)?.data !== 0, 'OSDs stopped with data');
      this.never(unit.startsWith('swift-') && this.swiftRounds > 0, 'Swift stopped with data');
      this.never(unit === 'nova-compute' && this.nova.holds(host), 'nova-compute stopped with instances');
      for (const quorum of Object.keys(QUORUMS) as Quorum[]) {
        if (QUORUMS[quorum][0].replace('HOST', host) !== unit) continue;
        const staying =
          quorum === 'ovn'
            ? HOSTS.filter((each) => each !== this.leaving).slice(0, 3)
            : quorum === 'ceph-mon'
              ? HOSTS.slice(0, 3)
              : HOSTS;
        this.never(
          staying.some((each) => !this.runs(each, quorum)),
          `${unit} stopped beside another member`,
        );
      }
      this.stopped.add(`${host} ${unit}`);
      this.did.push(`stop ${host} ${unit}`);
    }
  }

  private forget(from: keyof ShrinkingCloud['members'], host: string, quorum?: Quorum): void {
    this.never(quorum !== undefined && this.runs(host, quorum), `${from} forgot the running ${host}`);
    this.members[from].delete(host);
    this.did.push(`${from} forgets ${host}`);
  }

  private change(host: string, text: string): string | undefined {
    const actions: readonly (readonly [RegExp, (first: string, second: string) => unknown])[] = [
      [/^stop_units (.+)$/m, (units) => this.stop(host, units.replaceAll("'", '').split(' '))],
      [/systemctl stop pacemaker/, () => this.stop(host, ['pacemaker'])],
      [/mv -fT .*\/hastack\/removed$/m, () => this.marked.add(host)],
      [/reweight-subtree (\w+) 0/, (name) => Object.assign(this.osds.get(name) ?? {}, { weight: 0 })],
      [/ask osd purge \d+\nask osd crush remove (\w+)/, (name) => this.purge(name)],
      [/ask mon rm (\w+)/, (name) => this.forget('ceph-mon', name, 'ceph-mon')],
      [/member remove id-(\w+)/, (name) => this.forget('etcd', name, 'etcd')],
      [/cluster\/kick (\w+) (\w+)/, (schema, name) => this.forget(schema as 'OVN_Northbound', name, 'ovn')],
      [
        /forget_cluster_node rabbit@(\w+)/,
        (name) => [this.forget('rabbitmq', name, 'rabbitmq'), (this.lacksQueueReplicas = true)],
      ],
      [/rabbitmqctl -q eval_file/, () => (this.lacksQueueReplicas = false)],
      [/swift_rings.py apply/, () => (this.swiftRounds -= 1)],
      [
        /update_host --currenthost '(\w+)@rbd#rbd' --newhost 'srv\d@rbd#rbd'/,
        (name) => [(this.volumes = []), this.forget('cinder', name)],
      ],
      [/heat-manage service clean/, () => this.forget('heat', this.leaving)],
      [
        /crm_node --force --remove (\w+)/,
        (name) => [this.never(!this.deployed, 'node deleted early'), this.forget('pacemaker', name)],
      ],
    ];
    for (const [pattern, act] of actions) {
      const [found, first = '', second = ''] = pattern.exec(text) ?? [];
      if (found === undefined) continue;
      act(first, second);
      return '';
    }
    return undefined;
  }

  private purge(host: string): void {
    this.never(this.osds.get(host)?.data !== 0, 'OSDs purged with data');
    this.osds.delete(host);
    this.did.push(`ceph purges ${host}`);
  }

  private read(host: string, text: string): string {
    const lines = (of: keyof ShrinkingCloud['members'], line: (name: string) => string): string =>
      [...this.members[of]].map(line).join('\n');
    const lock = /echo (taken|renewed|released)/.exec(text)?.[1];
    const [, schema, port] = /cluster\/status (OVN_(N)orthbound|OVN_Southbound)$/m.exec(text) ?? [];
    if (lock !== undefined) return lock;
    if (text.includes('END_OF_CHECK_'))
      return Array.from({ length: 99 }, (_, index) => `${index} ${this.healthy ? 0 : 1} said`).join('\n');
    if (text.includes('echo marked')) return this.marked.has(host) ? 'marked\n' : '';
    if (text.includes('list --uuid --name')) return this.domains.map((name) => `guest ${name}`).join('\n');
    if (text.includes('osd df tree')) return this.ceph();
    if (text.includes('mon dump')) return lines('ceph-mon', (name) => `${name} 1`);
    if (text.includes('member list'))
      return lines('etcd', (name) => `id-${name}, started, ${name}, https://${address(name)}:2380, x, false`);
    if (text.includes('nodes?columns=name'))
      return `${lines('rabbitmq', (name) => `${name} 1`)}\n${this.lacksQueueReplicas ? 'missing rabbit@srv4 12' : ''}`;
    if (schema !== undefined)
      return `Leader: self\n${lines(schema as 'OVN_Northbound', (name) => `    ${name} (${name} at ssl:${address(name)}:${port ? 6643 : 6644})`)}`;
    if (text.includes('swift_rings.py plan') && this.swiftRounds > 0)
      return `change round ${this.swiftRounds}\nhealth 75 moving`;
    if (text.includes('swift_rings.py health')) return 'health 0 version 3';
    if (text.includes('cinder.services'))
      return [...this.volumes, lines('cinder', (name) => `service\t${name}@rbd\tcinder-volume`)].join('\n');
    if (text.includes('heat.service'))
      return lines('heat', (name) => `${name}\t${name === this.leaving ? 'down' : 'up'}`);
    if (text.includes('<node(_state)? ')) return lines('pacemaker', (name) => `<node id="1" uname="${name}"/>`);
    return '';
  }

  private ceph(): string {
    const own = this.osds.get(this.leaving);
    if (own?.weight === 0 && own.data > 0) own.data -= 1;
    const nodes = [...this.osds].flatMap(([name, { weight }]) => {
      const id = Number(name.slice(3));
      const status = this.stopped.has(`${name} ceph-osd.target`) ? 'down' : 'up';
      return [
        { id: -id, name, type: 'host', children: [id] },
        {
          id,
          name: `osd.${id}`,
          type: 'osd',
          status,
          crush_weight: weight,
          reweight: 1,
          kb: 1000,
          kb_used: this.cephUsed,
        },
      ];
    });
    const moving = own?.weight === 0 && own.data > 0;
    const groups = {
      pg_summary: { num_pg_by_state: [{ name: moving ? 'active+remapped+backfilling' : 'active+clean', num: 8 }] },
    };
    return `${[{ nodes }, [{ size: 3 }], groups].map((each) => JSON.stringify(each)).join('\n')}\n${(own?.data ?? 0) > 0 ? 'needed' : 'safe'}\n`;
  }
}
