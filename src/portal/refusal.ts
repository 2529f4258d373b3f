// What a user is told when a request fails. Messages of the cloud name internal addresses, and go only to the journal.
import { PORTAL_REFUSALS } from '../model/portal-refusal.ts';
import type { PortalRefusal } from '../model/portal-refusal.ts';
import { ApiError } from '../openstack/api-error.ts';
import { reasonOf } from './journal.ts';

const BY_STATUS: Readonly<Record<number, PortalRefusal>> = { 403: 'forbidden', 404: 'not-found', 409: 'conflict' };

export class Refusal extends Error {
  readonly code: PortalRefusal;
  readonly status: number;

  constructor(code: PortalRefusal, cause?: unknown) {
    super(cause === undefined ? code : `${code}: ${reasonOf(cause)}`);
    this.code = code;
    this.status = PORTAL_REFUSALS[code];
  }
}

export function refusalFor(error: unknown): Refusal {
  if (error instanceof Refusal) return error;
  return new Refusal((error instanceof ApiError ? BY_STATUS[error.status] : undefined) ?? 'unavailable', error);
}
