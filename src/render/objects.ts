// What would change in what the cloud holds, as text: a line for each object, with what is in those that go. Pure.
import { plural } from '../lib/text.ts';
import { changeName, isRemoval, objectName, removalText } from '../model/cloud-objects.ts';
import type { FieldChange, ObjectChange, Retained, Value } from '../model/cloud-objects.ts';
import { printable } from './style.ts';
import type { Style } from './style.ts';

export function renderObjects(changes: readonly ObjectChange[], style: Style): string {
  if (changes.length === 0) return 'What the cloud holds: nothing to change.\n';
  const lines = changes.map((change) => {
    if (change.action === 'create') return `  ${style.green('+')} ${printable(changeName(change))}`;
    if (isRemoval(change))
      return `  ${style.red(change.blocked === undefined ? '-' : '!')} ${printable(removalText(change))}`;
    const fields = change.fields.map(fieldText).join(', ');
    return `  ${style.yellow('~')} ${printable(changeName(change))}${style.dim(`  ${printable(fields)}`)}`;
  });
  return `${[style.bold('what the cloud holds'), ...lines, '', `Cloud: ${countText(changes)}.`].join('\n')}\n`;
}

export function renderRetained(retained: readonly Retained[]): string {
  const lines = retained.map(({ found, until }) => `  ${printable(objectName(found))}: kept until ${until}\n`);
  return lines.length === 0 ? '' : `No longer in the spec:\n${lines.join('')}\n`;
}

function countText(changes: readonly ObjectChange[]): string {
  const words = {
    create: 'to create',
    update: 'to update',
    delete: 'to delete',
    disable: 'to disable',
    blocked: 'blocked',
  } as const;
  return (['create', 'update', 'disable', 'delete', 'blocked'] as const)
    .flatMap((action) => {
      const count = changes.filter(
        (change) => (isRemoval(change) && change.blocked !== undefined ? 'blocked' : change.action) === action,
      ).length;
      return count === 0 ? [] : [`${plural(count, 'object')} ${words[action]}`];
    })
    .join(', ');
}

function fieldText({ field, from, to }: FieldChange): string {
  return `${field}: ${valueText(from)} → ${valueText(to)}`;
}

function valueText(value: Value): string {
  if (value === null) return 'none';
  return typeof value === 'string' ? value : JSON.stringify(value);
}
