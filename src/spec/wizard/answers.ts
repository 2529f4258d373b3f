// All questions of `hastack init` in their order, and what an answer adds to those before it.
import * as networks from './network-questions.ts';
import * as protection from './protection-questions.ts';
import { KEYS } from './question.ts';
import type { Given, Key, Question, Taken } from './question.ts';
import * as servers from './server-questions.ts';
import * as storage from './storage-questions.ts';

export const QUESTIONS: Readonly<Record<Key, Question>> = {
  servers: servers.servers,
  layout: servers.layout,
  names: servers.names,
  network: networks.network,
  addresses: networks.addresses,
  interface: networks.networkInterface,
  data: networks.data,
  dataAddresses: networks.dataAddresses,
  dataInterface: networks.dataInterface,
  quorumDevice: networks.quorumDevice,
  quorumDataAddress: networks.quorumDataAddress,
  bmcAddresses: protection.bmcAddresses,
  bmcKind: protection.bmcKind,
  bmcUser: protection.bmcUser,
  watchdog: protection.watchdog,
  disks: storage.disks,
  nfsImages: storage.nfsImages,
  nfsVolumes: storage.nfsVolumes,
  vip: networks.vip,
  internalVip: networks.internalVip,
  share: networks.share,
  dnsName: networks.dnsName,
  external: networks.external,
  externalInterface: networks.externalInterface,
  gateway: networks.gateway,
  floating: networks.floating,
  mail: protection.mail,
  mailServer: protection.mailServer,
  mailUser: protection.mailUser,
  mailTls: protection.mailTls,
  backups: protection.backups,
  operators: protection.operators,
  project: servers.project,
  cluster: servers.cluster,
};

export const NOTHING_GIVEN = Object.fromEntries(KEYS.map((key) => [key, ''])) as Given;

/** Nobody needs to be asked what those before it have settled. */
export function applies(key: Key, given: Given): boolean {
  return QUESTIONS[key].applies?.(given) ?? true;
}

/** No answer, or an empty one, takes the usual. */
export function takeAnswer(key: Key, answer: string | undefined, given: Given): Taken {
  if (!applies(key, given)) return { value: '' };
  const text = (answer ?? '').trim();
  return QUESTIONS[key].take(text === '' ? (QUESTIONS[key].usual?.(given) ?? '') : text, given);
}
