// Refuses a change of the directory that would orphan role assignments or hide accounts: dropping or renaming its domain,
// another ID attribute, or taking over a domain with accounts of its own. The hosts' keystone.conf tells what is deployed,
// so other plans cost no extra request. If the database does not answer, the change is refused too.
import { isManaged } from '../../../formats/managed-header.ts';
import { plural } from '../../../lib/text.ts';
import type { Guard, GuardContext, Refusals } from '../../../model/guard.ts';
import type { Reading } from '../../../model/resource.ts';
import { sh } from '../../../remote/shell.ts';
import type { FileState } from '../../../resources/file-kind.ts';
import { KEYSTONE_CONF } from '../config.ts';
import { idSourceIn, idSourceOf } from './layout.ts';
import type { IdSource } from './layout.ts';

interface Risk {
  readonly change: string;
  /** SQL that counts what would be lost. */
  readonly count: string;
  readonly loss: (count: number) => string;
  readonly hint: string;
}

export const ldapGuard: Guard = { order: 10, refusals: ldapRefusals };

async function ldapRefusals(ctx: GuardContext): Promise<Refusals> {
  const wanted = ctx.cluster.ldap === undefined ? undefined : idSourceOf(ctx.cluster.ldap);
  // The content is read only where the file differs from the desired one.
  const risks = [...ctx.readings.values()]
    .map((resources) => resources.get(`file:${KEYSTONE_CONF}`) as Reading<FileState> | undefined)
    .map((reading) => (reading?.known === true && reading.state.type === 'file' ? (reading.state.content ?? '') : ''))
    .filter(isManaged)
    .flatMap((text) => risksOf(idSourceIn(text), wanted));
  const refusals: Refusals[number][] = [];
  for (const { change, count, loss, hint } of new Map(risks.map((risk) => [risk.count, risk])).values()) {
    const found = await counted(ctx, count);
    if (found === undefined) {
      const reason = `${change} cannot be checked: Keystone's database does not answer`;
      refusals.push({ group: 'keystone', reason, hint: 'Undo this change of the spec until the database is back.' });
    } else if (found > 0) refusals.push({ group: 'keystone', reason: `${change} would ${loss(found)}`, hint });
  }
  return refusals;
}

function risksOf(deployed: IdSource | undefined, wanted: IdSource | undefined): readonly Risk[] {
  if (deployed !== undefined && deployed.domain === wanted?.domain) {
    return (['user', 'group'] as const)
      .map((kind) => ({ kind, from: deployed[`${kind}Id`], to: wanted[`${kind}Id`] }))
      .filter(({ from, to }) => from !== to)
      .map(({ kind, from, to }) => orphans(`changing ldap.${kind}s.id from ${from} to ${to}`, deployed.domain, kind));
  }
  return [
    ...(deployed === undefined ? [] : [orphans(`removing the directory of ${deployed.domain}`, deployed.domain)]),
    ...(wanted === undefined ? [] : [hidden(wanted.domain)]),
  ];
}

function orphans(change: string, domain: string, kind?: 'user' | 'group'): Risk {
  const actors = 'SELECT actor_id FROM assignment UNION ALL SELECT actor_id FROM system_assignment';
  const ofKind = kind === undefined ? '' : ` AND entity_type = '${kind}'`;
  const mapped = `SELECT public_id FROM id_mapping WHERE domain_id IN (${domainId(domain)})${ofKind}`;
  return {
    change,
    count: `SELECT COUNT(*) FROM (${actors}) a WHERE actor_id IN (${mapped})`,
    loss: (count) => `orphan ${plural(count, 'role assignment')}`,
    hint: 'Put services.keystone.ldap back as it was, or revoke these roles first: see "Change or remove the directory" in docs/guide/ldap.md.',
  };
}

function hidden(domain: string): Risk {
  const accounts = 'SELECT domain_id FROM local_user UNION ALL SELECT domain_id FROM `group`';
  return {
    change: `making ${domain} the domain of the directory`,
    count: `SELECT COUNT(*) FROM (${accounts}) a WHERE domain_id IN (${domainId(domain)})`,
    loss: (count) => `hide its ${plural(count, 'user or group', 'users and groups')}`,
    hint: 'Choose another name for services.keystone.ldap.domain.',
  };
}

/** The schema and `idSourceIn` allow no quote in a name. */
function domainId(name: string): string {
  return `SELECT id FROM project WHERE is_domain AND name = '${name}'`;
}

/** From the first host whose database answers. */
async function counted({ sessions, signal }: GuardContext, query: string): Promise<number | undefined> {
  for (const session of sessions.values()) {
    const { code, stdout } = await session.run({ text: sh`mariadb -N keystone -e ${query}`, timeout: 60 }, signal);
    if (code === 0 && /^\d+$/.test(stdout.trim())) return Number(stdout);
  }
  return undefined;
}
