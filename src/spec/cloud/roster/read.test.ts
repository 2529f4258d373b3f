// Every way to save a roster gives the same names, or a refusal with its line.
import { expect, it } from 'vitest';
import type { Roster } from '../../schema/students.ts';
import { readRoster } from './read.ts';

const CSV = 'no,id,note\n1,0017,\n,김똠,x\n3,b.c,\n';
const UTF16 = Buffer.from(`\uFEFF${CSV.replaceAll(',', '\t')}`, 'utf16le');
/** 똠 is 8C 63, which EUC-KR lacks. */
const CP949 = Buffer.from(CSV.replace('김똠', '\xB1\xE8\x8C\x63'), 'latin1');

function names(content: string | Buffer, options?: Partial<Roster>): readonly string[] {
  return readRoster(Buffer.from(content), { file: 'a.csv', column: 'id', ...options }).map(({ name }) => name);
}

it.each<[string, string | Buffer, Partial<Roster>?]>([
  ['commas', CSV],
  ['semicolons', `sep=;\n${CSV.replaceAll(',', ';').replace('x', '1,5')}`],
  ['tabs and quotes', CSV.replaceAll(',', '\t').replace(/0017|김똠/g, '"$&"')],
  ['bars', CSV.replaceAll(',', '|')],
  ['quotes', CSV.replace('id', '"id"').replace('x', '"a, ""b""\nc"')],
  ['spaces and case', CSV.replaceAll(',', ' , ').replace('id', 'ID').replace('b.c', '"b.c\u00A0"')],
  ['mixed line endings and empty rows', CSV.replace('\n1', '\r\n,,\r\n\r\n1').replace('x\n', 'x\r').trim()],
  ['a title beside the column', `출석부,,\n\n${CSV}`],
  ['a title above the column', 'Algorithms 2027,\nid,no\n0017,1\n김똠,2\nb.c,3', { headerLine: 2 }],
  ['a title and headerLine', '출석부\nid\n0017\n김똠\nb.c', { headerLine: 2 }],
  ['no header', '0017\n김똠\nb.c', { column: false }],
  ['decomposed Hangul', CSV.normalize('NFD')],
  ['a byte-order mark against encoding', `\uFEFF${CSV}`, { encoding: 'cp949' }],
  ['UTF-16LE', UTF16],
  ['UTF-16BE', Buffer.from(UTF16).swap16()],
  ['CP949', CP949, { encoding: 'cp949' }],
])('reads %s', (_why, content, options?) => {
  expect(names(content, options)).toEqual(['0017', '김똠', 'b.c']);
}); // prettier-ignore

it.each<[string, string | Buffer, number | undefined, Partial<Roster>?]>([
  ['no students', '\uFEFF\n', undefined],
  ['no students', 'id,no\n,\n', undefined],
  ['workbook', 'PK\x03\x04', undefined],
  ['workbook', Buffer.from('d0cf11e0a1b11ae1', 'hex'), undefined],
  ['without a byte-order mark', UTF16.subarray(2), undefined],
  ['not valid utf-16le', UTF16.subarray(0, -1), 4],
  ['not valid utf-8', CP949, 3],
  ['not valid cp949', Buffer.from('id\nM\xFCller', 'latin1'), 2, { encoding: 'cp949' }],
  ['is valid UTF-8', CSV, undefined, { encoding: 'windows-1252' }],
  ['no column "login"', CSV, 1, { column: 'login' }],
  ['appears twice', 'id,ID\na,b', 1],
  ['appears twice', CSV + CSV, 5],
  ['a title or a student', `4,d,\n${CSV}`, 1],
  ['a title or a student', 'a,\nid,no\nk,2', 1],
  ['a title or a student', 'A B,\nid,no\nk,2', 1],
  ['headerLine is 2', 'title\na\nid\nk', 3, { headerLine: 2 }],
  ['at headerLine 2', CSV, 2, { headerLine: 2 }],
  ['4 cells instead of 3', `${CSV}4,5,d,`, 5],
  ['2 cells instead of 3', `${CSV}4,00`, 5],
  ['3 cells instead of 1', CSV, 1, { column: false }],
  ['unclosed quote', CSV.replace('x', '"x'), 3],
  ['contain the next row', 'id,room\na,"\nb,"\nc,1', 2],
  ['no user name', `${CSV.replace('x', '"x\ny"')}\n4,,x`, 7],
  ['a separator', 'a;b', 1, { column: false }],
  ['as a number', 'id\n2.02701E+11', 2],
  ['as a number', 'id\n20270001.0', 2],
  ['error value', 'id\n#N/A', 2],
  ['lost characters', 'id\n김?', 2],
  ['a total', 'id,no\na,1\n합계,1', 3],
  ['placeholder', 'id\n-', 2],
  ['invisible', 'id\na\u200B', 2],
  ['at most 1000', `id\n${'a\n'.repeat(1001)}`, undefined],
  ['10000 lines', `id\na${'\n'.repeat(10_000)}`, undefined],
])('refuses with "%s" (%#)', (says, content, line, options?) => {
  const refusal = { message: expect.stringContaining(says), at: { file: 'a.csv', ...(line === undefined ? {} : { line }) } };
  expect(() => names(content, options)).toThrow(expect.objectContaining(refusal));
}); // prettier-ignore
