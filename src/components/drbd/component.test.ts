// What makes a pair of servers with mirrored disks, reviewed as files: what Pacemaker is told, DRBD's resource, the database.
import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { runShell } from '../../../test/support/run-shell.ts';
import { memberGroups } from '../../engine/desired.ts';
import { writeXml } from '../../formats/xml-write.ts';
import { clusterComponents, desiredState } from '../../phases/desired.ts';
import type { FileDesired } from '../../resources/file.ts';
import { MIRROR_DISK } from '../../resources/mirror-disk.ts';
import type { PacemakerDesired } from '../../resources/pacemaker.ts';
import { checkSpec } from '../../spec/check.ts';
import { initText } from '../../spec/init.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { CIBADMIN, FENCE_PATH } from './fence-peer.ts';
import { MIRROR_HEALTH } from './health.ts';

const GOLDEN = '../__golden__/two-node-drbd';
const { cluster } = checkSpec(initText('two-node-drbd', {}), 'two-node-drbd.yaml');
if (cluster === undefined) throw new Error('the preset is no spec');
const deployed = clusterComponents(cluster, COMPONENTS);
const boards = new Map(cluster.hosts.map(({ name }) => [name, `board-of-${name}`]));
const state = desiredState(cluster, deployed, { ...fakeIdentity(cluster, deployed), boards });
const steps = state.components.flatMap((component) => component.steps);
const told = steps
  .flatMap((step) => (step.on === 'one' ? step.resources : []))
  .filter(({ kind }) => kind === 'pacemaker')
  .map(({ desired }) => desired as PacemakerDesired);

function fileOf(host: string, path: string): string {
  const found = steps
    .flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []))
    .map(({ kind, desired }) => (kind === 'file' ? (desired as FileDesired) : undefined))
    .find((file) => file?.path === path);
  return found?.type === 'file' ? found.content : '';
}

describe('a pair of servers', () => {
  it('has Pacemaker promote the mirror, mount it, and start what is on it', async () => {
    const all = told.at(-1);
    const elements = [...(all?.resources ?? []), ...(all?.constraints ?? [])];
    await expect(elements.map((each) => writeXml(each)).join('')).toMatchFileSnapshot(`${GOLDEN}/cib.xml`);
  });

  it('sets a service up where its database is', () => {
    const schema = steps.find(
      (step) => step.on === 'one' && step.resources.some(({ id }) => id === 'run:keystone-db-sync'),
    );
    expect(schema).toMatchObject({ candidates: ['srv1', 'srv2'], group: 'drbd' });
  });

  it('reads of a server with a mirrored disk which two it was made for', () => {
    const script = memberGroups(state).find(({ id }) => id === 'drbd')?.madeFor?.read.text ?? '';
    const read = (disk: string) =>
      runShell(`${script.replace(MIRROR_DISK, disk).replace('/etc/drbd.d/mirror.res', '')} <<'END'
${fileOf('srv1', '/etc/drbd.d/mirror.res')}END`).stdout;
    expect([read('/proc/self'), read('/nonexistent')]).toEqual(['srv1\nsrv2\n', '']);
  });

  it('tells Pacemaker nothing early that it would tell otherwise in the end', () => {
    const last = told.at(-1);
    const written = (each: PacemakerDesired | undefined): readonly string[] =>
      [...(each?.resources ?? []), ...(each?.constraints ?? [])].map((one) => writeXml(one));
    const final = new Set(written(last));
    expect(told.length).toBeGreaterThan(3);
    expect(told.flatMap(written).filter((each) => !final.has(each))).toEqual([]);
  });

  it.each(['/etc/drbd.d/mirror.res', '/etc/mysql/mariadb.conf.d/99-hastack.cnf', '/etc/corosync/corosync.conf'])(
    '%s',
    async (path) => {
      await expect(fileOf('srv1', path)).toMatchFileSnapshot(`${GOLDEN}/srv1${path}`);
    },
  );
});

describe('what DRBD says of the mirror', () => {
  const said = (now: string, differs = 0): string => ` 0: cs:${now} C r-----
    ns:0 nr:0 dw:0 dr:0 al:8 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:${differs}
`;
  it.each<readonly [string, number, string, string]>([
    ['mirrored', 0, said('Connected ro:Primary/Secondary ds:UpToDate/UpToDate'), 'connected, both up to date'],
    ['behind', 75, said('SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate', 5000), 'behind by 5 MiB'],
    ['alone', 1, said('WFConnection ro:Primary/Unknown ds:UpToDate/Outdated', 2048), 'is behind by 2 MiB'],
    ['split', 1, said('StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown', 9), 'connect --discard-my-data mirror'],
    ['a lost disk', 1, said('Connected ro:Primary/Secondary ds:Diskless/UpToDate'), 'the disk of this server failed'],
    ['found to differ', 1, said('Connected ro:Primary/Secondary ds:UpToDate/UpToDate', 8), '1 MiB differ'],
    ['stopped', 1, '', 'DRBD does not run'],
  ])('%s', (_name, code, status, words) => {
    const text = `version: 8.4.11 (api:1/proto:86-101)\nsrcversion: 1A2B\n${status}`;
    const script = MIRROR_HEALTH.replace('cat /proc/drbd', `printf '%s' '${text}'`);
    const result = runShell(script);
    expect([result.code, result.stdout]).toEqual([code, expect.stringContaining(words)]);
  });
});

describe('a server whose DRBD has lost the other one', () => {
  const OFF = 'crm_attribute --node srv1 --name terminate --lifetime reboot --update true';
  const HERE = 'forbids the other one';
  it.each<readonly [string, string, { readonly linked: boolean; readonly other: number }, readonly string[]]>([
    ['has its link: it goes on', 'Primary', { linked: true, other: 1 }, [HERE]],
    ['alone lost its link: the other one goes on', 'Primary', { linked: false, other: 1 }, [OFF, HERE]],
    ['lost its link as the other one did: it goes on', 'Primary', { linked: false, other: 0 }, [HERE]],
    ['is being promoted', 'Secondary', { linked: false, other: 1 }, [HERE]],
  ])('%s', (_name, role, { linked, other }, expected) => {
    const script = fileOf('srv1', `${FENCE_PATH}/fence-peer`)
      .replaceAll('/proc/drbd', '"$status"')
      .replace(/^exec .*crm-fence-peer\.sh.*$/m, `echo '${HERE}'`);
    const stand = `status=$(mktemp); trap 'rm -f "$status"' EXIT
echo ' 0: cs:WFConnection ro:${role}/Unknown ds:UpToDate/DUnknown C r-----' >"$status"
ping() { ${linked}; }
sleep() { :; }
logger() { :; }
attrd_updater() { echo 'name="mirror-link" host="srv2" value="${other}"'; }
crm_attribute() { case "$*" in *--delete) ;; *) echo "crm_attribute $*" ;; esac; }
`;
    const result = runShell(stand + script);
    expect([result.stderr, result.stdout.trim().split('\n')]).toEqual(['', expected]);
  });
});

it('gives DRBD the state of members in words that its script knows', () => {
  const cib = '<node_state id="1" uname="srv2" in_ccm="0" crmd="1766570000" join="down" expected="down"/>';
  const script = CIBADMIN.replace('/usr/sbin/cibadmin "$@"', `echo '${cib}'`);
  expect(runShell(`bash <<'END'\n${script}END`).stdout).toContain('in_ccm="false" crmd="online"');
});
