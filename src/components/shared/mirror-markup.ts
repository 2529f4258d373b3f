// The elements of Pacemaker's configuration that everything about the mirror is written with.
import { markup } from '../../formats/xml-write.ts';
import type { Markup } from '../../formats/xml-write.ts';
import { pairs } from '../../resources/pacemaker.ts';

export interface Told {
  readonly resources: readonly Markup[];
  readonly constraints: readonly Markup[];
}

export function attributes(id: string, values: Readonly<Record<string, string>>): Markup {
  return markup('instance_attributes', { id: `${id}-options` }, pairs(`${id}-options`, values));
}

export function operations(
  id: string,
  all: readonly (Readonly<Record<string, string>> & { readonly name: string })[],
): Markup {
  return markup(
    'operations',
    {},
    all.map((each) => markup('op', { id: [id, each.name, each['role']].filter(Boolean).join('-'), ...each })),
  );
}
