// A file out of a mail, a page or a terminal is judged as the file was.
import { expect, it } from 'vitest';

import { Estate } from './estate.ts';
import { RULE_FAMILIES } from './rules/registry.gen.ts';
import { audit } from './run.ts';

const NOVA = '\n[DEFAULT]\nmy_ip = 10.0.0.1\n[libvirt]\nvirt_type = kvn\n[vnc]\nserver_listen = 127.0.0.1\n';
const DRBD = '\nresource r0 {\n  protocol A;\n}\n';
const RABBIT = '\ncluster_partition_handling = ignore\n';

function findingsOf(location: string, text: string) {
  return audit(new Estate({ files: [{ path: 'a', location, text, mode: 0o600 }] }), RULE_FAMILIES.flat()).findings;
}
const placesOf = (location: string, text: string) =>
  findingsOf(location, text).map(({ rule, at }) => `${rule} ${at.line}`);

it.each([
  ['under no name', 'nova.conf', NOVA, NOVA],
  ['under no name', 'rabbitmq.conf', RABBIT, RABBIT],
  ['without its group', 'memcached.conf', '-l 127.0.0.1\n', '-l 127.0.0.1\n'],
  [
    'without its group',
    'my.cnf',
    '[mysqld]\nuser = mysql\nbind-address = ::1\n',
    '\nuser = mysql\nbind-address = ::1\n',
  ],
  ['saved with a byte order mark', 'rabbitmq.conf', RABBIT.trim(), `\uFEFF${RABBIT.trim()}`],
  [
    'as grep -r shows it',
    'rabbitmq.conf',
    RABBIT,
    `root@ctl1 ~# grep -rn part /etc\n/etc/rabbitmq/rabbitmq.conf:7:${RABBIT.trim()}\n`,
  ],
  ['quoted in a mail', 'nova.conf', NOVA, NOVA.replaceAll('\n', '\n> ')],
  ['below its command', 'drbd.conf', DRBD, `root@ctl1:~# cat /etc/drbd.conf${DRBD}root@ctl1:~#\n`],
  ['in Markdown', 'drbd.conf', DRBD, `\`\`\`${DRBD}\`\`\`\n`],
])('%s: %s', (_, name, text, pasted) => {
  const expected = placesOf(`/me/${name}`, text);
  expect(expected).not.toEqual([]);
  expect(placesOf('/me/paste.txt', pasted)).toEqual(expected);
});

it.each([
  ['Nova', 'virt_type = kvn\n', ['OT03 1']],
  ['a back end of Cinder', 'rbd_pool = volumes\nrbd_user = client.cinder\n', ['OS93 2']],
  ['Glance', 'stores = file,http\ndefault_store = rbd\n', ['OS96 2']],
  ['Nova, one misspelt', 'virt_type = kvm\ncpu_mode = host-model\nimages_rbd_poool = vms\n', ['TY06 3']],
  ['an option whose fellow is cut off', 'images_rbd_pool = vms\n', []],
  ['another program', 'user = www\nlisten_backlog = 5\nworker_class = sync\n', []],
])('lines of %s without their section', (_, text, places) => {
  expect(placesOf('/me/paste.txt', text)).toEqual(places);
});

it('nothing is critical in lines without their section, which it is in a file', () => {
  const line = 'transport_url = rabbit://nova:x@ctl1\nrabbit_quorum_queue = true\n';
  const severities = (text: string) => findingsOf('/me/nova.conf', text).filter(({ rule }) => rule === 'MQ11').map(({ severity }) => severity); // prettier-ignore
  expect([severities(line), severities(`[DEFAULT]\n${line}`)]).toEqual([['warning'], ['critical']]);
});

it('an indented file is judged, and that its program would not read it is said too', () => {
  const places = placesOf('/me/nova.conf', NOVA.replaceAll('\n', '\n    '));
  expect(places).toEqual(expect.arrayContaining(placesOf('/me/nova.conf', NOVA)));
  expect(places).toHaveLength(placesOf('/me/nova.conf', NOVA).length + 1);
});

it('a file in its place is taken as it is, and a paste with a margin gets no patch', () => {
  const text = '> [mysqld]\n> innodb_doublewrite = 0\n';
  expect(findingsOf('/me/my.cnf', text).map(({ rule, patch }) => [rule, patch])).toEqual([['DB12', undefined]]);
  expect(findingsOf('/me/my.cnf', text.replaceAll('> ', ''))[0]?.patch).toBeDefined();
  expect(findingsOf('/etc/mysql/my.cnf', text)).toEqual([]);
});

it('a paste of little but empty lines is answered', () => {
  expect(findingsOf('/me/paste.txt', `${'\n'.repeat(300_000)}x`)).toEqual([]);
});

it('a few lines of HAProxy or Keepalived are judged, and not blamed for what is cut off', () => {
  const rules = 'acl a path_beg /\nuse_backend x if a\n...\nuse_backend y if a b';
  expect(placesOf('/me/paste.txt', rules)).toEqual(['HA85 4']);
  expect(placesOf('/me/paste.txt', rules.replaceAll(/^/gm, '    '))).toEqual(['HA85 4']);
  expect(placesOf('/me/paste.txt', 'server a 10.0.0.1:3306\nserver b 10.0.0.2:3306\n')).toEqual([]);
  expect(placesOf('/me/paste.txt', 'virtual_ipaddress {\n  10.0.0.9/24\n}\n}\n')).toEqual([]);
  expect(placesOf('/me/paste.txt', 'Here it is:\nuse_backend x if a\n')).toEqual([]);
  expect(placesOf('/etc/haproxy/haproxy.cfg', 'use_backend x if a\n')).toEqual(['FM01 1']);
});

it('a key of Ceph that is set twice is not quoted', () => {
  const findings = findingsOf('/me/ceph.conf', '[client.a]\nkey = first==\nkey = second==\n');
  expect(findings.filter(({ rule }) => rule === 'TY03').map(({ message }) => message)).toEqual([
    'key was another in line 2',
  ]);
});

it('that lines without a section were taken for a part is said', () => {
  const said = (text: string) =>
    audit(new Estate({ files: [{ path: 'a', location: '/me/nova.conf', text, mode: 0o600 }] }), []).undecided.map(
      ({ rule }) => rule,
    );
  expect([said('virt_type = kvm\n'), said('[libvirt]\nvirt_type = kvm\n')]).toEqual([['FM01'], []]);
});

it('knows a paste by lines far below its beginning', () => {
  const text = `${'# a comment of a long file\n'.repeat(20_000)}server a 10.0.0.1:80 check\nserver b 10.0.0.2:80 check\n`;
  const { files } = new Estate({ files: [{ path: 'paste.txt', location: '/site/paste.txt', text, mode: 0o644 }] });
  expect(files.map(({ kind }) => kind)).toEqual(['haproxy']);
});
