import { expect, it } from 'vitest';
import { parseInventory } from './ansible-inventory-read.ts';

const INI = `; a comment
lonely
[control]
ctl[01:03] ansible_user=debian note="two words" # not read
db-[a:b]:2222 port=1
[racks:children]
control
[racks:vars]
card = "eno 1"
ansible_user=above
[control:vars]
card = eno2  # a comment
[all:vars]
card=eno9
zone=z
`;
const YAML = `all:
  vars: { card: eno9, zone: z }
  hosts: { lonely: }
  children:
    racks:
      vars: { card: eno 1, ansible_user: above }
      children:
        control:
          vars: { card: eno2 }
          hosts:
            ctl[01:03]: { ansible_user: debian, note: two words }
            db-[a:b]: { port: 1 }
`;

it.each([
  ['INI', INI],
  ['INI with the line ends of Windows', INI.replaceAll('\n', '\r\n')],
  ['YAML', YAML],
])('reads hosts, ranges, groups and the nearest variables from %s', (_, text) => {
  const { document, problems } = parseInventory(text, 'multinode');
  expect(problems).toEqual([]);
  const control = ['ctl01', 'ctl02', 'ctl03', 'db-a', 'db-b'];
  expect(document.groups).toMatchObject({ control, racks: control });
  const variables = Object.fromEntries(document.hosts.map((host) => [host.name, host.variables]));
  expect(variables).toEqual({
    lonely: { card: 'eno9', zone: 'z' },
    ...Object.fromEntries(
      control.map((name) => [
        name,
        name.startsWith('ctl')
          ? { card: 'eno2', zone: 'z', ansible_user: 'debian', note: 'two words' }
          : { card: 'eno2', zone: 'z', ansible_user: 'above', port: '1' },
      ]),
    ),
  });
});

it('reports what it cannot read, and ends with groups that hold each other', () => {
  const text = '[a:children]\nb\n[b:children]\na\n[c:vars]\nnothing\n[open\nhost1\n';
  const { document, problems } = parseInventory(text, 'hosts');
  expect(problems.map(({ line, message }) => [line, message])).toEqual([
    [6, 'expected `name = value`'],
    [7, 'expected [group], [group:children] or [group:vars]'],
    [8, 'expected `name = value`'],
  ]);
  expect(document.groups).toMatchObject({ a: [], b: [] });
  expect(parseInventory('all:\n  hosts: {\n', 'hosts').problems).toHaveLength(1);
});
