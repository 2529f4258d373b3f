// What a Pacemaker cluster is told to run, as one resource: its properties, resources and constraints.
//
// What others configured is left as it is: ours are the resources under the tag `hastack`, the constraints whose ids begin
// with `hastack-`, and the properties that are named. A change is one patch of the cluster's configuration, so that the
// cluster never sees half of it; who changed it meanwhile makes the patch fail, and nothing is lost.
// Manuals: cibadmin(8), crm_diff(8); Pacemaker Explained, "Cluster-Wide Configuration", "Tags"
import { parseXml } from '../formats/xml-read.ts';
import { markup, markupOf, writeXml } from '../formats/xml-write.ts';
import type { Markup } from '../formats/xml-write.ts';
import type { Difference, Reading, Resource, ResourceKind } from '../model/resource.ts';
import { known, unknown, whole } from './reading.ts';
import { END_MARK, withInput } from './script.ts';
import { unifiedDiff } from './unified-diff.ts';

export interface PacemakerDesired {
  readonly properties: Readonly<Record<string, string>>;
  /** Each with an id. */
  readonly resources: readonly Markup[];
  /** Their ids get the prefix `hastack-`. */
  readonly constraints: readonly Markup[];
  /** In which order fence devices are tried. Their ids get the same prefix. */
  readonly fencingLevels?: readonly Markup[];
  /** The part that is needed before all is known, by this name: nothing of ours is taken away for it. */
  readonly part?: string;
}

/** The element `configuration` of the CIB. */
export type PacemakerState = Markup;

const TAG = 'hastack';
const PREFIX = `${TAG}-`;
/** Ids are unique in the whole configuration. */
const PROPERTIES = `${PREFIX}properties`;
const SECTIONS = ['crm_config', 'resources', 'constraints', 'tags', 'fencing-topology'] as const;
type Section = (typeof SECTIONS)[number];

export function pacemakerConfiguration(desired: PacemakerDesired): Resource<PacemakerDesired> {
  const { fencingLevels = [] } = desired;
  return {
    id: `pacemaker:${desired.part ?? 'configuration'}`,
    kind: 'pacemaker',
    desired: {
      ...desired,
      constraints: desired.constraints.map(prefixed),
      ...(fencingLevels.length === 0 ? {} : { fencingLevels: fencingLevels.map(prefixed) }),
    },
  };
}

function prefixed(each: Markup): Markup {
  return { ...each, attributes: { ...each.attributes, id: `${PREFIX}${idOf(each)}` } };
}

export const pacemakerKind: ResourceKind<PacemakerDesired, PacemakerState> = {
  kind: 'pacemaker',
  read: () => ({
    text: `timeout 20 cibadmin --query --scope configuration 2>/dev/null || :\necho ${END_MARK}\n`,
    timeout: 30,
  }),
  parse(output, items) {
    const configuration = whole(output)
      ? parseXml(output, 'cib').document.elements.find(({ name }) => name === 'configuration')
      : undefined;
    return items.map(() =>
      configuration === undefined ? unknown('Pacemaker does not run yet') : known(markupOf(configuration)),
    );
  },
  diff(desired, reading): Difference | undefined {
    if (!reading.known) return { action: 'create', reason: reading.reason };
    const after = merged(reading.state, desired);
    const diff = unifiedDiff(shown(reading.state), shown(after), 'cib');
    if (diff === undefined) return undefined;
    const restarted = changedPrimitives(reading.state, after);
    const reason =
      restarted.length === 0
        ? 'what Pacemaker is told to run differs'
        : `what Pacemaker is told to run differs; it restarts ${restarted.join(', ')}`;
    return { action: 'update', reason, diff };
  },
  apply: (desired, reading) => ({ text: applyScript(desired, reading), timeout: 120 }),
  leftAlone: (desired, reading) =>
    reading.known && desired.part === undefined ? ofOthers(merged(reading.state, desired)) : [],
};

function ofOthers(state: PacemakerState): readonly string[] {
  const ours = tagged(state);
  const named = (section: Section, word: string): readonly string[] =>
    state.children
      .flatMap(({ name, children }) => (name === section ? children.map(idOf) : []))
      .filter((id) => (section === 'resources' ? !ours.has(id) : !id.startsWith(PREFIX)))
      .map((id) => `${word} ${id}`);
  return [
    ...named('resources', 'resource'),
    ...named('constraints', 'constraint'),
    ...named('fencing-topology', 'fencing level'),
  ];
}

/** The configuration with ours as desired and everything else as it was. */
function merged(state: PacemakerState, desired: PacemakerDesired): PacemakerState {
  const ours = tagged(state);
  const kept = desired.part === undefined ? [] : [...ours];
  const ids = new Set([...kept, ...desired.resources.map(idOf)]);
  const refs = [...ids].map((id) => markup('obj_ref', { id }));
  const properties =
    desired.part === undefined ? desired.properties : { ...ownProperties(state), ...desired.properties };
  const levels = desired.fencingLevels ?? [];
  const wanted: Readonly<Record<Section, (present: readonly Markup[]) => readonly Markup[]>> = {
    crm_config: (sets) => [
      ...sets.filter((set) => idOf(set) !== PROPERTIES).map((set) => without(set, desired.properties)),
      markup('cluster_property_set', { id: PROPERTIES }, pairs(PROPERTIES, properties)),
    ],
    resources: (present) => placed(present, desired.resources, (each) => goes(desired, ours.has(idOf(each)))),
    constraints: (present) =>
      placed(present, desired.constraints, (each) => goes(desired, idOf(each).startsWith(PREFIX))),
    'fencing-topology': (present) => placed(present, levels, (each) => goes(desired, idOf(each).startsWith(PREFIX))),
    tags: (present) =>
      placed(present, refs.length === 0 ? [] : [markup('tag', { id: TAG }, refs)], (each) => idOf(each) === TAG),
  };
  const missing = SECTIONS.filter(
    (section) =>
      !state.children.some(({ name }) => name === section) && (section !== 'fencing-topology' || levels.length > 0),
  );
  const children = [...state.children, ...missing.map((name) => markup(name, {}))];
  return {
    ...state,
    children: children.map((each) =>
      isSection(each.name) ? { ...each, children: wanted[each.name](each.children) } : each,
    ),
  };
}

/** What is ours and no longer named. */
function goes({ part }: PacemakerDesired, isOurs: boolean): boolean {
  return isOurs && part === undefined;
}

function ownProperties({ children }: PacemakerState): PacemakerDesired['properties'] {
  const set = children.flatMap((section) => section.children).find((each) => idOf(each) === PROPERTIES);
  return Object.fromEntries(
    (set?.children ?? []).map(({ attributes }) => [attributes['name'] ?? '', attributes['value'] ?? '']),
  );
}

function isSection(name: string): name is Section {
  return (SECTIONS as readonly string[]).includes(name);
}

function tagged(state: PacemakerState): ReadonlySet<string> {
  const tags = state.children.filter(({ name }) => name === 'tags').flatMap(({ children }) => children);
  return new Set(tags.filter((tag) => idOf(tag) === TAG).flatMap(({ children }) => children.map(idOf)));
}

/** Others first, in their order; ours after them. One of ours takes the place of whatever has its id. */
function placed(
  present: readonly Markup[],
  desired: readonly Markup[],
  isOurs: (each: Markup) => boolean,
): readonly Markup[] {
  const ids = new Set(desired.map(idOf));
  return [...present.filter((each) => !isOurs(each) && !ids.has(idOf(each))), ...desired];
}

/** A property that stands in two sets is ambiguous. */
function without(set: Markup, properties: PacemakerDesired['properties']): Markup {
  return {
    ...set,
    children: set.children.filter(({ attributes }) => !Object.hasOwn(properties, attributes['name'] ?? '')),
  };
}

/** Pairs of a set of attributes, with the ids that each needs. */
export function pairs(id: string, values: Readonly<Record<string, string>>): readonly Markup[] {
  return Object.entries(values).map(([name, value]) => markup('nvpair', { id: `${id}-${name}`, name, value }));
}

/** Only sections that we write, sorted by id: the cluster keeps an order of its own. */
function shown({ children }: PacemakerState): string {
  return SECTIONS.flatMap((section) =>
    children
      .filter(({ name }) => name === section)
      .flatMap((each) => each.children)
      .toSorted((a, b) => (idOf(a) < idOf(b) ? -1 : 1))
      .map((each) => writeXml(inOrder(each))),
  ).join('');
}

function inOrder({ name, attributes, children }: Markup): Markup {
  const sorted = Object.fromEntries(Object.entries(attributes).toSorted(([a], [b]) => (a < b ? -1 : 1)));
  return markup(name, sorted, children.map(inOrder));
}

/** Those with other parameters than before are stopped and started with the new ones. */
function changedPrimitives(before: PacemakerState, after: PacemakerState): readonly string[] {
  const parameters = (state: PacemakerState): ReadonlyMap<string, string> =>
    new Map(primitivesIn(state.children).map((each) => [idOf(each), parametersOf(each)]));
  const earlier = parameters(before);
  return [...parameters(after)].flatMap(([id, text]) => {
    const was = earlier.get(id);
    return was === undefined || was === text ? [] : [id];
  });
}

function primitivesIn(elements: readonly Markup[]): readonly Markup[] {
  return elements.flatMap((each) => (each.name === 'primitive' ? [each] : primitivesIn(each.children)));
}

function parametersOf({ children }: Markup): string {
  return children
    .filter(({ name }) => name === 'instance_attributes')
    .map((each) => writeXml(inOrder(each)))
    .join('');
}

function applyScript(desired: PacemakerDesired, reading: Reading<PacemakerState>): string {
  if (!reading.known) return `echo 'Pacemaker does not say how it is configured' >&2; exit 1\n`;
  const before = writeXml(reading.state);
  const after = writeXml(merged(reading.state, desired));
  const cib = (configuration: string): string =>
    `<cib validate-with="none" epoch="0" num_updates="0" admin_epoch="0">\n${configuration}<status/></cib>`;
  return `d=$(mktemp -d); trap 'rm -rf "$d"' EXIT
${withInput('cat >"$d/before"', cib(before))}
${withInput('cat >"$d/after"', cib(after))}
crm_diff --no-version --original "$d/before" --new "$d/after" >"$d/patch" || [ $? = 1 ]
[ ! -s "$d/patch" ] || cibadmin --patch --xml-file "$d/patch" >/dev/null
`;
}

function idOf({ attributes }: Pick<Markup, 'attributes'>): string {
  return attributes['id'] ?? '';
}
