// The last check before a host goes down: libvirt runs no guest there, whatever Nova's database says. It finds guests in
// ERROR, incoming migrations, instances started during the update, and domains that are not Nova's.
import { HastackError } from '../../model/error.ts';
import type { Session } from '../../remote/transport.ts';

/** Guests outlive libvirtd: when it does not answer, their processes count. */
const GUESTS = `command -v virsh >/dev/null || exit 0
if guests=$(timeout 30 virsh -c qemu:///system list --uuid --name 2>/dev/null); then
  printf '%s\\n' "$guests" | sed -n 's/^./guest &/p'
else
  grep -ls '^qemu-system' /proc/[0-9]*/comm | sed 's|/proc/\\(.*\\)/comm|guest QEMU process \\1|'
fi`;

export async function requireNoGuests(host: string, session: Session | undefined, signal?: AbortSignal): Promise<void> {
  const result = await session?.run({ text: GUESTS, timeout: 60 }, signal);
  if (result?.code !== 0) {
    const message = `${host} could not be asked whether it still runs guests`;
    throw new HastackError({ code: 'refused', host, message, hint: 'run the same command again when it answers' });
  }
  const guests = [...result.stdout.matchAll(/^guest (.+)$/gm)].map(([, guest = '']) => guest.trim());
  if (guests.length === 0) return;
  throw new HastackError({
    code: 'refused',
    host,
    message: `libvirt still runs guests on ${host}: ${guests.join(', ')}`,
    hint: 'run the same command again, which migrates instances that were started meanwhile. First stop one in ERROR with `openstack server stop ID`, and one that Nova does not know with `virsh shutdown ID`',
  });
}
