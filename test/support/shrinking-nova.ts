// The Nova and Neutron of shrinking-cloud.ts. A live migration ends at once; a cold one waits for its confirmation.
import type { ApiCall } from '../../src/openstack/session.ts';

interface Cloud {
  readonly did: string[];
  readonly stopped: ReadonlySet<string>;
  never(happened: boolean, what: string): void;
}

interface Migration {
  readonly instance_uuid: string;
  readonly migration_type: string;
  readonly source_compute: string;
  readonly uuid?: string;
  status: string;
}

export class ShrinkingNova {
  guests = [
    { id: 'web', status: 'ACTIVE', host: 'srv1' },
    { id: 'desktop', status: 'SHUTOFF', host: 'srv1' },
    { id: 'mail', status: 'ACTIVE', host: 'srv2' },
  ];
  readonly migrations: Migration[] = [];
  /** `nova-srv1`; the agents `srv1` and `agent-srv1`, which both lose their host when one is deleted. */
  readonly records: Set<string>;
  freeMiB = 8192;
  readonly disabled = new Set<string>();
  readonly #cloud: Cloud;

  constructor(hosts: readonly string[], cloud: Cloud) {
    this.records = new Set(hosts.flatMap((host) => [`nova-${host}`, host, `agent-${host}`]));
    this.#cloud = cloud;
  }

  holds(host: string): boolean {
    const open = this.migrations.some(({ status }) => status === 'finished');
    return open || this.guests.some((guest) => guest.host === host);
  }

  answer({ method = 'GET', path, body }: ApiCall): unknown {
    const [, kind, id = ''] = path.split(/[/?]/);
    if (method === 'PUT') return this.disabled.add(id);
    if (method === 'DELETE') return this.#delete(id);
    if (method === 'POST') return this.#act(id, Object.keys(body as object)[0] ?? '');
    if (kind === 'resource_providers') return { total: this.freeMiB, reserved: 0, allocation_ratio: 1, usages: {} };
    const servers = this.guests.map(({ id: name, status, host }) => ({
      id: name,
      name,
      status,
      flavor: { ram: 1024 },
      addresses: {},
      'OS-EXT-SRV-ATTR:host': host,
    }));
    const list = (prefix: string) =>
      [...this.records]
        .filter((each) => each.startsWith(prefix))
        .map((each) => ({
          id: each,
          host: each.slice(prefix.length),
          binary: prefix,
          state: 'up',
          status: this.disabled.has(each) ? 'disabled' : 'enabled',
        }));
    return {
      servers,
      server: servers.find((each) => each.id === id),
      services: list('nova-'),
      agents: [...this.records]
        .filter((each) => !each.startsWith('nova-'))
        .map((each) => {
          const host = each.replace('agent-', '');
          return { id: each, host: this.records.has(host) && this.records.has(`agent-${host}`) ? host : 'deleted' };
        }),
      hypervisors: list('nova-').map(({ host }) => ({ id: host, service: { host } })),
      migrations: this.migrations.filter((each) => !id.startsWith('instance_uuid') || id.includes(each.instance_uuid)),
    };
  }

  #act(id: string, action: string): void {
    const guest = this.guests.find((each) => each.id === id);
    if (guest === undefined) throw new Error(`no instance ${id}`);
    const needs = { 'os-migrateLive': 'ACTIVE', migrate: 'SHUTOFF', confirmResize: 'VERIFY_RESIZE' }[action];
    this.#cloud.never(guest.status !== needs, `${action} of ${id}, which is ${guest.status}`);
    this.#cloud.never(!this.disabled.has('nova-srv1'), `${action} from a host that takes new instances`);
    this.#cloud.did.push(`${action} ${id}`);
    const record = { instance_uuid: id, source_compute: guest.host, uuid: id };
    if (action === 'confirmResize') {
      guest.status = 'SHUTOFF';
      for (const each of this.migrations) if (each.instance_uuid === id) each.status = 'confirmed';
      return;
    }
    const isCold = action === 'migrate';
    this.migrations.push({
      ...record,
      migration_type: isCold ? 'migration' : 'live-migration',
      status: isCold ? 'finished' : 'completed',
    });
    Object.assign(guest, { host: 'srv3', status: isCold ? 'VERIFY_RESIZE' : 'ACTIVE' });
  }

  #delete(id: string): void {
    const [kind, host = id] = id.split('-');
    const unit = kind === 'nova' ? 'nova-compute' : 'ovn-controller';
    this.#cloud.never(!this.#cloud.stopped.has(`${host} ${unit}`), `${id} deleted while it runs, so it comes back`);
    this.#cloud.did.push(`delete ${id}`);
    this.records.delete(id);
  }
}
