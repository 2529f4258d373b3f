// Names in constraints, groups and clones that the text does not define. In an excerpt only those count that are nearly
// a name which it does define; bundles, tags and templates are not read.
import { flatMapped } from '../../lib/flat-mapped.ts';
import { isWithinEdits } from '../../lib/nearest.ts';
import type { AuditFile } from '../estate.ts';
import { hit } from '../rule.ts';
import type { Hit } from '../rule.ts';
import { isWhole, namesOf } from './pacemaker.ts';

/** Each lost name is compared with so many others at most. */
const MOST_COMPARED = 50;
const LONGEST = 80;

export function undefinedNames(file: AuditFile<'pacemaker'>): readonly Hit[] {
  const { resources, constraints, containers } = file.document;
  const known = new Set([...flatMapped(resources, namesOf), ...(containers ?? []).map(({ id }) => id)]);
  const users = [...constraints, ...(containers ?? [])];
  if (users.every((user) => user.resources.every((name) => known.has(name)))) return [];
  const named = new Set(users.flatMap((each) => each.resources));
  const same = new Map([...known].map((name) => [bare(name), name]));
  // What is named rightly elsewhere is a resource of its own, and the lost one its fellow.
  const unused = [...known].filter((name) => !named.has(name)).slice(0, MOST_COMPARED);
  const showsAll = isWhole(file) && file.document.nodes.length > 0 && /^primitive /m.test(file.text) && !/^(?:bundle|tag|rsc_template|xml) /m.test(file.text); // prettier-ignore
  return users.flatMap((user) => {
    const lost = user.resources.filter((name) => !known.has(name) && /^[\w.-]+$/.test(name));
    const messages = lost.flatMap((name) => {
      const meant = same.get(bare(name)) ?? unused.find((other) => other !== user.id && isNear(name, other));
      if (meant !== undefined) return `${name} is not defined here, but ${meant} is`;
      return showsAll ? `${name} is not defined here` : [];
    });
    return messages.slice(0, 1).map((message) => hit(file, user, message));
  });
}

function bare(name: string): string {
  return name.toLowerCase().replace(/-(?:clone|master)$/, '').replaceAll(/[-_]/g, ''); // prettier-ignore
}

/** One word of it is cut short or has a slip. Fellows differ in a number or a short word: fs1 and fs2, ip_a and ip_b. */
function isNear(name: string, other: string): boolean {
  if (Math.max(name.length, other.length) > LONGEST) return false;
  const [own = [], others = []] = [name, other].map((each) => each.toLowerCase().split(/[-_.]/));
  const differing = own.flatMap((word, index) => (word === others[index] ? [] : [[word, others[index] ?? '']]));
  const [short = '', long = ''] = differing[0]?.toSorted((a, b) => a.length - b.length) ?? [];
  if (own.length !== others.length || differing.length !== 1 || short.length < 3) return false;
  if (short.replaceAll(/\D/g, '') !== long.replaceAll(/\D/g, '')) return false;
  const isCutShort = long.startsWith(short) && long.length - short.length <= (short.length > 5 ? 3 : 1);
  return isCutShort || (short.length > 4 && short.at(-1) === long.at(-1) && isWithinEdits(short, long, 1));
}
