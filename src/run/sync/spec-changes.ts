// Which changes of the applied spec a checkout lacks: a three-way comparison of YAML values and of the lines of rosters.
// Comments, layout and the checkout's own edits do not count. Values that may be secret are not shown.
import { parse } from 'yaml';
import { stableHash, stableJson } from '../../lib/hash.ts';
import { masked } from '../../lib/mask.ts';
import type { SpecVersion } from '../../store/state-history.ts';

const LINE_LENGTH = 200;
/** Free text, in which nothing marks a password. */
const HIDDEN = /^(config|userData|webhooks?|heartbeat|url|proxy|repository)$/;

export interface SpecSides {
  /** The last one that the checkout is known to have had; undefined: every difference counts. */
  readonly base: SpecVersion | undefined;
  readonly applied: SpecVersion;
  readonly mine: SpecVersion;
}

export interface FileChanges {
  /** Relative to the spec; empty for the spec itself. */
  readonly path: string;
  /** `-` is the checkout's value, `+` the applied one. */
  readonly lines: readonly string[];
}

export function specHash(spec: SpecVersion): string {
  return stableHash(spec).slice(0, 16);
}

export function contentOf(spec: SpecVersion | undefined, path: string): Buffer | undefined {
  const stored = path === '' ? spec?.text : spec?.files[path];
  return stored === undefined ? undefined : Buffer.from(stored, path === '' ? 'utf8' : 'base64');
}

/** A file that the applied spec no longer names shows as a change of the file that named it. */
export function missingChanges({ base, applied, mine }: SpecSides): readonly FileChanges[] {
  return ['', ...Object.keys(applied.files)].flatMap((path) => {
    const read = (spec: SpecVersion): unknown => valueOf(path, contentOf(spec, path));
    const lines = missing({ base: read(base ?? mine), applied: read(applied), mine: read(mine) }, []);
    return lines.length === 0 ? [] : [{ path, lines }];
  });
}

function valueOf(path: string, content: Buffer | undefined): unknown {
  if (content === undefined) return undefined;
  const text = content.toString('utf8');
  if (path === '' || /\.(ya?ml|json)$/i.test(path)) {
    try {
      return parse(text, { merge: true, logLevel: 'error' });
    } catch {
      return `not valid YAML, hash ${stableHash(text).slice(0, 8)}`;
    }
  }
  // A roster may have another encoding: names that differ must not all become replacement characters.
  const lines = (text.includes('\uFFFD') ? content.toString('latin1') : text).split(/\r\n?|\n/);
  return lines.filter((line) => line !== '').toSorted();
}

type Path = readonly string[];

function missing(
  { base, applied, mine }: Readonly<Record<'base' | 'applied' | 'mine', unknown>>,
  path: Path,
): readonly string[] {
  if (same(base, applied) || same(mine, applied)) return [];
  if (isMap(applied) && (isMap(mine) || mine === undefined)) {
    const before = isMap(base) ? base : {};
    const lines = Object.keys({ ...before, ...applied }).flatMap((key) =>
      missing({ base: before[key], applied: applied[key], mine: mine?.[key] }, [...path, key]),
    );
    if (lines.length > 0 || mine !== undefined) return lines;
  }
  if (isList(applied) && isList(mine)) {
    const [before, after, own] = [itemsOf(base), itemsOf(applied), itemsOf(mine)];
    const lines = [
      ...mine.filter((item) => before.has(stableJson(item)) && !after.has(stableJson(item))).flatMap(shown('-', path)),
      ...applied
        .filter((item) => !before.has(stableJson(item)) && !own.has(stableJson(item)))
        .flatMap(shown('+', path)),
    ];
    // Otherwise only the order has changed.
    if (lines.length > 0 || !same(base, mine)) return lines;
  }
  return [...shown('-', path)(mine), ...shown('+', path)(applied)];
}

function shown(sign: '-' | '+', path: Path): (value: unknown) => readonly string[] {
  return (value) => {
    if (value === undefined) return [];
    const hidden = path.some((key) => HIDDEN.test(key));
    const text = hidden
      ? '(hidden)'
      : JSON.stringify(value, (key, item: unknown) => (HIDDEN.test(key) ? '(hidden)' : item));
    const line = masked(`${sign} ${path.length === 0 ? '' : `${path.join('.')}: `}${text}`);
    return [line.length > LINE_LENGTH ? `${line.slice(0, LINE_LENGTH)}…` : line];
  };
}

function same(a: unknown, b: unknown): boolean {
  return (a === undefined) === (b === undefined) && stableJson(a) === stableJson(b);
}

function itemsOf(value: unknown): ReadonlySet<string> {
  return new Set(isList(value) ? value.map((item) => stableJson(item)) : []);
}

function isList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value);
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
