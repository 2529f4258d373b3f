// `students` of a course: a number, a list of names, a roster (a CSV file with the names), or a directory group.
import { z } from 'zod';
import { MOST_STUDENTS } from '../../model/cloud-objects.ts';
import { objectName, personName } from './cloud-names.ts';
import { MEANT } from './meant.ts';
import * as value from './values.ts';

const roster = z
  .strictObject({
    file: value.path
      .describe('A CSV file, relative to this one.')
      .meta({ title: 'a path', examples: ['students.csv'] }),
    column: z
      .union([objectName.regex(/\S/), z.literal(false)])
      .describe('Heading of the column with the user names; false for one name per line without a header.')
      .meta({ title: 'the heading of a column, or false', examples: ['Student ID'] }),
    encoding: z
      .enum(['utf-8', 'cp949', 'cp932', 'gbk', 'big5', 'windows-1250', 'windows-1251', 'windows-1252'])
      .optional()
      .describe('Encoding of a file without a byte-order mark; utf-8 unless given. cp949 includes EUC-KR.'),
    headerLine: z
      .int()
      .min(1)
      .optional()
      .describe('Line of the header. Needed only if a title above it could be a student.')
      .meta({ title: 'a line number', examples: [3] }),
  })
  .refine(({ column, headerLine }) => column !== false || headerLine === undefined, {
    message: 'has headerLine, but column: false means that there is no header',
    params: { write: 'Remove headerLine, or set column to a heading.' },
  });

export type Roster = z.output<typeof roster>;

const group = z.strictObject({
  group: objectName
    .describe('A group of `services.keystone.ldap` or `oidc`. Its members are the students.')
    .meta({ title: 'the name of a group', examples: ['algorithms-2027'] }),
});

const count = z
  .int()
  .min(1)
  .refine((number) => number <= MOST_STUDENTS, {
    message: `is too many: a course takes at most ${MOST_STUDENTS} students`,
    params: { write: 'Split the course.' },
  })
  .meta({ maximum: MOST_STUDENTS });

export const students = z
  .union([count, z.array(personName).min(1), roster, group])
  .describe('How many, their names, a CSV file with their names, or a directory group. Each gets a project.')
  .meta({ title: 'a number, a list of names, { file, column } or { group }', examples: [40] })
  .register(MEANT, { meant: rosterFix });

/** The fix for a file name in place of a student's name; undefined for any other text. */
export function rosterFix(text: string): string | undefined {
  const csv = text.replace(/\.(?:xls[xmb]?|ods|numbers)$/i, '.csv');
  if (!/\.(?:csv|tsv|txt)$/i.test(csv)) return undefined;
  const write = csv === text ? 'Write' : 'Save it as "CSV UTF-8" and write';
  return `${write} students: { file: ${JSON.stringify(csv)}, column: HEADING }, with the heading above the user names.`;
}
