// A campus directory for tests: the two servers of slapd.sh on a twin, their entries, and ways to silence them.
import { readFile } from 'node:fs/promises';
import { sh } from '../../../src/remote/shell.ts';
import { withInput } from '../../../src/resources/script.ts';

export const SUFFIX = 'dc=example,dc=org';
export const SERVERS = ['ldaps://127.7.0.1', 'ldap://127.7.0.2'] as const;
/** With what shells, JSON and oslo.config treat specially. */
export const BIND_PASSWORD = String.raw`b1nd-s3cret $HOME "é\ `;
/** A name that is special in a filter and in a DN. */
export const ODD_NAME = 'o*dd (x)';

type Server = 1 | 2;
type On = (script: string, timeout?: number) => Promise<string>;

export function passwordOf(user: string): string {
  return `secret of ${user}`;
}

export function userDn(name: string): string {
  return `uid=${name},ou=people,${SUFFIX}`;
}

export class Slapd {
  private readonly on: On;

  constructor(on: On) {
    this.on = on;
  }

  /** Installs and starts both servers, or resets them. */
  async start(): Promise<void> {
    await this.restore();
    await this.on(`mkdir -p /srv/ldap\n${withInput('cat >/srv/ldap/entries.ldif', entries())}`);
    const script = await readFile(new URL('slapd.sh', import.meta.url), 'utf8');
    await this.on(
      `${sh`export BIND_PASSWORD=${BIND_PASSWORD}`}\n${withInput('cat >/srv/ldap/start', script)}\nsh /srv/ldap/start </dev/null`,
      600,
    );
  }

  async ca(name: 'ca' | 'other-ca'): Promise<string> {
    return this.on(`cat /srv/ldap/${name}.pem`);
  }

  async setMembers(group: string, members: readonly string[]): Promise<void> {
    const lines = members.map((name) => `member: ${userDn(name)}`);
    await this.modify(
      [`dn: cn=${group},ou=groups,${SUFFIX}`, 'changetype: modify', 'replace: member', ...lines].join('\n'),
    );
  }

  async modify(ldif: string, servers: readonly Server[] = [1, 2]): Promise<void> {
    for (const server of servers)
      await this.on(withInput(`ldapmodify -Q -Y EXTERNAL -H ldapi://%2Frun%2Fldap${server}`, ldif));
  }

  /** The kernel still accepts connections for it. */
  async freeze(server: Server): Promise<void> {
    await this.on(`systemctl kill -s STOP ldap${server}`);
  }

  async dropPackets(server: Server): Promise<void> {
    const chain = `chain input { type filter hook input priority -10; ip daddr 127.7.0.${server} drop; }`;
    await this.on(withInput('nft -f -', `table inet ldap_test {\n${chain}\n}`));
  }

  async restore(): Promise<void> {
    await this.on('nft destroy table inet ldap_test; systemctl kill -s CONT ldap1 ldap2 2>/dev/null || :');
  }
}

/** More users than the servers' size limit. */
function entries(): string {
  const users = [
    'anna',
    'ben',
    'cleo',
    'dora',
    'gone',
    ODD_NAME,
    ...Array.from({ length: 30 }, (_, index) => `user${index}`),
  ];
  const groups = { teachers: ['anna'], 'algo-2027': ['ben', 'cleo', ODD_NAME] };
  return [
    `dn: ${SUFFIX}\nobjectClass: dcObject\nobjectClass: organization\ndc: example\no: example\n`,
    ...['people', 'groups'].map((ou) => `dn: ou=${ou},${SUFFIX}\nobjectClass: organizationalUnit\nou: ${ou}\n`),
    ...users.map(
      (name) =>
        `dn: ${userDn(name)}\nobjectClass: inetOrgPerson\nuid: ${name}\ncn: ${name}\nsn: ${name}\n` +
        `employeeType: ${name === 'gone' ? 'former' : 'current$'}\nuserPassword: ${passwordOf(name)}\n`,
    ),
    ...Object.entries(groups).map(
      ([name, members]) =>
        `dn: cn=${name},ou=groups,${SUFFIX}\nobjectClass: groupOfNames\ncn: ${name}\n` +
        members.map((member) => `member: ${userDn(member)}\n`).join(''),
    ),
  ].join('\n');
}
