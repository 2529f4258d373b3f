// Mistakes in courses: names that cannot be one student's account, an end date in the past, a roster without a grace
// period. What earlier releases deployed from an inline list is a warning there, and critical in a roster. Pure.
import { LONGEST_PROJECT_NAME, foldedName } from '../../model/cloud-objects.ts';
import { formatPosition } from '../../model/error.ts';
import { entriesOf } from '../lookup.ts';
import type { SpecPath } from '../positions.ts';
import type { Hit } from '../rules/rule.ts';
import { rosterFix } from '../schema/students.ts';
import { TELEMETRY_USERS } from '../../model/telemetry.ts';
import { OPENSTACK_SERVICES } from '../services.ts';
import { IDLE_USER } from '../services/desktops.ts';
import { PROBE_USER } from '../services/keystone.ts';
import { RADOSGW_USER } from '../services/radosgw.ts';
import { SWIFT_USER } from '../services/swift.ts';
import { isDate } from './courses.ts';
import { DEFAULT_DOMAIN } from './objects.ts';
import type { CloudFile } from './objects.ts';

export const SYSTEM_USERS = new Set([
  'admin',
  PROBE_USER,
  SWIFT_USER,
  RADOSGW_USER,
  IDLE_USER,
  ...Object.values(TELEMETRY_USERS),
  ...OPENSTACK_SERVICES.filter(({ addOn }) => addOn !== true).map(({ name }) => name),
]);

interface Listed {
  readonly file: CloudFile;
  readonly path: SpecPath;
  readonly course: string;
  readonly domain: string;
  readonly name: string;
}

type Mistake = Omit<Hit, 'path'>;

/** For all files at once, because a student may attend several courses. */
export function studentMistakes(files: readonly CloudFile[]): readonly (Hit & { readonly file: CloudFile })[] {
  const accounts = new Map<string, Listed>();
  return files.flatMap(listedIn).flatMap((student) => {
    const { file, path, course, domain, name } = student;
    const account = `${domain}/${foldedName(name)}`;
    const mistake = nameMistake(student) ?? sharedAccount(student, accounts.get(account));
    accounts.set(account, student);
    const severity = file.rosterCourses?.includes(course) === true ? 'critical' : 'warning';
    return mistake === undefined ? [] : [{ file, path, severity, ...mistake }];
  });
}

export function endedCourses({ spec }: CloudFile, today: string): readonly Hit[] {
  return entriesOf(spec.courses)
    .filter(([, { until }]) => isDate(until) && until < today)
    .map(([name, { until }]) => ({
      path: ['courses', name, 'until'],
      severity: 'warning',
      message: `The course ${name} ended on ${until}.`,
      impact: 'apply does not create it, and removes its projects and users if they exist.',
      remediation:
        'Delete the course from the spec, or change until: apply then asks whether it is an extension or a new term.',
    }));
}

export function rostersWithoutGrace({ rosterCourses = [] }: CloudFile, files: readonly CloudFile[]): readonly Hit[] {
  if (files.some(({ spec }) => spec.graceDays !== undefined)) return [];
  return rosterCourses.map((name) => ({
    path: ['courses', name, 'students'],
    severity: 'warning',
    message: `The course ${name} has a roster, and graceDays is not set.`,
    impact: 'If an export omits a student, apply --yes deletes their project and its data at once.',
    remediation: 'Add graceDays: 14 beside courses, or graceDays: 0 to accept that.',
  }));
}

function listedIn(file: CloudFile): readonly Listed[] {
  return entriesOf(file.spec.courses).flatMap(([course, { students, domain = DEFAULT_DOMAIN }]) =>
    Array.isArray(students)
      ? students.map((name, index) => ({ file, course, domain, name, path: ['courses', course, 'students', index] }))
      : [],
  );
}

function nameMistake({ file, course, domain, name }: Listed): Mistake | undefined {
  const shown = JSON.stringify(name.slice(0, LONGEST_PROJECT_NAME));
  const impact = 'The course gets one student with this name.';
  const remediation = rosterFix(name);
  if (remediation !== undefined) return { message: `${shown} is read as a name, not as a file.`, impact, remediation };
  if (file.rosterCourses?.includes(course) !== true && spansLines(name, file.text))
    return { message: `The name ${shown} spans several lines.`, impact, remediation: 'Put a comma after each name.' };
  if (Array.from(`${course}-${name}`).length > LONGEST_PROJECT_NAME) {
    return {
      message: `The project name of ${shown} in ${course} exceeds Keystone's ${LONGEST_PROJECT_NAME} characters.`,
      remediation: 'Use a shorter user name.',
    };
  }
  if (domain !== DEFAULT_DOMAIN || !SYSTEM_USERS.has(name.toLowerCase())) return undefined;
  return {
    message: `The user name ${shown} is reserved for the cloud's own accounts.`,
    impact: 'The project goes to that account, and the student gets no password.',
    remediation: 'Give this student another user name.',
  };
}

/** YAML folds the line breaks in a scalar into spaces. */
function spansLines(name: string, text: string): boolean {
  if (name.includes('\n')) return true;
  return (
    name.includes(' ') &&
    !text.includes(name) &&
    text
      .split(/[\r\n]+/)
      .map((line) => line.trim())
      .join(' ')
      .includes(name)
  );
}

function sharedAccount({ name, course, file }: Listed, other: Listed | undefined): Mistake | undefined {
  if (other === undefined) return undefined;
  const sameList = other.course === course && other.file === file;
  if (other.name === name && !sameList) return undefined;
  const where = formatPosition(other.file.locate(other.path));
  if (other.name === name) {
    return {
      message: `${JSON.stringify(name)} is listed twice, also at ${where}.`,
      impact: 'Two students with this name would share one account and one project.',
      remediation: 'Delete the duplicate, or give the second student another user name.',
    };
  }
  return {
    ...(sameList ? { severity: 'critical' } : {}),
    message: `${JSON.stringify(name)} and ${JSON.stringify(other.name)} at ${where} are one user to Keystone, which ignores case and accents.`,
    remediation: 'Use one spelling for one student, and different names for two.',
  };
}
