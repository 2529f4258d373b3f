// Pacemaker as rules see it: the names by which constraints mean a resource, and whether a text is the whole cluster.
import type { Option } from '../../formats/document.ts';
import type { PacemakerResource } from '../../formats/pacemaker-document.ts';
import { flatMapped } from '../../lib/flat-mapped.ts';
import { grouped } from '../../lib/grouped.ts';
import type { AuditFile, Estate } from '../estate.ts';
import { lastOption } from '../estate.ts';
import type { Hit } from '../rule.ts';
import { clusterFiles } from './cluster-files.ts';
import { hasGaps } from './gaps.ts';

/** Its own, that of its group and that of its clone. */
export function namesOf({ id, group, clone }: PacemakerResource): readonly string[] {
  if (group === undefined && clone === undefined) return [id];
  return [id, group, clone?.id].filter((name) => name !== undefined);
}

/** People also paste single resources: only a text with nodes or properties shows that something is missing. */
export function isWhole(file: AuditFile<'pacemaker'>): boolean {
  const { isScript, nodes, properties } = file.document;
  return isScript !== true && nodes.length + properties.length > 0 && !hasGaps(file);
}

/** Whether constraints that the text lacks are likely to be missing in the cluster too. */
export function showsConstraints(file: AuditFile<'pacemaker'>): boolean {
  return isWhole(file) || file.document.constraints.length > 0 || file.document.isScript === true;
}

export function eachCluster(estate: Estate, check: (file: AuditFile<'pacemaker'>) => readonly Hit[]): readonly Hit[] {
  return estate.view(clusterFiles).flatMap(check);
}

export function eachResource(
  estate: Estate,
  check: (file: AuditFile<'pacemaker'>, resource: PacemakerResource) => readonly Hit[],
): readonly Hit[] {
  return eachCluster(estate, (file) => flatMapped(file.document.resources, (one) => check(file, one)));
}

/** '' when the resource does not have it. */
export function parameter({ attributes }: PacemakerResource, key: string): string {
  return lastOption(attributes, key)?.value ?? '';
}

/** The resources that each name in a constraint stands for. For `file.view`. */
export function byName({ document }: AuditFile<'pacemaker'>): ReadonlyMap<string, readonly PacemakerResource[]> {
  const all = document.resources.flatMap((resource) => namesOf(resource).map((name) => ({ name, resource })));
  return new Map(
    [...grouped(all, ({ name }) => name)].map(([name, own]) => [
      name,
      [...new Map(own.map(({ resource }) => [resource.id, resource])).values()],
    ]),
  );
}

export function hasRoles({ clone }: PacemakerResource): boolean {
  return (
    clone?.hasRoles === true || /^(?:true|yes|on|1)$/i.test(lastOption(clone?.meta ?? [], 'promotable')?.value ?? '')
  );
}

/** The members of each group, in the order of their starts. */
export function groups({ document }: AuditFile<'pacemaker'>): readonly (readonly PacemakerResource[])[] {
  const members = document.resources.filter(({ group }) => group !== undefined);
  return [...grouped(members, ({ group = '' }) => group).values()].map((all) =>
    all.toSorted((a, b) => (a.position ?? 0) - (b.position ?? 0)),
  );
}

/** In small letters. */
export function nodeNames({ document }: AuditFile<'pacemaker'>): ReadonlySet<string> {
  return new Set(document.nodes.map(({ name }) => name.toLowerCase()));
}

/** The one that counts. Pacemaker 3 calls those of `stonith-` also `fencing-`, and that name wins (lib/common/options.c). */
export function propertyOf(file: AuditFile<'pacemaker'>, key: string): Option | undefined {
  const known = file.view(lastProperties);
  return known.get(key.replace(/^stonith-/, 'fencing-')) ?? known.get(key);
}

function lastProperties({ document }: AuditFile<'pacemaker'>): ReadonlyMap<string, Option> {
  return new Map(document.properties.map((option) => [option.key, option]));
}

/** What holds for each resource that does not say otherwise, by key. For `file.view`. */
export function resourceDefaults({ document }: AuditFile<'pacemaker'>): ReadonlyMap<string, Option> {
  return new Map(document.defaults?.map((option) => [option.key, option]));
}

/** How many nodes have a vote: remote nodes, guests and bundles stand in the list too. */
export function voters({ document: { nodes, resources } }: AuditFile<'pacemaker'>): number {
  const remote = new Set(
    resources.map(({ id, agent, meta }) => (agent.endsWith(':remote') ? id : lastOption(meta, 'remote-node')?.value)),
  );
  return nodes.filter(({ name }) => !remote.has(name) && !isReplica(name)).length;
}

/** The node that Pacemaker makes for a container of a bundle, by the usual name. */
export function isReplica(node: string): boolean {
  return /-bundle-\d+$/.test(node);
}
