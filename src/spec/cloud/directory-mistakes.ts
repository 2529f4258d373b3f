// What `cloud:` asks of a directory that it cannot give: it is read-only, and a course that follows one of its groups
// needs all project names that begin with its own. Pure.
import { ANY_STUDENT, groupCoursesIn, keyOf, objectName, partiesOf } from '../../model/cloud-objects.ts';
import type { WantedObject } from '../../model/cloud-objects.ts';

interface Mistake extends Pick<WantedObject, 'at'> {
  readonly message: string;
  readonly remediation: string;
}

/** `domain`: of the directory; undefined if there is none. */
export function directoryMistakes(objects: readonly WantedObject[], domain: string | undefined): readonly Mistake[] {
  const mistakes = [...courseMistakes(objects, domain), ...objects.flatMap((object) => writes(object, domain))];
  // A course repeats its mistake for each student.
  return [...new Map(mistakes.map((each) => [JSON.stringify([each.at, each.remediation]), each])).values()];
}

function courseMistakes(objects: readonly WantedObject[], domain: string | undefined): readonly Mistake[] {
  return groupCoursesIn(objects).flatMap(({ name, prefix, at }, index, all) => {
    if (domain === undefined) {
      const remediation = 'Configure services.keystone.ldap or oidc in the spec of the cluster, or list the students.';
      return [
        { at, message: `The course ${name} takes its students from a group, but there is no directory.`, remediation },
      ];
    }
    if (all.findIndex((other) => other.prefix === prefix) < index)
      return [{ at, message: `There is another course named ${name}.`, remediation: 'Rename one of them.' }];
    return objects
      .filter(({ kind, key }) => kind === 'project' && key.startsWith(prefix) && key !== `${prefix}${ANY_STUDENT}`)
      .map((project) => ({
        at: project.at,
        message: `The ${objectName(project)} could be taken for a student's project in the course ${name}.`,
        remediation: `Use a name that does not begin with "${name}-", or rename that course.`,
      }));
  });
}

function writes(object: WantedObject, domain: string | undefined): readonly Mistake[] {
  if (domain === undefined || !partiesOf(object).some(({ key }) => key.startsWith(`${keyOf(domain)}/`))) return [];
  const readOnly = (what: string, remediation: string): readonly Mistake[] => [
    { at: object.at, message: `The domain ${domain} is a read-only directory: hastack cannot ${what}.`, remediation },
  ];
  const [field] = Object.keys(object.fields);
  if (object.kind === 'user' && field !== undefined)
    return readOnly(`set ${field} of its users`, 'Change it in the directory, and remove it here.');
  if (object.kind === 'membership')
    return readOnly(`create the ${objectName(object)}`, 'Manage the group in the directory, or give the user a role.');
  if (object.once?.['numbered'] === true)
    return readOnly('create numbered students', 'Write students: { group: NAME }, list their names, or remove domain.');
  return [];
}
