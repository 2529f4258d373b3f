// What the spec gave to people and projects in the cloud the last time, where the cloud cannot say who gave it: memberships, roles,
// keys, and limits one by one. So it is kept here, and taken away when the spec no longer gives it. `cloud-rights.json` in the state.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { OBJECT_KINDS, keyOf } from '../model/cloud-objects.ts';
import type { CloudObject, ObjectKind } from '../model/cloud-objects.ts';
import { writePrivate } from './state-directory.ts';
import { readStateJson } from './state-json.ts';

export type Right = Pick<CloudObject, 'kind' | 'key'>;

const Rights = z.array(z.object({ kind: z.enum(OBJECT_KINDS), key: z.string() }));

const KINDS: readonly ObjectKind[] = ['membership', 'role', 'key pair', 'quota'];

export function isRight({ kind }: Right): boolean {
  return KINDS.includes(kind);
}

/** A quota is as many as it has limits: `Default/physics/instances`. */
export function rightsIn(objects: readonly CloudObject[]): readonly Right[] {
  return objects
    .filter(isRight)
    .flatMap(({ kind, key, fields }): readonly Right[] =>
      kind === 'quota'
        ? Object.keys(fields).map((limit) => ({ kind, key: `${key}/${keyOf(limit)}` }))
        : [{ kind, key }],
    );
}

/** Empty where it was never kept: then nothing is taken away. */
export function givenRights(stateRoot: string): readonly Right[] {
  const file = join(stateRoot, 'cloud-rights.json');
  if (!existsSync(file)) return [];
  return readStateJson(file, Rights, 'rights removed from the spec since the last apply are not revoked');
}

export function keepRights(stateRoot: string, rights: readonly Right[]): void {
  const kept = rights.map(({ kind, key }) => ({ kind, key }));
  writePrivate(join(stateRoot, 'cloud-rights.json'), `${JSON.stringify(kept, null, 1)}\n`);
}
