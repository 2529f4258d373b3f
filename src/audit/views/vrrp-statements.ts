// Every statement of Keepalived's files with the block that it stands in, for rules that judge what is behind a keyword.
import type { PlacedNode } from '../../formats/keepalived-conf-read.ts';
import { IPV4, parseAddress } from '../../lib/cidr.ts';
import { flatMapped } from '../../lib/flat-mapped.ts';
import { grouped } from '../../lib/grouped.ts';
import type { AuditFile, Estate } from '../estate.ts';

export interface Statement {
  readonly file: AuditFile<'keepalived'>;
  readonly node: PlacedNode;
  /** The keyword of its block; `top` outside of all. */
  readonly within: string;
}

export function statements(estate: Estate, ...keywords: readonly string[]): readonly Statement[] {
  const all = estate.view(byKeyword);
  return flatMapped(keywords, (keyword) => all.get(keyword) ?? []);
}

/** A variable, a template or a value that somebody hid before showing the file: nothing can be said of it. */
export function isOpen(word: string): boolean {
  return /[$<>*%~[]|^V?IP\d*(?:\/|$)|^(?:[a-z]\.){3}[a-z](?:\/|$)|\.\.\.|(?:^|[.:])[xX]+(?:$|[.:/])|^[A-Z][A-Z\d]*_[A-Z\d_]+(?:\/|$)|^\w+_IP(?:\/|$)/.test(
    word,
  );
}

/** 0 for what is no address. */
export function familyOf(word: string): 0 | 4 | 6 {
  return IPV4.test(word) ? 4 : (parseAddress(word)?.family ?? 0);
}

/** All that Keepalived reads is in this file, and is read on every host. */
export function isWhole(file: AuditFile<'keepalived'>): boolean {
  return file.view(hasNoParts);
}

function hasNoParts({ text }: AuditFile): boolean {
  return !/^[ \t]*(?:include[a-z]*\s|[@~]|\{[{%]|\.\.\.)/m.test(text);
}

function byKeyword(estate: Estate): ReadonlyMap<string, readonly Statement[]> {
  const all: Statement[] = [];
  const walk = (file: Statement['file'], nodes: readonly PlacedNode[], within: string): void => {
    for (const node of nodes) {
      all.push({ file, node, within });
      if (node.block !== undefined) walk(file, node.block, node.words[0] ?? '');
    }
  };
  for (const file of estate.of('keepalived')) walk(file, file.document.nodes, 'top');
  return grouped(all, ({ node }) => node.words[0] ?? '');
}
