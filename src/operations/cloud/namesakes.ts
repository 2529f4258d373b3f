// A user whom the spec looks for in one domain and the cloud has in another. Keystone would make a second one of that name,
// with another password and without her projects: mostly the domain was forgotten. Refused before anything is made. Pure.
import { grouped } from '../../lib/grouped.ts';
import { namesIn, ownName } from '../../model/cloud-objects.ts';
import type { FoundObject, WantedObject } from '../../model/cloud-objects.ts';
import { HastackError } from '../../model/error.ts';

export function refuseNamesakes(wanted: readonly WantedObject[], found: readonly FoundObject[]): void {
  const users = found.filter(({ kind }) => kind === 'user');
  const meant = wanted.filter(({ once }) => once?.['domainSaid'] === true);
  const settled = new Set([...users, ...meant].map(({ key }) => key));
  // One that hastack made goes when the spec moves it.
  const others = grouped(
    users.filter(({ made }) => !made),
    ({ key }) => ownName(key),
  );
  for (const object of wanted) {
    const user = userIn(object);
    if (user === undefined || settled.has(user)) continue;
    const [domain, name = ''] = namesIn(user);
    const [other] = others.get(name) ?? [];
    if (other === undefined) continue;
    const [elsewhere] = namesIn(other.key);
    throw new HastackError({
      code: 'refused',
      message: `the user ${name} is in the domain ${elsewhere}, not in ${domain}`,
      hint: `say who is meant: users: { ${name}: { domain: ${elsewhere} } }, or domain: ${domain} for a second user of this name`,
      at: object.at,
    });
  }
}

function userIn({ kind, key }: WantedObject): string | undefined {
  const names = key.split('/');
  if (kind === 'membership') return names.slice(2).join('/');
  if (kind === 'role' && names[2] === 'user') return names.slice(3, 5).join('/');
  return kind === 'user' ? key : undefined;
}
