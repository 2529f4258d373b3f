// Converts what a reader returns into what the writer of that format takes, to compare the two.
import type { OptionTable } from '../config-tree.ts';
import type { PlacedNode as PlacedCorosyncNode } from '../corosync-conf-read.ts';
import type { CorosyncNode } from '../corosync-conf-write.ts';
import { treeOf } from '../document.ts';
import type { FlatDocument } from '../document.ts';
import type { HaproxyDocument } from '../haproxy-cfg-read.ts';
import type { HaproxySection } from '../haproxy-cfg-write.ts';
import type { PlacedNode as PlacedKeepalivedNode } from '../keepalived-conf-read.ts';
import type { KeepalivedNode } from '../keepalived-conf-write.ts';

/** Everything under the section ''. */
export function flatTreeOf({ file, options }: FlatDocument): Readonly<Record<string, OptionTable>> {
  return treeOf({ file, sections: [{ name: '', options, line: 1, column: 1 }] });
}

/** The sections without places, as writeHaproxyCfg takes them. Words that expand become literal. */
export function haproxySections(document: HaproxyDocument): readonly HaproxySection[] {
  return document.sections.map((section) => ({
    keyword: section.keyword,
    ...(section.name === undefined ? {} : { name: section.name }),
    ...(section.arguments.length === 0 ? {} : { arguments: section.arguments.map(({ text }) => text) }),
    lines: section.lines.map(({ texts }) => texts),
  }));
}

/** The nodes without places, as writeKeepalivedConf takes them. */
export function keepalivedNodes(nodes: readonly PlacedKeepalivedNode[]): readonly KeepalivedNode[] {
  return nodes.map(({ words, block, condition }) => ({
    words,
    ...(block === undefined ? {} : { block: keepalivedNodes(block) }),
    ...(condition === undefined ? {} : { condition }),
  }));
}

/** The same tree without places, as writeCorosyncConf takes it. */
export function corosyncNodes(nodes: readonly PlacedCorosyncNode[]): readonly CorosyncNode[] {
  return nodes.map((node) =>
    node.kind === 'option'
      ? { kind: 'option', key: node.key, value: node.value }
      : { kind: 'section', name: node.name, nodes: corosyncNodes(node.nodes) },
  );
}
