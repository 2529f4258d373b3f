// Writes Debian's /etc/memcached.conf: one flag a line, named without its dash. `true` writes a bare flag, `false` none.
// The start script hands the lines to root's shell, so a value that is more than a plain word is a HastackError.
// Manual: memcached(1); /usr/share/memcached/scripts/systemd-memcached-wrapper
import type { OptionTable } from './config-tree.ts';
import { unwritable } from './config-tree.ts';

const SWITCHES = 'CFkLMrvX';

export function writeMemcachedConf(options: OptionTable): string {
  return Object.entries(options)
    .flatMap(([flag, values]) => [values].flat().map((value) => line(flag, value)))
    .join('');
}

function line(flag: string, value: unknown): string {
  const refuse = (why: string): never => {
    throw unwritable('memcached.conf', `\`${flag}\``, why);
  };
  if (SWITCHES.includes(flag)) {
    if (typeof value !== 'boolean') refuse('this flag is true or false');
    return value === true ? `-${flag}\n` : '';
  }
  if (typeof value === 'boolean' || !/^[\w/][\w.,=:/-]*$/.test(String(value)))
    refuse('its value is a number or one word');
  return `-${flag} ${String(value)}\n`;
}
