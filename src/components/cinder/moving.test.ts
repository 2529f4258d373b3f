// Who works on the volumes of a pair of servers: one at a time, under one name.
import { expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { writeXml } from '../../formats/xml-write.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import type { FileDesired } from '../../resources/file.ts';
import type { PacemakerDesired } from '../../resources/pacemaker.ts';
import { checkSpec } from '../../spec/check.ts';
import { initText } from '../../spec/init.ts';
import { COMPONENTS } from '../registry.gen.ts';

const VOLUMES = 'cinder: { store: nfs, server: "10.10.10.13:/cinder" }';
const text = initText('two-node-drbd', {}).replace('  drbd:\n', `  ${VOLUMES}\n  drbd:\n`);
const { cluster } = checkSpec(text, 'two-node-drbd.yaml');
if (cluster === undefined) throw new Error('the preset is no spec');
const deployed = clusterComponents(cluster, COMPONENTS);
const boards = new Map(cluster.hosts.map(({ name }) => [name, `board-of-${name}`]));
const { components } = desiredState(cluster, deployed, { ...fakeIdentity(cluster, deployed), boards });
const steps = components.flatMap((component) => component.steps);

it('Pacemaker starts the volume service where the mirror is, behind database and broker', () => {
  const told = steps
    .flatMap((step) => (step.on === 'one' ? step.resources : []))
    .filter(({ kind }) => kind === 'pacemaker')
    .map(({ desired }) => desired as PacemakerDesired)
    .at(-1);
  const ids = (told?.resources ?? []).map(({ attributes }) => attributes['id']);
  expect(ids).toContain('mirror-cinder-volume');
  expect(ids).not.toContain('cinder-volume-clone');
  expect(ids).toContain('cinder-scheduler-clone');
  const orders = (told?.constraints ?? []).map((each) => writeXml(each)).filter((each) => each.includes('rsc_order'));
  for (const first of ['files', 'mariadb', 'rabbitmq-server']) {
    expect(
      orders.some((each) => each.includes(`first="mirror-${first}"`) && each.includes('then="mirror-cinder-volume"')),
    ).toBe(true);
  }
});

function contentOf(host: string, file: string): string {
  const found = steps
    .flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []))
    .filter(({ kind }) => kind === 'file')
    .map(({ desired }) => desired as FileDesired)
    .find(({ path }) => path === file);
  return found?.type === 'file' ? found.content : '';
}

it('both servers call the owner of the volumes the same', () => {
  const owners = ['srv1', 'srv2'].map(
    (host) => /^backend_host = (.*)$/m.exec(contentOf(host, '/etc/cinder/cinder.conf'))?.[1],
  );
  expect(owners).toEqual(['campus', 'campus']);
});

it("a backup is restored where it was made, but not scheduled to the volumes' owner, which is no host", () => {
  expect(contentOf('srv1', '/etc/cinder/cinder.conf')).toMatch(/^backup_use_same_host = true$/im);
  const dropIn = (unit: string) => contentOf('srv1', `/etc/systemd/system/${unit}.service.d/hastack.conf`);
  expect(dropIn('cinder-scheduler')).toContain('Environment=OS_DEFAULT__BACKUP_USE_SAME_HOST=false');
  expect(dropIn('cinder-api')).toMatch(/^(?![^]*BACKUP_USE_SAME_HOST)[^]+ExecStart/);
});
