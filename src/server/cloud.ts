// The cloud behind the cluster, as its administrator sees it: one log-in that is kept, and lists that are asked now and then however
// many people look. When the cloud does not answer, what is known stays, with its time and the reason.
import type { Instances } from '../console/contract/instances.ts';
import { inOrder } from '../console/search.ts';
import type { Clock } from '../model/clock.ts';
import { HastackError } from '../model/error.ts';
import type { InstanceAct } from '../model/operator-act.ts';
import { httpClient } from '../net/http.ts';
import { isStatus } from '../openstack/api-error.ts';
import { listComputeHosts } from '../openstack/compute-hosts.ts';
import type { ComputeHost } from '../openstack/compute-hosts.ts';
import { freeMemoryMiB } from '../openstack/free-memory.ts';
import { actOnInstance, projectNames, screenOf } from '../openstack/instances.ts';
import type { CloudInstance } from '../openstack/instances.ts';
import { whoIs } from '../openstack/session.ts';
import type { Session } from '../openstack/session.ts';
import { cloudAccessOf } from '../operations/cloud/cloud-objects.ts';
import type { CloudAccess } from '../operations/cloud/cloud-objects.ts';
import { identityWish, keptIdentity, NO_RENEWAL } from '../run/identity/identity.ts';
import { KeptSession } from '../operations/cloud/kept-session.ts';
import { observe } from '../run/observation.ts';
import type { RunInput } from '../run/run.ts';
import type { Password, PasswordTrouble, Visitor } from './access.ts';
import { KeptAnswer } from './kept-answer.ts';
import { KnownInstances } from './known-instances.ts';

export interface Machines {
  readonly found: readonly ComputeHost[];
  /** Why nothing newer is known. */
  readonly trouble: string | null;
}

interface InstanceList extends Instances {
  /** With the project's name in place of its id. */
  readonly found: readonly CloudInstance[];
}

interface Capacity {
  /** Schedulable MiB of each compute host that is up and enabled. */
  readonly freeMemory: ReadonlyMap<string, number>;
  readonly trouble: string | null;
}

/** Undefined: it has no Keystone, or this machine has no secrets of it. */
export async function cloudOf(input: RunInput): Promise<Cloud | undefined> {
  const { deployed, secrets } = await observe(input);
  if (secrets === undefined) return undefined;
  const identity = keptIdentity(identityWish(input, deployed, NO_RENEWAL), secrets);
  const access = cloudAccessOf({ input, context: { cluster: input.cluster, deployed, identity } });
  return access === undefined ? undefined : new Cloud(access);
}

export class Cloud {
  readonly #access: CloudAccess;
  readonly #clock: Clock;
  readonly #kept: KeptSession;
  readonly #known: KnownInstances;
  readonly #instances: KeptAnswer<InstanceList>;
  readonly #capacity: KeptAnswer<Capacity>;
  readonly #machines: KeptAnswer<Machines>;

  constructor(access: CloudAccess) {
    this.#access = access;
    this.#clock = access.clock;
    this.#kept = new KeptSession(access);
    this.#known = new KnownInstances(access.clock, access.signal);
    this.#instances = new KeptAnswer(access.clock, async (before) => this.#askInstances(before));
    this.#capacity = new KeptAnswer(access.clock, async () => this.#askCapacity());
    this.#machines = new KeptAnswer(access.clock, async (before) => this.#askMachines(before));
  }

  async instances(): Promise<Instances> {
    const { at, instances, trouble } = await this.#instances.now();
    return { at, instances, trouble };
  }

  async instanceDetails(): Promise<Pick<InstanceList, 'found' | 'trouble'>> {
    return this.#instances.now();
  }

  async capacity(): Promise<Capacity> {
    return this.#capacity.now();
  }

  /** Hosts that run instances. */
  async machines(): Promise<Machines> {
    return this.#machines.now();
  }

  async act(id: string, act: InstanceAct): Promise<void> {
    await this.#ordered(async (session) => actOnInstance(session, id, act));
    this.changed();
  }

  async screen(id: string): Promise<string> {
    return this.#ordered(async (session) => screenOf(session, id));
  }

  /** By his roles in the project admin: an admin may act, a reader may look. His token is not kept. */
  async visitor(given: Password): Promise<Visitor | PasswordTrouble> {
    const { login, clock, trust, signal } = this.#access;
    const client = httpClient({ clock, trust, connection: 'fresh' });
    try {
      const { name, roles } = await whoIs(client, { ...given, url: login.url, project: { name: 'admin' } }, signal);
      const whole = given.domain.toLowerCase() === 'default' ? name : `${name}@${given.domain}`;
      // It becomes one word in locks and notes on the hosts.
      const shown = whole.replaceAll(/[\s\p{C}]/gu, '_');
      if (roles.includes('admin')) return { name: shown, role: 'act' };
      return roles.includes('reader') ? { name: shown, role: 'look' } : 'wrong';
    } catch (error) {
      return isStatus(error, 400, 401, 403, 404) ? 'wrong' : 'silent';
    } finally {
      await client.close();
    }
  }

  /** Whoever asks next wants to see what was done. */
  changed(): void {
    this.#instances.changed();
    this.#machines.changed();
    this.#capacity.changed();
  }

  async close(): Promise<void> {
    await this.#kept.close();
  }

  async #ordered<T>(order: (session: Session) => Promise<T>): Promise<T> {
    try {
      return await this.loggedIn(order);
    } catch (error) {
      throw new HastackError({
        code: isStatus(error, 400, 403, 404, 409) ? 'refused' : 'unreachable',
        message: reasonOf(error),
        hint: 'nothing was changed',
        cause: error,
      });
    }
  }

  async #askInstances(before: InstanceList | undefined): Promise<InstanceList> {
    try {
      const [listed, projects] = await this.loggedIn(async (session) =>
        Promise.all([this.#known.refreshed(session), projectNames(session, this.#access.signal)]),
      );
      const found = listed.map((each) => ({ ...each, project: projects.get(each.project) ?? each.project }));
      const instances = found.map((each) => ({
        id: each.id,
        name: each.name,
        project: each.project,
        host: each.host ?? null,
        status: each.status,
        task: each.task ?? null,
        flavor: each.flavor,
        processors: each.processors,
        memoryMiB: each.memoryMiB,
        addresses: [...each.addresses],
        created: each.created,
        ...(each.pin && { pin: each.pin }),
      }));
      return { at: new Date(this.#clock.now()).toISOString(), instances: inOrder(instances), found, trouble: null };
    } catch (error) {
      return { at: null, instances: [], found: [], ...before, trouble: reasonOf(error) };
    }
  }

  async #askMachines(before: Machines | undefined): Promise<Machines> {
    try {
      const found = await this.loggedIn(async (session) => listComputeHosts(session, this.#access.signal));
      return { found, trouble: null };
    } catch (error) {
      return { found: [], ...before, trouble: reasonOf(error) };
    }
  }

  async #askCapacity(): Promise<Capacity> {
    try {
      const freeMemory = await this.loggedIn(async (session) =>
        freeMemoryMiB(session, await listComputeHosts(session, this.#access.signal)),
      );
      return { freeMemory, trouble: null };
    } catch (error) {
      return { freeMemory: new Map(), trouble: reasonOf(error) };
    }
  }

  get signal(): AbortSignal | undefined {
    return this.#access.signal;
  }

  async loggedIn<T>(act: (session: Session) => Promise<T>): Promise<T> {
    return this.#kept.loggedIn(act);
  }
}

function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
