// `hastack disk replace` and `remove` for Swift. A replacement takes the failed disk's name and UUID, so the rings stay as they
// are and the replicators refill it. A removal drains a disk that works, and then drops it from the rings. No disk is erased.
// Manual: https://docs.openstack.org/swift/2025.1/admin_guide.html#handling-drive-failure
import { plural } from '../../lib/text.ts';
import type { ClusterContext } from '../../model/component.ts';
import { HastackError } from '../../model/error.ts';
import type { DiskRepair, DiskRequest, DiskService } from '../../model/host-disk.ts';
import type { Recovery, RecoveryVerdict } from '../../model/recovery.ts';
import { isBlockDevice, ringShape, swiftDisks, swiftHosts } from '../../model/swift.ts';
import type { SwiftDisk } from '../../model/swift.ts';
import { sh } from '../../remote/shell.ts';
import { lineAfter } from '../../resources/reading.ts';
import { DONE, asking, next } from '../shared/departure.ts';
import { decideRound, healthLine } from './departure.ts';
import { RETIRE, UNMOUNT, fileSystemOf, mountUnitPath } from './disks.ts';
import { NODE } from './layout.ts';
import { ringManager, ringManagerFor } from './rings.ts';

/** Where programs/rsync-guard.sh stops replication. */
const REFILLS_TO = 0.97;

export function swiftDiskService(ctx: ClusterContext, host: string, name: string): DiskService {
  const own = swiftDisks(ctx.cluster).find((disk) => disk.host === host && disk.name === name);
  if (own === undefined)
    throw refused(
      `services.swift.devices has no disk ${name} of ${host}`,
      'put it back there: edit the spec after this command',
    );
  return {
    choice: [own.path],
    repair: ({ newDisk, ...request }) =>
      newDisk === undefined ? removal(ctx, own, request.begun) : replacement(ctx, own, { ...request, newDisk }),
  };
}

function replacement(
  ctx: ClusterContext,
  own: SwiftDisk,
  request: DiskRequest & { readonly newDisk: string },
): DiskRepair {
  const { newDisk, begun } = request;
  const { host, name } = own;
  if (newDisk !== own.path && !(isBlockDevice(newDisk) && isBlockDevice(own.path)))
    throw refused(
      `${name} is the directory ${own.path}, which no disk can replace`,
      'add the disk to the spec, and remove this one',
    );
  const { plan, apply, timeout } = fileSystemOf(ctx, { ...own, path: newDisk }).desired;
  const script = { text: `set -e\n${sh`where=${`${NODE}/${name}`}`}\n${UNMOUNT}\n${apply}`, timeout };
  const size = isBlockDevice(newDisk) ? sh`echo "bytes $(blockdev --getsize64 ${newDisk} 2>/dev/null)"\n` : '';
  const decide = (lines: readonly string[]): RecoveryVerdict => {
    const refusal = lineAfter(lines, 'refuse ') ?? lineAfter(lines, 'pending ');
    if (refusal !== undefined) return { kind: 'refuse', reason: refusal, hint: 'name an empty disk with --with' };
    const change = lineAfter(lines, 'change ');
    // Two disks with one UUID cannot be told apart.
    if (!begun && (change === undefined || change.startsWith('mounts it'))) {
      const hint = `pull it first, or drain it with \`hastack disk remove\`. \`hastack apply\` mounts a disk that is only unmounted`;
      return { kind: 'refuse', reason: `the old disk ${name} is still readable in ${host}`, hint };
    }
    if (change === undefined) return refill(lines);
    return (
      lastReplica(own, lines) ??
      tooSmall(newDisk, lines) ??
      next({ host, does: `format ${newDisk} and mount it as ${name}`, script })
    );
  };
  return {
    does: [`format ${newDisk}, which is empty, and mount it as ${name}`, 'wait until the replicators have filled it'],
    destroys: `the place of the old disk: never put it back unerased, as it has the same UUID as the new one`,
    work: asking({
      id: 'swift-disks',
      on: host,
      read: `${ringManager(ctx, host, 'disk', name)}${size}${plan}`,
      decide: (output) => decide(output.split('\n')),
    }),
  };
}

function lastReplica({ name, host }: SwiftDisk, lines: readonly string[]): RecoveryVerdict | undefined {
  const only = lineAfter(lines, 'only ');
  if (only === undefined) return undefined;
  return {
    kind: 'refuse',
    reason: `${name} of ${host} has the only replica of ${plural(Number(only), 'partition')}: the other disks with them do not work`,
    hint: 'keep this disk, and bring the others back first; `hastack disk list` shows them',
  };
}

/** It inherits the old disk's weight, which changes only after the refill. */
function tooSmall(newDisk: string, lines: readonly string[]): RecoveryVerdict | undefined {
  const [bytes = 0, share = 0] = ['bytes ', 'share '].map((word) => Number(lineAfter(lines, word) ?? 0));
  if (bytes === 0 || bytes * REFILLS_TO >= share) return undefined;
  const reason = `${newDisk} is too small for the old disk's ${(share / 1e9).toFixed(1)} GB`;
  return { kind: 'refuse', reason, hint: 'take a larger one, or add this one to the spec and remove the old one' };
}

/** A pass of the replicators can take hours. Another failed disk or host ends the wait in time. */
function refill(lines: readonly string[]): RecoveryVerdict {
  const open = lineAfter(lines, 'wait ');
  if (open === undefined) return DONE;
  const errors = open.includes('failures') ? " (`journalctl -u 'swift-*-replicator'` there shows any errors)" : '';
  const reason = `Swift's replicators: ${lineAfter(lines, 'fill ')}; ${open}${errors}`;
  return { kind: 'wait', reason, ...(!/does not|not mounted/.test(open) && { getsOn: true }) };
}

function removal(ctx: ClusterContext, own: SwiftDisk, begun: boolean): DiskRepair {
  const { host, name, path } = own;
  const others = swiftDisks(ctx.cluster).filter((disk) => disk.host !== host || disk.name !== name);
  const hosts = new Set(others.flatMap((disk) => (disk.draining ? [] : [disk.host]))).size;
  const { replicas } = ringShape(ctx.cluster);
  if (hosts < replicas)
    throw refused(
      `without ${name}, Swift would have disks in ${plural(hosts, 'host')} for its ${replicas} replicas`,
      'replace it instead, or add a disk to this host first',
    );
  return {
    does: [`move its objects to the other disks, in rounds`, `drop ${name} from the rings and unmount it`],
    destroys: `the place of ${name} in Swift's rings; the disk is not erased`,
    afterwards: `In the spec, delete ${path} from services.swift.devices for ${host}, and run \`hastack apply\`. Until then, apply would add it again.`,
    work: removalWork(ctx, own, { others, begun }),
  };
}

function removalWork(
  ctx: ClusterContext,
  own: SwiftDisk,
  { others, begun }: { readonly others: readonly SwiftDisk[]; readonly begun: boolean },
): Recovery<readonly string[]> {
  const { host, name } = own;
  const manager = (drains: boolean, word: string, on = '') =>
    ringManagerFor(ctx, { on, disks: drains ? [...others, { ...own, draining: true }] : others }, word);
  const place = sh`file=${mountUnitPath(own)} where=${`${NODE}/${name}`}`;
  const read = `${place}
report=$(${ringManager(ctx, host, 'disk', name)}); printf '%s\\n' "$report"
[ ! -e "$file" ] || echo unit
if printf '%s\\n' "$report" | grep -qx holds; then ${manager(true, 'plan')}else ${manager(false, 'plan')}fi`;
  const retire = {
    text: `set -e\n${place}\n${manager(false, 'release', host)}${RETIRE}\nsystemctl daemon-reload`,
    timeout: 120,
  };
  return {
    id: 'swift-rings',
    hosts: swiftHosts(ctx.cluster),
    read: (each) => ({ text: `set -e\n${each === host ? read : ''}\n${healthLine(ctx, each)}`, timeout: 300 }),
    parse: (_host, output) => output.split('\n'),
    decide: (views, options) => {
      const lines = views.flatMap((view) => (view.read ? view.view : []));
      // During the drain, objects are counted in both places.
      if (!begun && lines.includes('needed')) {
        const reason = `the objects of ${name} would not fit on the other disks`;
        return { kind: 'refuse', reason, hint: 'replace it instead, or add a disk first', evidence: [] };
      }
      const holds = lines.includes('holds');
      const round = decideRound({ on: host, apply: manager(holds, 'apply') }, views, options);
      const last = (): RecoveryVerdict => {
        if (holds) return { kind: 'wait', reason: `Swift: draining ${name}` };
        return lines.includes('unit') ? next({ host, does: `unmount ${name}`, script: retire }) : DONE;
      };
      return { ...(lastReplica(own, lines) ?? (round.kind === 'nothing-to-do' ? last() : round)), evidence: [] };
    },
  };
}

function refused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message, hint });
}
