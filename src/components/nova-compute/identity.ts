// A compute host whose disk is gone: Nova knows it by a UUID that was kept on that disk, and nova-compute refuses to start
// without. So the blank host is given the UUID from Nova's API before it is deployed: its instances, its resources in
// Placement and its aggregates stay those of the same host. Nova also tells whether the old one still reports.
// Source: nova/virt/node.py (compute_id), Compute API v2.1, "Hypervisors (os-hypervisors)", microversion 2.53.
import program from '#programs/nova-compute/identity.py';
import type { ClusterContext } from '../../model/component.ts';
import type { HostView, Recovery, RecoveryOptions, RecoveryVerdict } from '../../model/recovery.ts';
import { sh } from '../../remote/shell.ts';
import { withInput } from '../../resources/script.ts';
import { REPORTS } from '../shared/timers.ts';

const FILE = '/var/lib/nova/compute_id';
/** Nova calls a service up until it was silent for service_down_time. */
const SETTLE_SECONDS = REPORTS.downAfter + REPORTS.interval;

export interface ComputeEvidence {
  /** The API answered. */
  readonly asked: boolean;
  readonly node?: { readonly uuid: string; readonly up: boolean };
  readonly instances: number;
  /** The blank host has its UUID already. */
  readonly identity: boolean;
}

/** With the service's own log-in from nova.conf, as on every control host. */
const ASK = program;

export function computeIdentity(ctx: ClusterContext, lost: string): Recovery<ComputeEvidence> {
  const apis = ctx.members('nova').flatMap(({ name }) => (name === lost ? [] : [name]));
  return {
    id: 'nova-compute-identity',
    hosts: [...apis, lost],
    read: (host) => ({
      timeout: 60,
      text:
        host === lost
          ? `if [ -s ${FILE} ]; then echo identity; fi`
          : `${withInput(sh`timeout 40 python3 - ${lost}`, ASK)}\n:`,
    }),
    parse: (_host, output) => parseCompute(output),
    decide: (views, options) => ({ ...decideIdentity(lost, views, options), evidence: [] }),
  };
}

/** Lines: `node 4f1c… up`, `instances 3`, `identity`. */
function parseCompute(output: string): ComputeEvidence {
  const [, uuid, state] = /^node ([0-9a-f-]{36}) (\S+)$/m.exec(output) ?? [];
  const instances = /^instances (\d+)$/m.exec(output)?.[1];
  return {
    asked: instances !== undefined,
    ...(uuid === undefined ? {} : { node: { uuid, up: state === 'up' } }),
    instances: Number(instances ?? 0),
    identity: /^identity$/m.test(output),
  };
}

function decideIdentity(
  lost: string,
  views: readonly HostView<ComputeEvidence>[],
  { waited }: RecoveryOptions,
): RecoveryVerdict {
  const read = views.flatMap((view) => (view.read ? [view] : []));
  if (read.some(({ host, view }) => host === lost && view.identity)) return { kind: 'nothing-to-do', left: [] };
  const answer = read.find(({ view }) => view.asked)?.view;
  if (answer === undefined)
    return {
      kind: 'refuse',
      reason: `Nova does not answer, and only it knows by which UUID ${lost} is known`,
      hint: '`hastack status` says what is red; `hastack recover` brings it back',
    };
  const { node, instances } = answer;
  if (node === undefined) return { kind: 'nothing-to-do', left: [] };
  if (node.up) {
    const reason = `Nova still hears of the old ${lost}`;
    if (waited < SETTLE_SECONDS) return { kind: 'wait', reason };
    return { kind: 'refuse', reason, hint: `switch the old ${lost} off: instances must never run twice` };
  }
  const step = {
    host: lost,
    does: 'take over the identity that Nova knows the host by',
    script: {
      text: sh`mkdir -p /var/lib/nova && printf %s ${node.uuid} >${`${FILE}.new`} && mv ${`${FILE}.new`} ${FILE}`,
    },
  };
  const warning = `${instances} instances belong to ${lost}: their disks are lost unless they are on shared storage. To save these, evacuate them first (openstack server evacuate)`;
  return { kind: 'steps', steps: [step], warnings: instances === 0 ? [] : [warning], left: [] };
}
