// Writes valkey.conf and sentinel.conf from the section '' of a ConfigTree: one directive a line, a list repeats it.
// A value is the directive's arguments, written as they are. Manual: https://valkey.io/topics/valkey.conf/
import { flatOptions, onlySection, scalarText, unwritable } from './config-tree.ts';
import type { ConfigTree } from './config-tree.ts';

const FORMAT = "Valkey's configuration";

export function writeValkeyConf(tree: ConfigTree): string {
  return flatOptions(onlySection(tree, FORMAT))
    .map(({ key, value }) => {
      if (!/^[a-z][a-z0-9-]*(?: [a-z0-9-]+)*$/.test(key)) {
        throw unwritable(FORMAT, `\`${key}\``, 'a directive has lower-case letters, digits and dashes only');
      }
      const text = scalarText(value, { yes: 'yes', no: 'no' });
      if (/[\0\r\n]/.test(text)) throw unwritable(FORMAT, `\`${key}\``, 'a value has no line break');
      return `${key} ${text === '' ? '""' : text}\n`;
    })
    .join('');
}
