// What makes, changes and removes one kind of object. Whatever is not done in the one request that makes an object is a
// field like any other, so that a run that was stopped in between is finished by the next one.
import type { FieldChange, FoundObject, Value, WantedObject } from '../../model/cloud-objects.ts';
import type { Clock } from '../../model/clock.ts';
import type { HttpRequest } from '../../net/http.ts';
import type { OwnedKind } from '../../openstack/owned-kinds.ts';
import { removeOwned } from '../../openstack/owned.ts';
import type { Service, Session } from '../../openstack/session.ts';
import type { Ids } from './ids.ts';
import { descriptionWith, notesFor } from './mark.ts';
import type { Mark } from './mark.ts';
import { COMPUTE_VERSION } from './raw.ts';

/** Calls `convert` once the Glance hosts are known to have the disk space, and rejects if they lack it. */
export type ConversionGuard = (
  image: { readonly name: string; readonly file: string } & Pick<WantedObject, 'at'>,
  convert: () => Promise<string>,
) => Promise<string>;

export interface Making {
  readonly session: Session;
  /** For what only can be made from within a project. */
  readonly sessionIn: (project: string) => Promise<Session>;
  readonly ids: Ids;
  readonly mark: Mark;
  readonly clock: Clock;
  /** Of a new user, by its key. */
  readonly passwordOf: (key: string) => string;
  /** Where images are kept while they are fetched. */
  readonly scratch: string;
  /** Glance stores images in Ceph, where only raw ones can be cloned. */
  readonly imagesInCeph: boolean;
  /** The spec has none, so one in the catalogue is switched off or somebody else's, and is not asked. */
  readonly lacksAodh?: boolean | undefined;
  readonly guardConversion?: ConversionGuard | undefined;
  /** What the operator has to do outside of the cloud. */
  readonly tell: (message: string) => void;
  readonly signal?: AbortSignal | undefined;
}

export interface Maker {
  /** Resolves with the id. */
  readonly create: (making: Making, object: WantedObject) => Promise<string>;
  /** Absent: such objects have nothing to change. */
  readonly update?: (making: Making, change: Update) => Promise<void>;
  /** Absent: hastack never removes it by itself. */
  readonly remove?: (making: Making, found: FoundObject) => Promise<void>;
}

export interface Update {
  readonly object: WantedObject;
  readonly found: Pick<FoundObject, 'id' | 'made'>;
  readonly fields: readonly FieldChange[];
}

type Method = NonNullable<HttpRequest['method']>;

/** `network POST /networks`, with the body. */
export async function send<T = unknown>(
  { session, signal }: Pick<Making, 'session' | 'signal'>,
  request: `${Service} ${Method} /${string}`,
  body?: unknown,
): Promise<T> {
  const [service, method, path] = request.split(' ', 3) as [Service, Method, string];
  const version = service === 'compute' ? { version: COMPUTE_VERSION } : {};
  return session.request<T>(service, { method, path, body, signal, ...version });
}

/** Deletes an object if it still has hastack's mark. */
export async function removeMarked({ session, mark, signal }: Making, kind: OwnedKind, id: string): Promise<void> {
  await removeOwned(session, { kind, id, owner: { mark }, signal });
}

/** The description of a new object: the mark, with the name in the spec. */
export function descriptionFor({ mark }: Making, key: string): string {
  return descriptionWith(mark, notesFor(key));
}

/** The new values of what changed, by the words of the service. Fields without one are left out. */
export function renamed(fields: readonly FieldChange[], words: Readonly<Record<string, string>>) {
  return Object.fromEntries(
    fields.flatMap(({ field, to }) => (words[field] === undefined ? [] : [[words[field], to] as const])),
  );
}

export function textIn(value: Value | undefined): string {
  return typeof value === 'string' ? value : '';
}

export function textsIn(value: Value | undefined): readonly string[] {
  return Array.isArray(value) ? value.map(String) : [];
}

export function propertiesIn(value: Value | undefined): Readonly<Record<string, string>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Record<string, string>) : {};
}

/** What a new object has not got yet, as changes. */
export function changesFromNothing(object: WantedObject, names: readonly string[]): readonly FieldChange[] {
  return names.flatMap((field) => {
    const to = object.fields[field];
    return to === undefined || to === null ? [] : [{ field, from: null, to }];
  });
}
