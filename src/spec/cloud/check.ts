// What `hastack check` says about `cloud:` and the files that it names: each by itself, and what they say of one thing.
import { isDeepStrictEqual } from 'node:util';
import type { Cluster } from '../../model/cluster.ts';
import { mergedObjects, objectName } from '../../model/cloud-objects.ts';
import type { WantedObject } from '../../model/cloud-objects.ts';
import { DESKTOPS } from '../../model/desktop-edge.ts';
import { formatPosition } from '../../model/error.ts';
import type { Position } from '../../model/error.ts';
import type { Finding } from '../../model/finding.ts';
import { grouped } from '../../lib/grouped.ts';
import { findingsOf } from '../schema/issues.ts';
import { cloudFileSchema } from '../schema/cloud.ts';
import type { CloudSpec } from '../schema/cloud.ts';
import { readYamlText, yamlFinding } from '../yaml-text.ts';
import { balancerMistakes } from './balancer-mistakes.ts';
import { endedCourses, rostersWithoutGrace, studentMistakes } from './course-mistakes.ts';
import { directoryMistakes } from './directory-mistakes.ts';
import { mistakesIn } from './mistakes.ts';
import { misspeltNames } from './misspelt-names.ts';
import { everyObject } from './objects.ts';
import type { CloudFile } from './objects.ts';
import { exhaustedPools } from './pool-capacity.ts';
import { unreadCloudKeys } from './unread-keys.ts';

export const CLOUD_RULE = 'spec.cloud';

/** Before any course ends: all of them are looked at. */
const ALWAYS = '';

export interface ParsedCloudFile {
  /** Present when it matches the schema. */
  readonly file?: CloudFile & { readonly name: string | undefined };
  readonly findings: readonly Finding[];
}

export function parseCloudFile(text: string, path: string): ParsedCloudFile {
  const { locate, findings, unseen, read } = readYamlText(
    text,
    path,
    (tree) => cloudFileSchema.safeParse(tree).success,
  );
  if (read === undefined || unseen.length > 0) return { findings: [...unseen, ...findings] };
  if (read.tree === null || read.tree === undefined) {
    const hint = 'Write what the cloud shall hold, for example flavors: { m1.small: { vcpus: 1, ram: 2G } }';
    return { findings: [...findings, yamlFinding('The file is empty.', hint, locate.value([]))] };
  }
  const result = cloudFileSchema.safeParse(read.tree, { reportInput: true });
  if (!result.success) {
    const wrong = findingsOf(result.error.issues, { schema: cloudFileSchema, locate, tree: read.tree });
    return { findings: [...findings, ...wrong] };
  }
  const { name, ...spec } = result.data;
  return { file: { name, spec, text, locate: (at) => locate.value(at) }, findings };
}

/** `cluster`: undefined for a cloud that hastack did not deploy. Without `today`, no course has ended. */
export function checkCloud(
  files: readonly CloudFile[],
  cluster: (Pick<Cluster, 'networks' | 'ldap' | 'oidc'> & Partial<Pick<Cluster, 'services'>>) | undefined,
  today = ALWAYS,
): readonly Finding[] {
  const { networks, ldap, oidc } = cluster ?? {};
  const all = files.map(({ spec }): CloudSpec => spec);
  const physical = networks?.filter(({ zone }) => zone === 'edge').map(({ name }) => name);
  const misspelt = misspeltNames(all);
  const hits = files.flatMap((file) =>
    [
      ...mistakesIn({ spec: file.spec, all, physical }),
      ...balancerMistakes(file.spec, all, cluster?.services),
      ...unreadCloudKeys(file.spec, networks),
      ...misspelt(file.spec),
      ...endedCourses(file, today),
      ...rostersWithoutGrace(file, files),
    ].map((hit) => ({ ...hit, file })),
  );
  const objects = everyObject({ files, networks: networks ?? [], today: ALWAYS });
  const current = objects.some(({ kind }) => kind === 'router')
    ? everyObject({ files, networks: networks ?? [], today })
    : [];
  const own = [
    ...[...hits, ...studentMistakes(files)].map(({ file, path, message, remediation, impact, severity = 'critical' }) =>
      finding({ at: file.locate(path), message, remediation, severity, ...(impact === undefined ? {} : { impact }) }),
    ),
    ...directoryMistakes(objects, (ldap ?? oidc)?.domain).map((each) => finding({ ...each, severity: 'critical' })),
    ...desktopsWithoutPortal(objects, cluster?.services),
    ...exhaustedPools(mergedObjects(current)).map(finding),
  ];
  const several = [...grouped(objects, ({ kind, key }) => `${kind} ${key}`).values()];
  return [...own, ...several.flatMap(([first, ...others]) => (first === undefined ? [] : others.flatMap((other) => contradiction(first, other))))]; // prettier-ignore
}

function desktopsWithoutPortal(
  objects: readonly WantedObject[],
  services: Cluster['services'] | undefined,
): readonly Finding[] {
  const first = objects.find(({ fields }) => (fields['desktop'] ?? null) !== null);
  if (first === undefined || services === undefined || DESKTOPS in services) return [];
  return [
    finding({
      at: first.at,
      message: 'This instance is a desktop, but the cluster has no desktop portal.',
      impact: 'Nobody can open it there, and stopAfter has no effect.',
      remediation: 'Add a VIP for the portal, and write services: { desktops: { vip: desk } }.',
      severity: 'warning',
    }),
  ];
}

/** One thing may be spoken of in several places, as long as they say the same. */
function contradiction(first: WantedObject, other: WantedObject): readonly Finding[] {
  const field = Object.keys(other.fields).find(
    (name) => Object.hasOwn(first.fields, name) && !isDeepStrictEqual(first.fields[name], other.fields[name]),
  );
  if (field === undefined) return [];
  return [
    finding({
      at: other.at,
      message: `The ${objectName(other)} has another ${field} at ${formatPosition(first.at)}.`,
      remediation: 'Keep one of them, or give the other another name.',
      severity: 'critical',
    }),
  ];
}

function finding(about: {
  readonly at: Position;
  readonly message: string;
  readonly remediation: string;
  readonly impact?: string;
  readonly severity: Finding['severity'];
}): Finding {
  return {
    rule: CLOUD_RULE,
    impact: 'The cloud refuses it, and what depends on it is not made.',
    source: 'https://docs.openstack.org/api-ref/',
    ...about,
  };
}
