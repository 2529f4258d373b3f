// hastack init --from-hosts: `debian@10.10.1.11,10.10.1.12` → what these servers answer to the questions of init.
import { join } from 'node:path';
import { HastackError } from '../model/error.ts';
import type { SeenAnswers } from '../spec/wizard/seen-servers.ts';
import type { World } from './world.ts';

export interface LookedAt extends SeenAnswers {
  readonly user: string;
}

export async function lookAtHosts(world: World, text: string): Promise<LookedAt> {
  const { user, addresses } = targetsIn(text);
  const [{ seenServersFlow }, { answersOf }] = await Promise.all([
    import('../operations/init/seen-servers.ts'),
    import('../spec/wizard/seen-servers.ts'),
  ]);
  const name = `hastack-init-${Buffer.from(world.randomBytes(8)).toString('hex')}`;
  const servers = await seenServersFlow({
    addresses,
    ssh: { user, port: 22, sudo: user !== 'root' },
    scratch: join(world.env['TMPDIR'] ?? '/tmp', name),
    clock: world.clock,
    signal: world.interruptible(),
  });
  return { ...answersOf(servers), user };
}

/** A user that is named once counts for those after it. */
function targetsIn(text: string): { readonly user: string; readonly addresses: readonly string[] } {
  const parts = text.split(',').map((part) => part.trim().split('@'));
  const users = [...new Set(parts.flatMap((part) => (part.length === 2 ? (part[0] ?? '') : [])))];
  const addresses = parts.map((part) => part.at(-1) ?? '');
  const wrong = addresses.find((address) => !/^[A-Za-z0-9][\w.:-]*$/.test(address));
  const again = addresses.find((address, index) => addresses.indexOf(address) < index);
  const [user = 'root'] = users;
  if (wrong !== undefined || !/^[a-z_][\w.-]*$/i.test(user))
    throw misused(`--from-hosts ${JSON.stringify(text)} is no list of servers`, 'write root@10.10.1.11,10.10.1.12');
  if (again !== undefined) throw misused(`--from-hosts names ${again} twice`, 'name each server once');
  if (users.length > 1)
    throw misused(`--from-hosts has the users ${users.join(' and ')}`, 'hastack logs in to all servers as one user');
  return { user, addresses };
}

function misused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}
