// A project's account in the object store, as an administrator sees it. Swift and the RADOS Gateway answer alike.
// Upstream: https://docs.openstack.org/api-ref/object-store/#accounts, and Swift's middleware manual, "Account Quotas"
import { isStatus } from './api-error.ts';
import type { Session } from './session.ts';

export interface ObjectAccount {
  readonly containers: number;
  readonly objects: number;
  /** MiB; -1: no limit. */
  readonly quota: number;
}

interface Caller {
  readonly session: Session;
  readonly signal?: AbortSignal | undefined;
}

const MIB = 2 ** 20;
const QUOTA = 'account-meta-quota-bytes';
const UNUSED: ObjectAccount = { containers: 0, objects: 0, quota: -1 };

/** Undefined: the cloud has no object store in which this session may open other accounts. */
export async function readAccount({ session, signal }: Caller, project: string): Promise<ObjectAccount | undefined> {
  if (session.opensAccounts !== true) return undefined;
  try {
    const call = { method: 'HEAD', path: '', account: project, signal } as const;
    const headers = await session.request<Readonly<Record<string, string>>>('object', call);
    const bytes = headers[`x-${QUOTA}`];
    return {
      containers: Number(headers['x-account-container-count'] ?? 0),
      objects: Number(headers['x-account-object-count'] ?? 0),
      quota: bytes === undefined ? -1 : Math.ceil(Number(bytes) / MIB),
    };
  } catch (error) {
    // The gateway answers 403 for a project that has never used it.
    if (isStatus(error, 403, 404)) return UNUSED;
    throw error;
  }
}

export async function setAccountQuota(
  { session, sessionIn, signal }: Caller & { readonly sessionIn: (project: string) => Promise<Session> },
  project: string,
  mib: number,
): Promise<void> {
  if (session.opensAccounts !== true)
    throw new Error('objectStorage needs an object store, and an administrator with the role ResellerAdmin');
  const headers = mib < 0 ? { [`x-remove-${QUOTA}`]: 'x' } : { [`x-${QUOTA}`]: String(Math.round(mib * MIB)) };
  const set = async () => session.request('object', { method: 'POST', path: '', account: project, headers, signal });
  try {
    await set();
  } catch (error) {
    if (!isStatus(error, 403)) throw error;
    // The gateway creates an account with the first request from inside its project.
    await (await sessionIn(project)).request('object', { method: 'HEAD', path: '', signal });
    await set();
  }
}
