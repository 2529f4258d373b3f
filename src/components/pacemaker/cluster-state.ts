// What a member of Pacemaker says of the whole cluster: for `status`, `recover` and `host replace`. Read-only.
// Source: crm_mon(8), --output-as=xml, of Pacemaker 3.0
import { parseXml, xmlAttribute, xmlElements } from '../../formats/xml-read.ts';
import type { XmlElement } from '../../formats/xml-read.ts';

export interface ClusterState {
  /** Undefined: none is elected yet. */
  readonly controller: string | undefined;
  readonly quorate: boolean;
  readonly fences: boolean;
  /** It is told to leave everything alone. */
  readonly maintenance: boolean;
  readonly nodes: readonly { readonly host: string; readonly state: NodeState }[];
  /** The nodes that vote; the others are remote. */
  readonly members: readonly string[];
  /** Of a clone each instance. */
  readonly resources: readonly ResourceState[];
  /** Those that are not over. Pacemaker remembers the others too. */
  readonly failures: readonly Failure[];
  /** Attempts to switch a host off, the newest first. Members keep them in memory only. */
  readonly fencings: readonly Fencing[];
}

/** `unclean`: lost, and not known to be off. */
export type NodeState = 'online' | 'standby' | 'maintenance' | 'pending' | 'offline' | 'unclean';

export interface ResourceState {
  readonly id: string;
  readonly agent: string;
  readonly hosts: readonly string[];
  readonly runs: boolean;
  readonly toldToStop: boolean;
}

export interface Failure {
  readonly resource: string;
  readonly host: string;
  readonly reason: string;
}

export interface Fencing {
  readonly target: string;
  readonly action: string;
  /** `success`, `failed` or `pending`. */
  readonly status: string;
  /** The program that asked for it, and its host. */
  readonly client: string;
  readonly origin: string;
  /** Who did it. */
  readonly delegate: string;
  /** ISO 8601; empty while it is pending. */
  readonly at: string;
}

/** Pacemaker calls a lost compute host merely offline. fence-monitor.py sets this attribute, plus its name, until it is fenced. */
export const UNCLEAN_ATTRIBUTE = 'hastack-unclean-';

export const ASK_CLUSTER =
  'timeout 20 crm_mon --one-shot --inactive --exclude=operations,failcounts,bans --output-as=xml 2>/dev/null';

/** Undefined: Pacemaker does not run there, or its answer was cut off. */
export function parseClusterState(output: string): ClusterState | undefined {
  const [xml = ''] = /<pacemaker-result[^]*<\/pacemaker-result>/.exec(output) ?? [];
  const { elements } = parseXml(xml, 'crm_mon').document;
  const [controller] = xmlElements(elements, 'current_dc');
  const [options] = xmlElements(elements, 'cluster_options');
  if (controller === undefined || options === undefined) return undefined;
  const resources = xmlElements(elements, 'resource').map(resourceOf);
  const lost = uncleanRemotes(elements);
  const nodes = xmlElements(xmlElements(elements, 'nodes'), 'node');
  return {
    controller: xmlAttribute(controller, 'name')?.value,
    quorate: is(controller, 'with_quorum'),
    fences: is(options, 'stonith-enabled'),
    maintenance: is(options, 'maintenance-mode'),
    nodes: nodes.map((node) => ({
      host: text(node, 'name'),
      state: nodeState(node, resources, lost),
    })),
    members: nodes.filter((node) => text(node, 'type') === 'member').map((node) => text(node, 'name')),
    resources,
    failures: openFailures(elements),
    fencings: xmlElements(elements, 'fence_event')
      .map(fencingOf)
      .filter(({ action }) => action !== 'on')
      .toSorted((a, b) => b.at.localeCompare(a.at)),
  };
}

/** Members that have lost each other tell different things: those with the majority count, and of them the one that decides. */
export function whoKnows(
  said: readonly { readonly host: string; readonly cluster: ClusterState | undefined }[],
): { readonly host: string; readonly cluster: ClusterState } | undefined {
  const running = said.flatMap(({ host, cluster }) => (cluster === undefined ? [] : [{ host, cluster }]));
  const quorate = running.filter(({ cluster }) => cluster.quorate);
  return quorate.find(({ host, cluster }) => cluster.controller === host) ?? quorate[0] ?? running[0];
}

export function stateOf({ nodes }: ClusterState, host: string): NodeState | undefined {
  return nodes.find((node) => node.host === host)?.state;
}

function uncleanRemotes(elements: readonly XmlElement[]): readonly string[] {
  return xmlElements(elements, 'attribute')
    .filter((each) => text(each, 'name').startsWith(UNCLEAN_ATTRIBUTE))
    .map((each) => text(each, 'value'));
}

function nodeState(node: XmlElement, resources: readonly ResourceState[], lost: readonly string[]): NodeState {
  if (is(node, 'unclean')) return 'unclean';
  // A compute host is called online as long as the cluster tries to reach it. Its connection has its name.
  const isTried = resources.some(({ id, runs }) => id === text(node, 'name') && !runs);
  if (!is(node, 'online') || isTried) return lost.includes(text(node, 'name')) ? 'unclean' : 'offline';
  return (['pending', 'maintenance', 'standby'] as const).find((state) => is(node, state)) ?? 'online';
}

function resourceOf(resource: XmlElement): ResourceState {
  return {
    id: text(resource, 'id'),
    agent: text(resource, 'resource_agent'),
    hosts: xmlElements(resource.children, 'node').map((node) => text(node, 'name')),
    runs: is(resource, 'active') && !is(resource, 'failed') && text(resource, 'pending') !== 'Starting',
    toldToStop: text(resource, 'target_role').toLowerCase() === 'stopped',
  };
}

/** A failure is over when the resource runs again: anywhere, or of a clone on that host. */
function openFailures(elements: readonly XmlElement[]): readonly Failure[] {
  const cloned = new Set(xmlElements(xmlElements(elements, 'clone'), 'resource').map((each) => text(each, 'id')));
  const running = xmlElements(elements, 'resource')
    .map(resourceOf)
    .filter(({ runs }) => runs);
  return xmlElements(elements, 'failure')
    .map(failureOf)
    .filter(
      ({ resource, host }) =>
        !running.some(({ id, hosts }) => id === resource && (!cloned.has(id) || hosts.includes(host))),
    );
}

function failureOf(failure: XmlElement): Failure {
  const key = text(failure, 'op_key') || text(failure, 'id');
  const [, resource = key, action = 'an action'] = /^(.+?)_((?:migrate_|last_)?[a-z-]+)_\d+$/.exec(key) ?? [];
  const said = text(failure, 'exitreason');
  const why = said === '' || said === 'none' ? text(failure, 'exitstatus') : said;
  return { resource, host: text(failure, 'node'), reason: `${action} failed: ${why}` };
}

function fencingOf(event: XmlElement): Fencing {
  // `2026-01-31 12:00:00.123456Z`, or with ` +01:00`.
  const time = Date.parse(text(event, 'completed').replace(' ', 'T').replace(' ', ''));
  return {
    target: text(event, 'target'),
    action: text(event, 'action'),
    status: text(event, 'status'),
    client: text(event, 'client').replace(/\.\d+$/, ''),
    origin: text(event, 'origin'),
    delegate: text(event, 'delegate'),
    at: Number.isNaN(time) ? '' : new Date(time).toISOString(),
  };
}

function text(element: XmlElement, name: string): string {
  return xmlAttribute(element, name)?.value ?? '';
}

function is(element: XmlElement, name: string): boolean {
  return text(element, name) === 'true';
}
