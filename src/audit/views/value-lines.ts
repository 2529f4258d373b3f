// Keys with their values as they are written, for checks that hold in any format with one of them on a line.
import type { Place } from '../../formats/document.ts';
import type { AuditFile } from '../estate.ts';
import { textLinesOf } from '../estate.ts';

export interface ValueLine extends Place {
  readonly key: string;
  /** With its quotes, without a comment. */
  readonly value: string;
}

const KINDS: ReadonlySet<string> = new Set('ceph clouds dashboard devstack env etcd globals layout libvirt openrc oslo packstack paste rabbitmq'.split(' ')); // prettier-ignore
const SETTING = /^([ \t]{0,40}(?:export )?)([A-Za-z][\w.-]{0,80}(?: [a-z_]{1,30}){0,4}) {0,40}[=:]/;
const LONGEST = 2000;

/** Those in which `sign` is found; it has no anchors. */
export function valueLines(file: AuditFile, sign: RegExp): readonly ValueLine[] {
  if (!KINDS.has(file.kind) || !sign.test(file.text)) return [];
  return file
    .view(textLinesOf)
    .map((line, index) => {
      if (!sign.test(line)) return undefined;
      const { 0: head, 1: indent = '', 2: key = '' } = SETTING.exec(line) ?? [];
      if (head === undefined || line.length > LONGEST) return undefined;
      const value = line.slice(head.length).replace(/\s#.*/s, '');
      return { key, value, line: index + 1, column: indent.length + 1 };
    })
    .filter((each) => each !== undefined);
}
