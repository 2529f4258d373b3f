// Cached tokens and sessions.
import * as value from '../schema/values.ts';
import { service } from './service.ts';
import { LITTLE_MEMORY } from './shared.ts';

const MANUAL = 'memcached(1)';

/** What `config` may set. The clients, the firewall and the unit rely on the address, port, protocol, user and PID file. */
export const TUNABLE_FLAGS: readonly string[] = 'b c C f F I k L m M n o r R t v X'.split(' ');

export default service({
  title: 'memcached',
  files: ['memcached.conf', 'memcached.service'],
  overrideLimit: `memcached.conf takes these flags, without a dash or a section: ${TUNABLE_FLAGS.join(', ')}. Its flag c also sets the limit on open files, in place of LimitNOFILE.`,
  options: { memory: value.size.optional().describe('Memory for cached items, per host.') },
  profiles: [
    { for: 'small', set: { memory: 128 }, why: 'few tokens at a time', source: MANUAL },
    { for: 'large', set: { memory: 2048 }, why: 'tokens of many users for an hour', source: MANUAL },
    { for: 'vdi', set: { memory: 1024 }, why: 'as many log-ins at a time', source: MANUAL },
    { for: 'twin', set: { memory: 64 }, why: LITTLE_MEMORY },
  ],
});
