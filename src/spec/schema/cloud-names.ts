// Words that the schemas of what a cloud holds share.
import { z } from 'zod';
import { MEANT } from './meant.ts';

/** As Keystone, Nova and Neutron take names. */
export const objectName = z.string().min(1).max(255);

/** Students and staff often go by numbers: a number is taken as its text. */
export const personName = z
  .union([objectName, z.number()])
  .transform(String)
  .meta({ title: 'a name', examples: ['anna'] })
  .register(MEANT, { meant: (text) => (text.includes(' ') ? 'Put a comma after each name.' : undefined) });

export function named<T extends z.ZodType>(item: T, title: string, example: string) {
  return z
    .record(objectName, item)
    .optional()
    .meta({ title, examples: [example] });
}
