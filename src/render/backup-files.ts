// Files of a backup as text. Tenants choose their names, which may hold line breaks and terminal escapes.
import { plural, table } from '../lib/text.ts';
import type { Extracted, FileListing } from '../model/backup-files.ts';

export function fileListingText({ backup, filesystems, path, entries }: FileListing): string {
  const mounts = filesystems.map(({ device, type, mountedAt }) => [device, type, mountedAt ?? 'needs --filesystem']);
  const rows = entries.map(({ name, type, bytes, modified }) => [type, String(bytes ?? '-'), modified ?? '-', name]);
  return [
    escapedTable([['FILE SYSTEM', 'TYPE', 'MOUNTED AT'], ...mounts]),
    '',
    escaped(`${path} in backup ${backup}:`),
    `${escapedTable([['TYPE', 'BYTES', 'MODIFIED', 'NAME'], ...rows])}\n`,
  ].join('\n');
}

export function extractedText({ backup, to, files, bytes, leftOut, errors }: Extracted): string {
  return [
    ...leftOut.map(({ path, reason }) => `left out ${path}: ${reason}`),
    ...errors.map((error) => `FAILED ${error}`),
    `extracted ${plural(files, 'file')} (${plural(bytes, 'byte')}) from backup ${backup} into ${to}`,
  ]
    .map((line) => `${escaped(line)}\n`)
    .join('');
}

function escapedTable(rows: readonly (readonly string[])[]): string {
  return table(rows.map((row) => row.map(escaped)));
}

/** As in the shell's `$'…'`, so that the name can be typed. `printable` keeps line breaks and bidirectional overrides. */
function escaped(text: string): string {
  return text.replaceAll(
    /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu,
    (each) => `\\u${(each.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`,
  );
}
