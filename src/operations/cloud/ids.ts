// Ids in the cloud by kind and name: of what was found, and of what this run makes. What a spec names and nothing has is an
// error with its place in the spec.
import { objectName } from '../../model/cloud-objects.ts';
import type { FoundObject, ObjectKind, WantedObject } from '../../model/cloud-objects.ts';
import { HastackError } from '../../model/error.ts';

/** Where the spec refers to it; what is removed stands nowhere any more. */
type Referring = Partial<Pick<WantedObject, 'at'>>;

export class Ids {
  private readonly known: Map<string, string>;
  private readonly roles: ReadonlyMap<string, string>;

  /** `roles`: ids by the names of Keystone's roles. */
  constructor(found: readonly FoundObject[], roles: ReadonlyMap<string, string>) {
    // Of several with one name, hastack's own is meant.
    const ownLast = found.toSorted((a, b) => Number(a.made) - Number(b.made));
    this.known = new Map(ownLast.map(({ kind, key, id }) => [`${kind} ${key}`, id]));
    this.roles = roles;
  }

  add(kind: ObjectKind, key: string, id: string): void {
    this.known.set(`${kind} ${key}`, id);
  }

  find(kind: ObjectKind, key: string): string | undefined {
    return this.known.get(`${kind} ${key}`);
  }

  /** `by`: the object that refers to it. */
  get(kind: ObjectKind, key: string, by: Referring): string {
    return this.find(kind, key) ?? missing(objectName({ kind, key }), by);
  }

  role(name: string, by: Referring): string {
    return this.roles.get(name) ?? missing(`role ${name}`, by);
  }

  /** Of the project itself, else one of the administrator's that others may use. */
  network(project: string, name: string, by: Referring): string {
    return this.find('network', `${project}/${name}`) ?? this.get('network', name, by);
  }
}

function missing(what: string, { at }: Referring): never {
  throw new HastackError({
    code: 'refused',
    message: `the cloud has no ${what}`,
    hint: 'describe it in the file, or correct the name',
    ...(at === undefined ? {} : { at }),
  });
}
