// Finds instances with more than one QEMU process, which corrupt their disks. Needs neither libvirtd nor a database.
// A host that cannot be read is no finding. It is no health check of a component, so `apply` and repairs do not wait for it.
import { DUPLICATE_CHECK, QEMU_PROCESSES, duplicateFix } from '../../components/shared/duplicate-guests.ts';
import { grouped } from '../../lib/grouped.ts';
import { listed } from '../../lib/text.ts';
import { HastackError } from '../../model/error.ts';
import { sh } from '../../remote/shell.ts';
import type { Session } from '../../remote/transport.ts';
import type { CheckResult } from '../../run/health.ts';

interface QemuProcess {
  readonly id: string;
  readonly host: string;
  readonly pid: string;
}

/** Processes, on any host, of the duplicate instances of one host. Undefined: it could not be read. */
export type Duplicates = readonly QemuProcess[] | undefined;

const LIST = { text: sh`python3 -c ${QEMU_PROCESSES}`, timeout: 10 };

/**
 * Hosts are read at different times, so an instance that has moved in between appears on both. Such hosts are read again:
 * processes that are in both readings ran at the same time.
 */
export function duplicateFinder(): (session: Session, signal: AbortSignal) => Promise<Duplicates> {
  const latest = new Map<string, { readonly session: Session; readonly processes: readonly QemuProcess[] }>();
  const read = async (session: Session, signal: AbortSignal): Promise<readonly QemuProcess[] | undefined> => {
    const processes = await processesOn(session, signal);
    latest.set(session.host, { session, processes: processes ?? [] });
    return processes;
  };
  return async (session, signal) => {
    if ((await read(session, signal)) === undefined) return undefined;
    const hosts = [...latest.values()];
    const all = hosts.flatMap(({ processes }) => processes);
    const suspects = duplicatesOn(session.host, all).flat();
    const involved = hosts.filter((each) => suspects.some(({ host }) => host === each.session.host));
    const again = await Promise.all(involved.map(async (each) => (await read(each.session, signal)) ?? []));
    const still = new Set(again.flat().map(keyOf));
    const confirmed = suspects.filter((each) => still.has(keyOf(each)));
    return duplicatesOn(session.host, confirmed).flat();
  };
}

/** A check for each host that answers. Of two hosts, only the one that was read last may have noticed. */
export function duplicateChecks(found: ReadonlyMap<string, Duplicates>): readonly CheckResult[] {
  const all = [...found.values()].flatMap((each) => each ?? []).filter(({ host }) => found.has(host));
  const processes = [...new Map(all.map((each) => [keyOf(each), each])).values()];
  return [...found].map(([host, read]) => {
    const own = duplicatesOn(host, processes).map(describe);
    const otherwise = read === undefined ? 'its QEMU processes could not be listed' : 'none does';
    return { ...DUPLICATE_CHECK, host, ok: own.length === 0, detail: own.join(' ') || otherwise };
  });
}

async function processesOn(session: Session, signal: AbortSignal): Promise<readonly QemuProcess[] | undefined> {
  try {
    const { code, stdout } = await session.run(LIST, signal);
    if (code !== 0) return undefined;
    return [...stdout.matchAll(/^(\S{36}) (\d+)$/gm)].map(([, id = '', pid = '']) => ({ id, host: session.host, pid }));
  } catch (error) {
    if (error instanceof HastackError) return undefined;
    throw error;
  }
}

function duplicatesOn(host: string, processes: readonly QemuProcess[]): readonly (readonly QemuProcess[])[] {
  return [...grouped(processes, ({ id }) => id).values()].filter(
    (same) => same.length > 1 && same.some((each) => each.host === host),
  );
}

function keyOf({ id, host, pid }: QemuProcess): string {
  return `${id} ${host} ${pid}`;
}

function describe(same: readonly QemuProcess[]): string {
  const id = same[0]?.id ?? '';
  const places = same.map(({ host, pid }) => `${host} (PID ${pid})`).toSorted();
  return `Instance ${id} runs on ${listed(places)} at once, which corrupts its disks. ${duplicateFix(id)}`;
}
