// One log-in at the cloud, kept for as long as somebody works with it.
import { steadyHttpClient } from '../../net/steady-http.ts';
import type { HttpClient } from '../../net/http.ts';
import { isStatus } from '../../openstack/api-error.ts';
import { openSession } from '../../openstack/session.ts';
import type { Session } from '../../openstack/session.ts';
import type { CloudAccess } from './cloud-objects.ts';

export class KeptSession {
  readonly #access: CloudAccess;
  readonly #client: HttpClient;
  #session: Promise<Session> | undefined;

  constructor(access: CloudAccess) {
    this.#access = access;
    this.#client = steadyHttpClient({ clock: access.clock, trust: access.trust });
  }

  /** A token ends after hours, or with its keys: then once more with a new one. */
  async loggedIn<T>(act: (session: Session) => Promise<T>): Promise<T> {
    this.#session ??= this.#open();
    try {
      return await act(await this.#session);
    } catch (error) {
      this.#session = undefined;
      if (!isStatus(error, 401)) throw error;
      this.#session = this.#open();
      return act(await this.#session);
    }
  }

  async close(): Promise<void> {
    await this.#client.close();
  }

  #open(): Promise<Session> {
    return openSession(this.#client, this.#access.login, this.#access.signal);
  }
}
