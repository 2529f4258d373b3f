// What users of the cloud do and miss, in their own words: pages and reports say this first, and names of parts after it.
// Other languages than English have theirs in the texts of the console.
import type { Capability } from './capability.ts';
import type { ProbeName } from './drill.ts';
import type { EvacuationOutcome } from './evacuation.ts';

export const CAPABILITY_WORDS: Readonly<Record<Capability, string>> = {
  identity: 'logging in',
  dashboard: 'the dashboard',
  images: 'images',
  instances: 'starting instances',
  volumes: 'making and attaching volumes',
  'disk-io': 'the disks of instances',
  console: 'consoles of instances',
  'north-south': 'reaching instances from outside',
  'east-west': 'traffic between instances',
  orchestration: 'stacks',
  'object-storage': 'object storage',
  metering: 'metrics',
  'load-balancer': 'making load balancers',
  keys: 'keys of encrypted volumes',
  'instance-survival': 'the instances on it',
  desktops: 'screens of desktops',
};

/** Follows a count or a kind of instances. */
export const EVACUATION_WORDS: Readonly<Record<EvacuationOutcome, string>> = {
  'no-instance-ha': 'would stay down: instance HA is off',
  'no-fencing': 'would stay down: the host cannot be fenced',
  'local-disk': 'would stay down: local disk',
  'no-capacity': 'would stay down: no capacity elsewhere',
  'evacuation-blocked': 'would stay down: too few services or hosts left to evacuate',
  'lvm-volume': 'would stay down if an attached LVM volume is on this host',
  'not-evacuable': 'would stay down: paused, rescued, migrating or busy',
  tpm: 'would stay down: its TPM is on this host',
  'pci-device': 'would stay down unless another host has a free PCI device of its kind',
  'opted-out': 'would stay down: opted out of instance HA',
  rebuilt: 'would be rebuilt on another host, losing all local data',
  reboots: 'would reboot on another host',
};

/** What a probe does for users, in a word or two. */
export const PROBE_WORDS: Readonly<Record<ProbeName, string>> = {
  'http-get': 'opening a page',
  'token-validate': 'staying logged in',
  'token-issue': 'logging in',
  'mariadb-set': 'writing',
  'rabbitmq-publish': 'talking of services',
  'instance-ping': 'reaching instances',
  'instance-tcp': 'open connections',
  'instance-balanced': 'load balancers',
  'instance-between': 'between instances',
  'instance-disk': 'disks of instances',
  'instance-records': 'all instances of a host',
  'instance-boot': 'starting instances',
  'dashboard-session': 'the dashboard',
  'desktop-echo': 'an open desktop',
  'object-set': 'object storage',
  control: 'the measuring itself',
};

/** Before a time: `Nobody could write for 2.9 s`. */
export const WITHOUT: Readonly<Record<ProbeName, string>> = {
  'http-get': 'Nobody could open a page for',
  'token-validate': 'Log-ins were not recognised for',
  'token-issue': 'Nobody could log in for',
  'mariadb-set': 'Nobody could write for',
  'rabbitmq-publish': 'Services could not talk for',
  'instance-ping': 'Instances were out of reach for',
  'instance-tcp': 'Connections to instances stood still for',
  'instance-balanced': 'A load balancer was out of reach for',
  'instance-between': 'Instances did not reach each other for',
  'instance-disk': 'Instances could not write to disk for',
  'instance-records': 'The last instance of the host was away for',
  'instance-boot': 'Nobody could start an instance for',
  'dashboard-session': 'The dashboard was away for',
  'desktop-echo': 'The screen of a desktop was away for',
  'object-set': 'Objects could not be written and read for',
  control: 'The measuring machine itself paused for',
};
