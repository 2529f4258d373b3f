// Running twins of specs/desktops.yaml as their users meet them: Chromium and curl in the lab's network, and a directory on each server.
// The directory's anna is made a member of the project algo-anna.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import { consoleRun } from '../../../src/lab/console.ts';
import { inLab } from '../../../src/lab/namespace.ts';
import type { DesktopRef } from '../../../src/model/portal.ts';
import { openSession } from '../../../src/openstack/session.ts';
import type { Service } from '../../../src/openstack/session.ts';
import { openBrowser } from '../../support/chromium.ts';
import { visit } from '../../support/portal-visitor.ts';
import type { Visitor } from '../../support/portal-visitor.ts';
import { run } from './lab-tools.ts';
import { SPEC } from './running-twins.ts';
import { Slapd } from './slapd.ts';
import { labOf } from './stock-client.ts';
import { apiOf, soon } from './twin-cloud.ts';

export const HOSTS = ['srv1', 'srv2', 'srv3'] as const;
const [VIP, NAME] = ['10.10.1.15', 'desk.example.org'];
export const ORIGIN = `https://${NAME}`;

export type Classroom = Awaited<ReturnType<typeof classroom>>;

export async function classroom() {
  const lab = await labOf(SPEC);
  const directory = mkdtempSync('/var/tmp/classroom-');
  const on = async (host: string, text: string, timeout = 120): Promise<string> => {
    const { code, stdout, stderr } = await consoleRun(lab, host, { text, timeout });
    if (code !== 0) throw new Error(`${host}: exit status ${code}: ${stderr}${stdout}`);
    return stdout;
  };
  const slapds = HOSTS.map((host) => new Slapd(async (text, timeout) => on(host, text, timeout)));
  await Promise.all(slapds.map(async (slapd) => slapd.startWith(dirname(SPEC))));
  const { admin, client: http, login } = await apiOf(lab);
  const idOf = async (service: Service, path: string, key: string): Promise<string> => {
    const [found] = (await admin.request<Record<string, { id: string }[]>>(service, { path }))[key] ?? [];
    if (found === undefined) throw new Error(`${path} lists nothing`);
    return found.id;
  };
  const named = async (kind: string, query: string) => idOf('identity', `/${kind}?name=${query}`, kind);
  const desktopOf = async (student: string): Promise<DesktopRef> => {
    const project = await named('projects', `algo-${student}`);
    return { project, id: await idOf('compute', `/servers?all_tenants=1&project_id=${project}`, 'servers') };
  };
  const [hers, his, campus] = await Promise.all([desktopOf('anna'), desktopOf('ben'), named('domains', 'campus')]);
  const anna = await soon('Keystone finds the directory', async () => named('users', `anna&domain_id=${campus}`));
  const role = `/projects/${hers.project}/users/${anna}/roles/${await named('roles', 'member')}`;
  await admin.request('identity', { method: 'PUT', path: role });
  const client = {
    directory,
    caFile: join(lab.stateDir, 'credentials', 'ca.crt'),
    hostsFile: join(directory, 'hosts'),
    netnsPath: lab.names.netnsPath,
  };
  writeFileSync(client.hostsFile, `${VIP} ${NAME}\n`);
  const browser = await openBrowser([`--host-resolver-rules=MAP ${NAME} ${VIP}`], client);
  const passwords = parse(readFileSync(join(lab.stateDir, 'credentials', 'users.yaml'), 'utf8')) as Record<
    string,
    string
  >;
  return {
    admin,
    on,
    slapds,
    hers,
    his,
    client,
    browser,
    /** As the teacher, who is a member of every student's project. */
    sessionIn: async (id: string) =>
      openSession(http, {
        url: login.url,
        user: 'teacher',
        password: passwords['Default/teacher'] ?? '',
        project: { id },
      }),
    /** Logs in with one of the cloud's own accounts. */
    async enter(user: string): Promise<Visitor> {
      const visitor = await visit(browser, ORIGIN);
      await visitor.page.getByLabel('Account type').selectOption('Default');
      await visitor.page.getByLabel('User name').focus();
      await visitor.logIn(user, passwords[`Default/${user}`] ?? '');
      await visitor.sees('Log out');
      return visitor;
    },
    /** The status of the answer, or of the answer to CONNECT. */
    async curl(...words: readonly string[]): Promise<number> {
      const format = words.includes('--proxytunnel') ? '%{http_connect}' : '%{http_code}';
      const trust = ['--cacert', client.caFile, '--proxy-cacert', client.caFile, '--resolve', `${NAME}:443:${VIP}`];
      const [program, ...rest] = inLab(lab.names, [
        'curl',
        '-s',
        '-m',
        '60',
        '-o',
        '/dev/null',
        '-w',
        format,
        ...trust,
        ...words,
      ]);
      return Number((await run(program, rest).catch((failure: { stdout: string }) => failure)).stdout);
    },
    async close(): Promise<void> {
      await browser.close();
      await Promise.all(slapds.map(async (slapd) => slapd.restore()));
      await soon('the role is revoked', async () => admin.request('identity', { method: 'DELETE', path: role }));
      rmSync(directory, { recursive: true });
    },
  };
}
