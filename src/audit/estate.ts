// Everything that was found, as rules ask for it: files by kind, options by name, per host and over all hosts.
//
// Built once from the sources; pure afterwards. Options that several files set are merged as their program merges them
// (the last one wins). Versions come from dpkg's list of packages or from what the user assumes.
import type { Option, Problem, SectionedDocument } from '../formats/document.ts';
import { mariadbName } from '../formats/overrides.ts';
import { flatMapped } from '../lib/flat-mapped.ts';
import { grouped } from '../lib/grouped.ts';
import { remembered, rememberedFor } from '../lib/remembered.ts';
import type { Skipped, SourceFile, SourceLink } from '../sources/source-file.ts';
import { hostsOf, nameInHost } from '../sources/hosts-of.ts';
import { READERS } from './documents.ts';
import { IN_PLACE, MOST_CHOSEN, unusedFiles, withEtcInPlace } from './files-in-use.ts';
import { isNameless, kindOf } from './kinds.ts';
import type { DocumentOf, Kind } from './documents.ts';
import { formerName, marginOf, withoutFrame, withoutGrep, withoutMargin, withoutNumbers } from './pastes.ts';
import { quotedFiles } from './questions.ts';
import type { QuotedFile } from './questions.ts';
import { filledIn } from './templates.ts';

export interface AuditFile<K extends Kind = Kind> {
  readonly kind: K;
  readonly path: string;
  /** The path of the question that quotes it: there its findings are. */
  readonly within: string | undefined;
  /** The path inside its host: `etc/nova/nova.conf`. */
  readonly name: string;
  readonly host: string | undefined;
  readonly text: string;
  /** Columns that were taken off every line of a paste. */
  readonly margin: number;
  /** It is not in its place on a host: somebody may have shortened it, or written into it. */
  readonly isCopy: boolean;
  /** It has placeholders, which its text writes as `${name}`. */
  readonly isTemplate: boolean;
  /** Those that a template writes only under a condition. */
  readonly optionalLines: ReadonlySet<number>;
  /** Kolla fills it in as a template, and adds it to what it writes itself. */
  readonly isOverlay: boolean;
  readonly mode: number;
  readonly document: DocumentOf<K>;
  readonly problems: readonly Problem[];
  /** What rules derive from it again and again, made once. */
  view<T>(make: (file: AuditFile<K>) => T): T;
}

export interface Placed<K extends Kind = Kind> {
  readonly file: AuditFile<K>;
  readonly option: Option;
}

/** Products whose version decides about rules, with the package that has it. */
const PACKAGES = {
  rabbitmq: 'rabbitmq-server',
  keepalived: 'keepalived',
  haproxy: 'haproxy',
  mariadb: 'mariadb-server',
  pacemaker: 'pacemaker',
} as const;
export type Product = keyof typeof PACKAGES;

/** Kolla's node_custom_config, also as Kayobe and OSISM keep it. */
const OVERLAY = /\/kolla\/(?:config|files\/overlays)\//;
const TEMPLATE = /\.(?:j2|jinja2?|erb|epp|tpl|tmpl|template)$|\/templates\//;
const SERVER_GROUP = /^(?:server|mysqld|mariadb|mariadbd|galera|mysqld[_-]safe|(?:mysqld|mariadbd?)-\d[\d.]*)$/;

/** Files by kind. */
class Kinds {
  readonly #files: ReadonlyMap<Kind, readonly AuditFile[]>;

  constructor(files: readonly AuditFile[]) {
    this.#files = grouped(files, ({ kind }) => kind);
  }

  of<K extends Kind>(kind: K): readonly AuditFile<K>[] {
    return (this.#files.get(kind) ?? []) as unknown as readonly AuditFile<K>[];
  }
}

export class HostFacts {
  readonly name: string | undefined;
  readonly files: readonly AuditFile[];
  readonly #kinds: Kinds;
  #mycnf: ReadonlyMap<string, readonly Placed<'mycnf'>[]> | undefined;
  #sysctl: ReadonlyMap<string, Placed<'sysctl'>> | undefined;

  constructor(name: string | undefined, files: readonly AuditFile[]) {
    this.name = name;
    this.files = files;
    this.#kinds = new Kinds(files);
  }

  of<K extends Kind>(kind: K): readonly AuditFile<K>[] {
    return this.#kinds.of(kind);
  }

  /** The option of the MariaDB server that counts, over all option files. */
  mycnf(key: string): Placed<'mycnf'> | undefined {
    return this.mycnfAll(key).at(-1);
  }

  mycnfAll(key: string): readonly Placed<'mycnf'>[] {
    this.#mycnf ??= this.#mycnfOptions();
    return this.#mycnf.get(mariadbName(key)) ?? [];
  }

  /** By the variable that they set: rules ask for a hundred. */
  #mycnfOptions(): ReadonlyMap<string, readonly Placed<'mycnf'>[]> {
    const files = this.of('mycnf').toSorted((a, b) => mycnfOrder(a) - mycnfOrder(b) || (a.path < b.path ? -1 : 1));
    const found = new Map<string, Placed<'mycnf'>[]>();
    for (const file of files) {
      const sections = file.document.sections.filter((section) => SERVER_GROUP.test(section.name));
      for (const { variable, option } of flatMapped(sections, ({ options }) => flatMapped(options, variablesOf))) {
        const same = found.get(variable);
        if (same === undefined) found.set(variable, [{ file, option }]);
        else same.push({ file, option });
      }
    }
    return found;
  }

  /** The value of a kernel setting that counts: the file that comes last by its name. */
  sysctl(key: string): Placed<'sysctl'> | undefined {
    this.#sysctl ??= new Map(
      this.of('sysctl')
        .toSorted((a, b) => (baseName(a.path) < baseName(b.path) ? -1 : 1))
        .flatMap((file) => file.document.options.map((option) => [option.key.replaceAll('/', '.'), { file, option }])),
    );
    return this.#sysctl.get(key);
  }
}

export interface EstateInput {
  readonly files: readonly SourceFile[];
  readonly links?: readonly SourceLink[];
  /** `rabbitmq` → `4.0`: wins over what the files say. */
  readonly assumed?: Readonly<Record<string, string>>;
}

export class Estate {
  readonly files: readonly AuditFile[];
  readonly hosts: readonly HostFacts[];
  readonly links: readonly (SourceLink & { readonly host: string | undefined })[];
  /** Of the files that somebody chose those that are no configuration, or not only. */
  readonly beside: readonly SourceFile[];
  /** Configuration that no program reads. */
  readonly unused: readonly Skipped[];
  /** Further versions of a file in one question: each is judged by itself. */
  readonly versions: readonly Estate[];
  readonly #assumed: Readonly<Record<string, string>>;
  readonly #kinds: Kinds;
  readonly #byPath: ReadonlyMap<string, AuditFile>;
  readonly #byHost: ReadonlyMap<string | undefined, HostFacts>;
  /** What many rules derive from the whole, made once. */
  readonly view = remembering<Estate>(() => this);

  constructor({ assumed = {}, ...input }: EstateInput) {
    const { files: all, links } = withEtcInPlace({ links: [], ...input });
    const unused = unusedFiles({ files: all, links });
    this.unused = [...unused].flatMap(([{ path, location, text }, why]) => (kindOf(location, text) === undefined ? [] : [{ path, why }])); // prettier-ignore
    const files = all.filter((file) => !unused.has(file));
    const isOverlay = overlaysAmong(files);
    const hosts = hostsOf([...files, ...links].map(({ location }) => location));
    const chosen = new Set(chosenOf(all));
    const questions = new Map([...chosen].map((file) => [file, 'within' in file ? undefined : quotedFiles(file)]));
    const versions = [...questions.values()].flatMap((quoted = []) => quoted.filter(({ isVersion }) => isVersion));
    this.versions = versions.map((file) => new Estate({ files: [file], assumed }));
    this.files = files.flatMap((file, index) => {
      const quoted = questions.get(file)?.filter(({ isVersion }) => !isVersion);
      if (quoted === undefined)
        return auditFile(file, hosts[index], { isChosen: chosen.has(file), isOverlay: isOverlay(file) }) ?? [];
      return quoted.flatMap(
        (each) => auditFile(each, each.host ?? hosts[index], { isChosen: true, isOverlay: false }) ?? [],
      );
    });
    this.links = links.map((link, index) => ({ ...link, host: hosts[files.length + index] }));
    this.#kinds = new Kinds(this.files);
    this.#byPath = new Map(this.files.toReversed().map((file) => [file.path, file]));
    this.beside = [...chosen].filter(({ path }) => !this.#byPath.has(path));
    this.hosts = [...grouped(this.files, ({ host }) => host)].map(([name, own]) => new HostFacts(name, own));
    this.#byHost = new Map(this.hosts.map((host) => [host.name, host]));
    this.#assumed = assumed;
  }

  of<K extends Kind>(kind: K): readonly AuditFile<K>[] {
    return this.#kinds.of(kind);
  }

  at(path: string): AuditFile | undefined {
    return this.#byPath.get(path);
  }

  /** The files of the host that a file is of. */
  hostOf({ host }: Pick<AuditFile, 'host'>): HostFacts {
    return this.#byHost.get(host) ?? new HostFacts(host, []);
  }

  /** Ini files of a service: `nova` finds nova.conf, also in /etc/kolla/nova-api. */
  oslo(service: string): readonly AuditFile<'oslo'>[] {
    return this.of('oslo').filter((file) => serviceOf(file) === service);
  }

  /** True or false when the version is known: `below('rabbitmq', '4.3')`. */
  below(product: Product, version: string): boolean | undefined {
    const known = this.#assumed[product] ?? this.packageVersion(PACKAGES[product]);
    return known === undefined ? undefined : compareVersions(known, version) < 0;
  }

  /** Whether a package is on the host; undefined when its list of packages is not among the files. */
  installed(name: string, host: string | undefined): boolean | undefined {
    const lists = this.hostOf({ host }).of('packages');
    return lists.length === 0 ? undefined : lists.some(({ document }) => document.versions.has(name));
  }

  /** What the user says of a product that the files do not tell. */
  assumed(product: string): string | undefined {
    return this.#assumed[product];
  }

  packageVersion(name: string): string | undefined {
    return this.of('packages')
      .map(({ document }) => document.versions.get(name))
      .find((version) => version !== undefined);
  }
}

/** Keeps what each function made of the subject; `make` is a function of its own, not a new one each time. */
export function remembering<S>(subject: () => S): <T>(make: (subject: S) => T) => T {
  return remembered((make: (subject: S) => unknown) => make(subject())) as <T>(make: (subject: S) => T) => T;
}

/** The unit that a file belongs to, also a drop-in: `haproxy` for `haproxy.service.d/limits.conf`. */
export function unitName({ name }: Pick<AuditFile, 'name'>): string {
  return /([^/]+)\.[a-z]+(?:\.d\/[^/]+\.conf)?$/.exec(name)?.[1] ?? '';
}

/** `nova` for etc/nova/nova.conf and nova-ctl1.conf, `ml2_conf` for ml2_conf.ini. */
function serviceOf(file: AuditFile): string {
  return /([a-z][a-z0-9_]*)[^/]*\.[a-z.]+$/.exec(file.name)?.[0].split(/[-.]/)[0] ?? '';
}

/** What an option sets, also as `skip-innodb-doublewrite`, `enable-...` or `loose-...`. */
function variablesOf(option: Option): readonly { readonly variable: string; readonly option: Option }[] {
  const name = mariadbName(option.key).replace(/^loose_/, '');
  const [, word = '', rest] = /^(skip|disable|enable)_(.+)$/.exec(name) ?? [];
  const own = { variable: name, option };
  if (rest === undefined) return [own];
  return [own, { variable: rest, option: { ...option, value: word === 'enable' ? 'ON' : 'OFF' } }];
}

/** The option of an ini file that counts: the last one. */
export function iniOption(document: SectionedDocument, section: string, key: string): Option | undefined {
  return indexed(document).get(section.toLowerCase())?.get(key);
}

/** Rules ask each file for a hundred options. */
const indexed = rememberedFor(indexOf);

function indexOf({ sections }: SectionedDocument): ReadonlyMap<string, ReadonlyMap<string, Option>> {
  const index = new Map<string, Map<string, Option>>();
  for (const { name, options } of sections) {
    const own = index.get(name.toLowerCase()) ?? new Map<string, Option>();
    index.set(name.toLowerCase(), own);
    for (const option of options) own.set(option.key.replaceAll('-', '_'), option);
  }
  return index;
}

/** The option of a flat file that counts: the last one. */
export function lastOption(options: readonly Option[], key: string): Option | undefined {
  // V8 does not optimise findLast.
  for (let index = options.length - 1; index >= 0; index--) if (options[index]?.key === key) return options[index];
  return undefined;
}

/** `a, b,c` is three; nothing for an option that is not there. */
export function listOf(option: Option | undefined): readonly string[] {
  return (option?.value ?? '').split(',').map((part) => part.trim()).filter((part) => part !== ''); // prettier-ignore
}

/** Where to point for an option that is not there: its section, else the first line. */
export function sectionPlace(document: SectionedDocument, section: string) {
  const found = document.sections.find(({ name }) => name === section);
  return found === undefined ? { line: 1, column: 1 } : { line: found.line, column: found.column };
}

export function lineOf(file: AuditFile, line: number): string {
  const breaks = file.view(lineBreaks);
  const text = file.text.slice((breaks[line - 1] ?? Infinity) + 1, breaks[line]);
  return text.endsWith('\r') ? text.slice(0, -1) : text;
}

/** The offset of the one before each line. */
function lineBreaks({ text }: AuditFile): readonly number[] {
  const breaks = [-1];
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) breaks.push(at);
  return breaks;
}

/** For `file.view`. */
export function textLinesOf({ text }: AuditFile): readonly string[] {
  return text.split('\n');
}

/** Those that somebody picked out, and may have pasted. */
function chosenOf(files: readonly SourceFile[]): readonly SourceFile[] {
  return files.length > MOST_CHOSEN ? [] : files.filter(({ location }) => !IN_PLACE.test(location));
}

/** In a copy of /etc/kolla under another name, `config` stands beside globals.yml. */
function overlaysAmong(files: readonly SourceFile[]): (file: SourceFile) => boolean {
  const roots = files.flatMap(({ location }) => /^(.*\/)globals\.ya?ml$/.exec(location)?.[1] ?? []);
  return ({ location }) => OVERLAY.test(location) || roots.some((root) => location.startsWith(`${root}config/`));
}

function auditFile(
  file: SourceFile & Partial<QuotedFile>,
  host: string | undefined,
  { isChosen, isOverlay }: { readonly isChosen: boolean; readonly isOverlay: boolean },
): AuditFile | undefined {
  const { path, within, mode } = file;
  const { location, text: written, margin } = isChosen ? unpasted(file) : { ...file, margin: '' };
  const kind = kindOf(location, written);
  if (kind === undefined) return undefined;
  // In its place on a host a file is read as its program reads it.
  const isCopy = within !== undefined || !IN_PLACE.test(file.location);
  const filled = isCopy || isOverlay || TEMPLATE.test(path) ? filledIn(kind, written) : undefined;
  const text = filled?.text ?? written;
  const { document, problems } = READERS[kind](text, path);
  // It may be indented on its host too, and its program may mind.
  const isIndented = /^\s+$/.test(margin) && filled === undefined;
  const indented = isIndented ? READERS[kind](withoutFrame(file.text), path).problems.slice(0, 1) : [];
  const read: AuditFile = {
    kind,
    path,
    within,
    name: nameInHost(location),
    host,
    text,
    margin: margin.length,
    isCopy,
    isTemplate: filled !== undefined,
    optionalLines: filled?.optionalLines ?? new Set(),
    isOverlay,
    mode,
    document,
    // What stands between the braces of a template is no line of the format.
    problems: TEMPLATE.test(path) ? [] : problems.length > 0 ? problems : indented,
    view: remembering(() => read),
  };
  return read;
}

function unpasted(file: SourceFile): { readonly location: string; readonly text: string; readonly margin: string } {
  const { location, text: saved } = file;
  // In a file of no name the mark is of the editor in which the paste was saved.
  const written = saved.startsWith('\uFEFF') && isNameless(location, saved) ? saved.slice(1) : saved;
  const grepped = isNameless(location, written) ? withoutGrep(written) : undefined;
  if (grepped !== undefined) return { location: grepped.name.replace(/^.*\//, '/'), text: grepped.text, margin: `${grepped.name}:` }; // prettier-ignore
  const plain = withoutNumbers(written);
  if (plain !== undefined) return { ...unpasted({ ...file, text: plain }), margin: '1 ' };
  const bare = withoutFrame(written);
  const margin = marginOf(bare);
  const text = margin === '' ? bare : withoutFrame(withoutMargin(written, margin));
  const name = isNameless(location, text) ? formerName(withoutMargin(written, margin)) : undefined;
  return { location: name === undefined ? location : `/${name.replace(/^\//, '')}`, text, margin };
}

/** my.cnf is read first, then what its !includedir names. */
function mycnfOrder(file: AuditFile): number {
  if (/\/mariadb\.conf\.d\//.test(file.path)) return 2;
  return /\.d\//.test(file.path) ? 1 : 0;
}

function baseName(path: string): string {
  return path.split('/').at(-1) ?? '';
}

function compareVersions(a: string, b: string): number {
  const [left, right] = [a, b].map((text) => text.split('.').map(Number)) as [number[], number[]];
  for (let index = 0; index < Math.max(left.length, right.length); index++) {
    const difference = (left[index] ?? 0) - (right[index] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}
