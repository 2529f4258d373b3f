// The lint rule house/programs: a long program is a file of its own, where editors and linters see it.

/** Blank lines, and lines that hold only a `${}`, do not count. */
export const PROGRAM_LINES = 15;

/** Style sheets and the text of a spec. */
const NOT_PROGRAMS = ['console/style/console.ts', 'spec/presets/text.ts'];

/** @param {string} file Path below src/. */
export function mayEmbed(file) {
  return NOT_PROGRAMS.includes(file);
}
