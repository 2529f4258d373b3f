// What a question of `hastack init` is. On a terminal it is asked, elsewhere it is a flag of the same name: both go
// through `take`, so that a slip costs one question and never a file that does not work.

/** In the order in which they are asked, since each may depend on those before it; with what the help page says. */
export const FLAGS = {
  servers: { placeholder: 'NUMBER', brief: 'Number of servers' },
  layout: { placeholder: 'NAME', brief: 'Their roles: together, instances-apart, storage-apart or drbd-pair' },
  names: { placeholder: 'NAMES', brief: 'Host names, comma-separated; the first ones are the controllers' },
  network: { placeholder: 'CIDR', brief: 'Management network' },
  addresses: { placeholder: 'ADDRESSES', brief: 'Management addresses: a range or a comma-separated list' },
  interface: { placeholder: 'NAME', brief: 'Management NIC' },
  data: { placeholder: 'CIDR|none', brief: 'Data network for storage, tunnels and replication' },
  dataAddresses: { placeholder: 'ADDRESSES', brief: 'Addresses on the data network' },
  dataInterface: { placeholder: 'NAME', brief: 'NIC of the data network' },
  quorumDevice: {
    placeholder: 'ADDRESS|none',
    brief: 'DRBD pair: address of the quorum device, a small third machine',
  },
  quorumDataAddress: { placeholder: 'ADDRESS', brief: 'DRBD pair: address of the quorum device on the data network' },
  bmcAddresses: { placeholder: 'ADDRESSES|none', brief: 'BMCs of the servers; enables fencing and instance HA' },
  bmcKind: { placeholder: 'redfish|ipmi', brief: 'BMC protocol; redfish unless given' },
  bmcUser: { placeholder: 'NAME', brief: 'BMC user; admin unless given' },
  watchdog: { placeholder: 'yes|no', brief: 'Without BMCs: instance HA by watchdog self-fencing' },
  disks: { placeholder: 'empty|ssd|hdd|file|existing|nfs', brief: 'Storage for images and instance disks' },
  nfsImages: { placeholder: 'HOST:/PATH', brief: 'NFS export for images' },
  nfsVolumes: { placeholder: 'HOST:/PATH', brief: 'NFS export for volumes' },
  vip: { placeholder: 'ADDRESS', brief: 'Public VIP, for the APIs and the dashboard' },
  internalVip: { placeholder: 'ADDRESS', brief: 'Internal VIP, for traffic between services' },
  share: { placeholder: 'ADDRESS', brief: 'DRBD pair: free address for its NFS share' },
  dnsName: { placeholder: 'NAME|none', brief: 'DNS name of the public VIP' },
  external: { placeholder: 'CIDR|none', brief: 'External network, for floating IPs' },
  externalInterface: {
    placeholder: 'NAME|none',
    brief: 'External NIC: one without an address, or that of --interface',
  },
  gateway: { placeholder: 'ADDRESS', brief: 'Gateway of the external network' },
  floating: { placeholder: 'FIRST-LAST', brief: 'Range of floating IPs' },
  mail: { placeholder: 'ADDRESSES|none', brief: 'Mail recipients of alerts, with commas; enables monitoring' },
  mailServer: { placeholder: 'HOST:PORT', brief: 'SMTP server for the alerts' },
  mailUser: { placeholder: 'NAME|none', brief: 'SMTP user, whose password you put in mail.password' },
  mailTls: { placeholder: 'yes|no', brief: 'no: the SMTP relay has no STARTTLS' },
  backups: { placeholder: 'REPOSITORY|none', brief: 'restic repository outside the cluster; enables daily backups' },
  operators: { placeholder: 'ADDRESSES|none', brief: 'Addresses and networks of operators; limits SSH to them' },
  project: { placeholder: 'NAME|none', brief: 'First project and its user; demo unless given' },
  cluster: { placeholder: 'NAME', brief: 'Name of the cluster' },
} as const;
export type Key = keyof typeof FLAGS;
export const KEYS = Object.keys(FLAGS) as readonly Key[];

/** Every answer so far, in its one spelling; empty where a question does not apply or was not reached. */
export type Given = Readonly<Record<Key, string>>;

/** An answer to a question that can be left out. */
export const NONE = 'none';

export function isNone(answer: string): boolean {
  return /^(none|no|n|-)$/i.test(answer);
}

export type Taken =
  | { readonly value: string }
  /** What is wrong with it, and what to write; half sentences without a full stop. */
  | { readonly wrong: string; readonly write: string };

export interface Choice {
  readonly value: string;
  readonly label: string;
  readonly hint?: string;
}

export interface Question {
  readonly asks: string | ((given: Given) => string);
  /** What one has to know to answer, in one line below the question. */
  readonly help?: string | ((given: Given) => string);
  /** What Enter takes; an example where only the user can know. Absent where an example would do harm. */
  readonly usual?: (given: Given) => string;
  readonly take: (answer: string, given: Given) => Taken;
  /** To choose from instead of typing. */
  readonly choices?: (given: Given) => readonly Choice[];
  readonly applies?: (given: Given) => boolean;
  /** The other flags that make it apply. */
  readonly needs?: string;
  /** What follows from the answer, told at once; lines. */
  readonly tells?: (given: Given) => readonly string[];
}
