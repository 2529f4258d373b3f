// Questions about networks: where the servers are, the free addresses of the cloud, and how its instances are reached.
import { overlaps } from '../addresses.ts';
import {
  exampleAddresses,
  exampleRange,
  freeAddress,
  isThere,
  quoted,
  routerAddress,
  takeFree,
  takeNetwork,
  takeRange,
  takeServerAddresses,
} from './addresses.ts';
import { NONE, isNone } from './question.ts';
import type { Given, Key, Question, Taken } from './question.ts';
import { countOf, isPair, namesWith } from './server-questions.ts';

/** Beside servers: the two addresses of the cloud, and one from which somebody looks at it. */
const BESIDE_SERVERS = 3;
/** A router, an address of its own and one for an instance, and one to look from. */
const LEAST_EXTERNAL = 4;

/** A pair also has a quorum device and an NFS share. */
const hostAddresses = (given: Given): number => countOf(given) + (isPair(given) ? 2 : 0);
const hasData = ({ data }: Given): boolean => isThere(data);
/** Instances are reached from outside. */
export const hasExternal = ({ external, externalInterface: card }: Given): boolean =>
  isThere(external) && card !== NONE;

export const network: Question = {
  asks: (given) => `Which is ${countOf(given) === 1 ? 'its' : 'their'} management network?`,
  help: 'The network that you use for SSH.',
  usual: () => '10.10.1.0/24',
  take: (answer, given) => takeNetwork(answer, hostAddresses(given) + BESIDE_SERVERS),
};

export const addresses: Question = {
  asks: (given) =>
    countOf(given) === 1 ? 'Its address there?' : 'Their addresses there, in the order of their names?',
  usual: (given) => exampleAddresses(given.network, countOf(given)),
  take: (answer, given) => takeServerAddresses(answer, given.network, countOf(given)),
};

export const networkInterface: Question = {
  asks: (given) => `The NIC with ${countOf(given) === 1 ? 'this address' : 'these addresses'}?`,
  help: '`ip -brief address` names it. If it differs between servers, edit the spec afterwards.',
  usual: () => 'eno1',
  take: (answer, given) => takeCard(answer, given, []),
};

export const data: Question = {
  asks: 'Is there a second network between the servers?',
  help: 'A fast data network for storage, tunnels and replication. Give its CIDR, or none.',
  applies: (given) => countOf(given) > 1,
  usual: () => NONE,
  take: (answer, given) => another(answer, given, { room: hostAddresses(given) + 2, others: ['network'] }),
};

export const dataAddresses: Question = {
  asks: "The servers' addresses on the data network?",
  applies: hasData,
  usual: (given) => exampleAddresses(given.data, countOf(given)),
  take: (answer, given) => takeServerAddresses(answer, given.data, countOf(given)),
};

export const dataInterface: Question = {
  asks: 'The NIC of the data network?',
  applies: hasData,
  usual: (given) => freeCard(given, ['interface']),
  take: (answer, given) => takeCard(answer, given, ['interface']),
};

export const quorumDevice: Question = {
  asks: (given) => `The address of a quorum device in ${given.network}?`,
  help: 'A small third Debian machine that breaks ties between the servers. Or none.',
  applies: isPair,
  needs: '--layout drbd-pair',
  take: (answer, given) => (isNone(answer) ? { value: NONE } : takeFree(answer, given.network, given)),
};

export const quorumDataAddress: Question = {
  asks: (given) => `Its address in ${given.data}?`,
  applies: (given) => isThere(given.quorumDevice) && hasData(given),
  needs: '--quorum-device and --data',
  usual: (given) => freeAddress(given.data, given),
  take: (answer, given) => takeFree(answer, given.data, given),
};

export const vip: Question = {
  asks: (given) => `A free address in ${given.network}?`,
  help: 'The public VIP, for the APIs and the dashboard. It fails over between the controllers.',
  usual: (given) => freeAddress(given.network, given),
  take: (answer, given) => takeFree(answer, given.network, given),
};

export const internalVip: Question = {
  asks: (given) => `Another free address in ${inside(given)}?`,
  help: 'The internal VIP, for traffic between services.',
  usual: (given) => freeAddress(inside(given), given),
  take: (answer, given) => takeFree(answer, inside(given), given),
};

export const share: Question = {
  ...internalVip,
  asks: (given) => `One more free address in ${inside(given)}?`,
  help: 'Both servers mount the instance disks and volumes from there.',
  applies: isPair,
  needs: '--layout drbd-pair',
};

function inside(given: Given): string {
  return hasData(given) ? given.data : given.network;
}

const DNS_NAME =
  /^(?=.{1,253}$)[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?(\.[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)+$/;

export const dnsName: Question = {
  asks: (given) => `Does ${given.vip} have a name in your DNS?`,
  help: 'Write it, or none.',
  usual: () => NONE,
  take: (answer) =>
    isNone(answer)
      ? { value: NONE }
      : DNS_NAME.test(answer) && !/^[\d.]+$/.test(answer)
        ? { value: answer.toLowerCase() }
        : { wrong: `${quoted(answer)} is not a DNS name`, write: 'write it like cloud.example.org, or none' },
};

export const external: Question = {
  asks: 'Which is the external network, for floating IPs?',
  help: 'The management network, or another one on a second NIC or a VLAN. Or none.',
  usual: (given) => ('value' in beside(given.network, given) ? given.network : NONE),
  take: (answer, given) => {
    const taken = takeNetwork(answer, LEAST_EXTERNAL);
    if ('value' in taken && taken.value === given.network) return beside(answer, given);
    return another(answer, given, { room: LEAST_EXTERNAL, others: ['network', 'data'] });
  },
};

/** Room for instances where the servers are: however the taken addresses lie, two free ones follow each other somewhere. */
function beside(answer: string, given: Given): Taken {
  return takeNetwork(answer, 2 * (hostAddresses(given) + BESIDE_SERVERS) + 2);
}

export const externalInterface: Question = {
  asks: (given) => `The external NIC of ${namesWith('network', given)}?`,
  help: 'One without an address; Open vSwitch takes it over. With only one NIC, name that one. Or none.',
  applies: (given) => isThere(given.external),
  usual: (given) => freeCard(given, ['interface', 'dataInterface']),
  take: (answer, given) => {
    if (isNone(answer)) return { value: NONE };
    if (given.external !== given.network || answer !== given.interface)
      return takeCard(answer, given, ['interface', 'dataInterface']);
    const other = [answer, given.dataInterface].find((card) => !isPlainCard(card));
    if (other === undefined) return { value: answer };
    return {
      wrong: `to share ${answer}, hastack must configure ${other}, but does not know its member NICs`,
      write: 'write another NIC, or none; then see docs/guide/networking.md',
    };
  },
  tells: (given) => {
    if (sharesCard(given))
      return [`Then apply moves the servers' addresses from ${given.interface} to a bridge on it.`];
    return given.externalInterface === NONE ? ['Then instances are reachable only through the VNC console.'] : [];
  },
};

/** One NIC carries the servers' addresses and the instances' traffic. */
export function sharesCard(given: Given): boolean {
  return hasExternal(given) && given.externalInterface === given.interface;
}

/** By its name a NIC, or a VLAN on one. */
export function isPlainCard(card: string): boolean {
  return !/^(bond|vlan|br|vmbr|hostbr)\d/.test(card);
}

export const gateway: Question = {
  asks: (given) => `The router's address in ${given.external}?`,
  applies: hasExternal,
  usual: (given) => routerAddress(given.external, given),
  take: (answer, given) => takeFree(answer, given.external, given),
};

export const floating: Question = {
  asks: 'A free range there, for floating IPs?',
  help: 'First and last address. No other machine or DHCP pool may use them.',
  applies: hasExternal,
  usual: (given) => exampleRange(given.external, given),
  take: (answer, given) => takeRange(answer, given.external, given),
};

interface Another {
  readonly room: number;
  readonly others: readonly Key[];
}

/** A network beside those that are there, or none. */
function another(answer: string, given: Given, { room, others }: Another): Taken {
  if (isNone(answer)) return { value: NONE };
  const taken = takeNetwork(answer, room);
  if ('wrong' in taken) return taken;
  const same = others.map((key) => given[key]).find((other) => isThere(other) && overlaps(other, taken.value));
  if (same === undefined) return taken;
  return {
    wrong: `${taken.value} overlaps ${same}, which the servers have already`,
    write: 'write another one, or none',
  };
}

const CARD = /^[A-Za-z0-9][A-Za-z0-9._@-]{0,14}$/;

function takeCard(answer: string, given: Given, others: readonly Key[]): Taken {
  if (!CARD.test(answer)) {
    return { wrong: `${quoted(answer)} is not an interface name`, write: 'write it like eno1 or enp5s0' };
  }
  if (!others.some((key) => given[key] === answer)) return { value: answer };
  return {
    wrong: `${answer} has the addresses of the servers`,
    write: `write another NIC, or a VLAN on it, such as ${answer}.120`,
  };
}

function freeCard(given: Given, others: readonly Key[]): string {
  const taken = others.map((key) => given[key]);
  return ['eno2', 'eno3', 'eno4'].find((name) => !taken.includes(name)) ?? 'eno5';
}
