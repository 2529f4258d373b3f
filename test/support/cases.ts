// How many random cases a property is tried on. `npm run check`, which is run again and again while working, takes a
// twentieth (HASTACK_CASES=few); `npm test` takes them all.
const few = process.env['HASTACK_CASES'] === 'few';

export function cases(all: number): number {
  return few ? Math.ceil(all / 20) : all;
}
