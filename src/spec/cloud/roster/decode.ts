// The bytes of a roster as text. A wrong encoding renames students, so none is guessed: a byte-order mark decides, then
// the spec's `encoding`, then UTF-8. Node's TextDecoder misreads the CP949 extensions of EUC-KR, hence iconv-lite.
import { isAscii, isUtf8 } from 'node:buffer';
import iconv from 'iconv-lite';
import { encodingOf } from '../../../lib/encoding.ts';
import type { Roster } from '../../schema/students.ts';
import { rosterError } from './error.ts';

const SAVE_AS = 'In the spreadsheet, choose Save As, "CSV UTF-8"';
/** ZIP (.xlsx, .ods, .numbers) and Compound File (.xls). */
const WORKBOOK_MAGIC = ['504b0304', 'd0cf11e0'];

/** All line endings become `\n`. */
export function decodeRoster(bytes: Uint8Array, { file, encoding }: Roster): string {
  const magic = Buffer.from(bytes.subarray(0, 4)).toString('hex');
  if (WORKBOOK_MAGIC.includes(magic))
    throw rosterError({ file }, 'The roster is a workbook, not a CSV file.', `${SAVE_AS}, and name that file.`);
  const unicode = encodingOf(bytes);
  const legacy = unicode !== 'utf-8' || magic.startsWith('efbbbf') || encoding === 'utf-8' ? undefined : encoding;
  if (legacy !== undefined && !isAscii(bytes) && isUtf8(bytes)) {
    const message = `The spec says ${legacy}, but the roster is valid UTF-8.`;
    throw rosterError({ file }, message, `${SAVE_AS}, and remove encoding from students.`);
  }
  const text = legacy === undefined ? new TextDecoder(unicode).decode(bytes) : iconv.decode(bytes, legacy);
  if (text.includes('\0'))
    throw rosterError({ file }, 'The roster is binary, or UTF-16 without a byte-order mark.', `${SAVE_AS}.`);
  const lines = text.split(/\r{0,2}\n|\r/);
  const line = lines.findIndex((each) => each.includes('\uFFFD')) + 1;
  if (line === 0) return lines.join('\n');
  throw rosterError(
    { file, line },
    `This line is not valid ${legacy ?? unicode}.`,
    `${SAVE_AS}. Or set encoding in students: cp949 for Korean Windows, windows-1252 for Western European.`,
  );
}
