// What a server of a pair says of the mirror and of what Pacemaker runs on it: for `recover` and `host replace`.
// Sources: /proc/drbd; crm_mon(8), --output-as=xml
import { xmlElements, parseXml, xmlAttribute } from '../../formats/xml-read.ts';
import type { XmlElement } from '../../formats/xml-read.ts';
import type { Script } from '../../model/resource.ts';
import { MIRROR_CLONE, MIRROR_DIRECTORY } from '../shared/mirror-place.ts';
import { PRINT_NEWEST } from './fence-constraint.ts';

export interface MirrorEvidence {
  /** Absent: DRBD does not run. */
  readonly drbd?: { readonly connection: string; readonly disk: string; readonly peerDisk: string };
  /** I/O waits for the fence handler. */
  readonly suspended?: true;
  /** The only server that the fence constraint allows to be promoted. The other is stale, even if it reports UpToDate. */
  readonly newest?: string;
  /** Directories that a restore has taken away and not put back yet. */
  readonly halfRestored: readonly string[];
  /** Hosts that Pacemaker keeps the mirror off. */
  readonly keptOff: readonly string[];
  /** Absent: Pacemaker does not run. */
  readonly cluster?: ClusterEvidence;
}

export interface ClusterEvidence {
  readonly quorate: boolean;
  /** Pacemaker is told to leave everything alone. */
  readonly maintenance: boolean;
  /** Lost, and not known to be off. */
  readonly unclean: readonly string[];
  readonly resources: ReadonlyMap<string, ResourceEvidence>;
}

export interface ResourceEvidence {
  readonly runs: boolean;
  readonly starts: boolean;
  /** It was told to leave it stopped. */
  readonly toldToStop: boolean;
  readonly managed: boolean;
}

/** The constraint that `crm_resource --ban` makes. */
export function keptOffId(host: string): string {
  return `cli-ban-${MIRROR_CLONE}-on-${host}`;
}

/** Matches /proc/drbd while I/O is suspended. The protocol letter before the flags is blank in StandAlone. */
export const SUSPENDED = ' ds:[^ ]* . s';

/** Fails if the constraints cannot be read. */
export const READ_DRBD: Script = {
  timeout: 30,
  text: `sed -n 's/^ *0: /drbd /; /^drbd /,/ oos:/p' /proc/drbd 2>/dev/null || :
constraints=$(timeout 20 cibadmin --query --scope constraints 2>/dev/null) &&
  printf '%s\\n' "$constraints" | sed -n -e 's/.*id="${keptOffId('\\([^"]*\\)')}".*/off \\1/p' -e '${PRINT_NEWEST}'`,
};

/** Does not list a suspended file system, which could block. */
export const READ_MIRROR: Script = {
  timeout: 50,
  text: `${READ_DRBD.text}
grep -qs '${SUSPENDED}' /proc/drbd || for ready in ${MIRROR_DIRECTORY}/*.restore.ready; do
  [ ! -e "$ready" ] || [ -d "\${ready%.restore.ready}" ] || echo "half \${ready%.restore.ready}"
done
timeout 30 crm_mon --one-shot --output-as=xml 2>/dev/null || :
`,
};

export function parseMirror(output: string): MirrorEvidence {
  const [, connection, disk = '', peerDisk = ''] = /^drbd cs:(\S+) ro:\S+ ds:([^/\s]+)\/(\S+)/m.exec(output) ?? [];
  const cluster = parseCluster(output.slice(Math.max(0, output.indexOf('<'))));
  const [newest] = linesAfter(output, 'newest');
  return {
    ...(newest === undefined ? {} : { newest }),
    ...(new RegExp(SUSPENDED).test(output) ? { suspended: true } : {}),
    halfRestored: linesAfter(output, 'half'),
    keptOff: linesAfter(output, 'off'),
    ...(connection === undefined || connection === 'Unconfigured' ? {} : { drbd: { connection, disk, peerDisk } }),
    ...(cluster === undefined ? {} : { cluster }),
  };
}

function linesAfter(output: string, word: string): readonly string[] {
  return output.split('\n').flatMap((line) => (line.startsWith(`${word} `) ? [line.slice(word.length + 1)] : []));
}

function parseCluster(xml: string): ClusterEvidence | undefined {
  const { elements } = parseXml(xml, 'crm_mon').document;
  const controller = xmlElements(elements, 'current_dc')[0];
  if (controller === undefined) return undefined;
  const is = (element: XmlElement | undefined, name: string): boolean =>
    element !== undefined && xmlAttribute(element, name)?.value === 'true';
  const text = (element: XmlElement, name: string): string => xmlAttribute(element, name)?.value ?? '';
  return {
    quorate: is(controller, 'with_quorum'),
    maintenance: is(xmlElements(elements, 'cluster_options')[0], 'maintenance-mode'),
    unclean: xmlElements(elements, 'node')
      .filter((node) => is(node, 'unclean'))
      .map((node) => text(node, 'name')),
    resources: new Map(
      xmlElements(elements, 'resource').map((each) => [
        text(each, 'id'),
        {
          runs: text(each, 'role') === 'Started' && text(each, 'pending') === '' && !is(each, 'failed'),
          starts: text(each, 'role') === 'Starting' || text(each, 'pending') === 'Starting',
          toldToStop: text(each, 'target_role') === 'Stopped',
          managed: is(each, 'managed'),
        },
      ]),
    ),
  };
}
