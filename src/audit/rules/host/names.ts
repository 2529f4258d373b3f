// HN: what hosts are called. Clusters find their members by name; a copied host keeps the name and the keys of the first.
// Manuals: hosts(5), machine-id(5), corosync.conf(5); RabbitMQ: clustering, hostname resolution
import { optionIn, sectionsAt } from '../../../formats/corosync-conf-read.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { AuditFile, Estate, HostFacts } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { addressesFor, isLoopback, ownName, shortName } from '../../views/names.ts';
import { isRabbitHost } from '../../views/rabbit.ts';

/** Names that belong to the line of 127.0.0.1 and ::1. */
const LOCAL = /^(?:localhost\d?|ip6-.*|.*\.localdomain\d?)$/;

const rules: readonly Rule[] = [
  {
    id: 'HN01', letter: 'C', effect: 'outage', source: 'https://github.com/corosync/corosync/issues/162: names of nodes must not stand for localhost',
    title: 'The name of a member leads back to its own host',
    explanation: 'Corosync listens where nobody else is: each node sees only itself, and both start everything.',
    remediation: 'Take the name out of the line of 127.0.1.1 (or 127.0.0.1) in /etc/hosts, and give it the address that the other members reach.',
    evaluate: (estate) => estate.of('corosync').filter((file) => nodes(file).length > 1).flatMap((file) => nodes(file).flatMap((name) => {
      const [first] = addressesFor(estate.hostOf(file), name);
      return first !== undefined && isLoopback(first.line.address) ? [hit(first.file, first.line, `${name} is ${first.line.address} here, and corosync.conf looks for the member ${name}`)] : [];
    })),
  },
  {
    id: 'HN02', letter: 'H', effect: 'outage', source: 'https://github.com/rabbitmq/rabbitmq-server/issues/2223',
    title: 'The host of a broker is another name for localhost',
    explanation: 'RabbitMQ takes its host for `localhost`: rabbitmqctl and the other brokers do not find the node, and a restart may not bring it back.',
    remediation: 'Leave only localhost on this line, and write a line with the address and the name of the host.',
    evaluate: (estate) => estate.hosts.filter(isRabbitHost).flatMap((host) => host.of('hosts').flatMap((file) => file.document.entries.flatMap((line) => {
      const own = line.names.find((name) => !LOCAL.test(name));
      return own === undefined || !isLoopback(line.address) || line.names[0] !== 'localhost' ? [] : [hit(file, line, `${own} is an alias of localhost`)];
    }))),
  },
  {
    id: 'HN03', letter: 'H', effect: 'outage', source: 'https://github.com/stackhpc/kayobe-original/issues/14',
    title: 'One name with two addresses',
    explanation: 'Programs take the first line or any of them: a cluster looks for a member, or listens itself, on an address that is no longer right.',
    remediation: 'Remove the line with the old address from /etc/hosts.',
    evaluate: (estate) => estate.of('hosts').flatMap(twoAddresses),
  },
  {
    id: 'HN04', letter: 'H', effect: 'outage', source: 'https://docs.openstack.org/kolla-ansible/latest/admin/advanced-configuration.html: all hosts of the RabbitMQ cluster resolve each other; comparison of the hosts',
    title: 'Hosts disagree on the address of a member',
    explanation: 'This host looks for the member where it is not: the cluster does not form again after a restart.',
    remediation: 'Write the same addresses into /etc/hosts of all members.',
    evaluate: (estate) => clustered(estate).flatMap(({ name, members }) => {
      const known = members.flatMap((host) => addressesFor(host, name).find(({ line }) => !isLoopback(line.address)) ?? []);
      const usual = mostCommon(known.map(({ line }) => line.address));
      return known.filter(({ line }) => line.address !== usual).map(({ file, line }) => hit(file, line, `${name} is ${line.address} here and ${usual ?? ''} on other hosts`));
    }),
  },
  {
    id: 'HN05', letter: 'M', effect: 'outage', source: 'https://www.rabbitmq.com/docs/clustering: every member must resolve the names of all others; comparison of the hosts',
    title: 'A host does not know one of the members',
    explanation: 'The others have it in /etc/hosts. Without DNS this host does not find the member, and the cluster does not form after a restart.',
    remediation: 'Write the same names into /etc/hosts of all members.',
    evaluate: (estate) => clustered(estate).flatMap(({ name, members }) => {
      const without = members.filter((host) => addressesFor(host, name).length === 0);
      // Where only a few have it, names come from elsewhere.
      return without.length * 2 >= members.length ? [] : without.flatMap((host) => host.of('hosts').slice(0, 1).map((file) => hit(file, { line: 1, column: 1 }, `${name} is not here, but on the other hosts`)));
    }),
  },
  {
    id: 'HN06', letter: 'C', effect: 'instances', source: 'https://github.com/rancher/os/issues/2446: each login throws the other host out',
    title: 'Two hosts log in to the storage under one name',
    explanation: 'The storage takes them for one host and ends the session of the first when the second comes: volumes of instances disappear again and again, or both hosts write to one.',
    remediation: 'Give each host a name of its own: `echo "InitiatorName=$(iscsi-iname)" > /etc/iscsi/initiatorname.iscsi` (`nvme gen-hostnqn > /etc/nvme/hostnqn`), tell the storage, and restart iscsid while no instance runs here.',
    evaluate: (estate) => sameIdentity(estate, /\/(?:initiatorname\.iscsi|hostnqn)$/),
  },
  {
    id: 'HN07', letter: 'M', effect: 'errors', source: 'https://github.com/systemd/systemd/issues/9609; machine-id(5): unique to the host',
    title: 'Two hosts have one machine ID',
    explanation: 'They were copied from one disk. Both get one address from DHCP, and logs and inventories take them for one host.',
    destructive: 'replaces the machine ID; DHCP leases and generated MAC addresses can change',
    remediation: 'On one of them: `rm -f /etc/machine-id /var/lib/dbus/machine-id && systemd-machine-id-setup`, then restart it.',
    evaluate: (estate) => sameIdentity(estate, /\/machine-id$/),
  },
]; // prettier-ignore

export default rules;

/** Names by which members look for each other. */
function nodes(file: AuditFile<'corosync'>): readonly string[] {
  return sectionsAt(file.document.nodes, 'nodelist.node').flatMap((node) => {
    const address = optionIn(node.nodes, 'ring0_addr')?.value;
    return address === undefined || /^[\d.]+$|:/.test(address) ? [] : [address];
  });
}

function twoAddresses(file: AuditFile<'hosts'>): readonly Hit[] {
  const lines = file.document.entries.filter(({ address }) => !isLoopback(address));
  const first = new Map<string, (typeof lines)[number]>();
  const reported = new Set<string>();
  return lines.flatMap((line) =>
    line.names.flatMap((name) => {
      // A name may have an address of each family.
      const key = `${name} ${line.address.includes(':') ? 6 : 4}`;
      const known = first.get(key);
      if (known === undefined) first.set(key, line);
      if (known === undefined || known.address === line.address || reported.has(key) || LOCAL.test(name)) return [];
      reported.add(key);
      return [hit(file, known, `${name} is ${known.address} here and ${line.address} on line ${line.line}`)];
    }),
  );
}

interface Member {
  readonly name: string;
  readonly members: readonly HostFacts[];
}

/** Each host of a cluster, with all hosts of that cluster whose /etc/hosts is known. */
function clustered(estate: Estate): readonly Member[] {
  const kinds = [isRabbitHost, (host: HostFacts) => host.of('corosync').length > 0];
  const found = kinds.flatMap((isMember) => {
    const members = estate.hosts.filter((host) => isMember(host) && host.of('hosts').length > 0);
    return members.length < 2 ? [] : members.map((host) => ({ name: shortName(ownName(host) ?? ''), members }));
  });
  return found.filter(({ name }) => name !== '');
}

function mostCommon(texts: readonly string[]): string | undefined {
  const counts = [...grouped(texts, (text) => text)].map(([text, all]) => ({ text, count: all.length }));
  return counts.toSorted((a, b) => b.count - a.count)[0]?.text;
}

function sameIdentity(estate: Estate, name: RegExp): readonly Hit[] {
  const first = new Map<string, AuditFile>();
  return estate
    .of('identity')
    .filter((file) => name.test(file.name))
    .flatMap((file) => {
      const lines = file.text.split('\n');
      const at = lines.findIndex((line) => /^\s*[^#\s]/.test(line));
      const value = lines[at]?.trim();
      if (value === undefined || value === 'uninitialized') return [];
      const known = first.get(value);
      if (known === undefined) first.set(value, file);
      return known === undefined || known.host === file.host ? [] : [hit(file, { line: at + 1, column: 1 }, `${value} is also in ${known.path}`)]; // prettier-ignore
    });
}
