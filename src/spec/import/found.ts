// What the files of another deployer say about a cloud, in the words of a spec, and where each of it stands there.
// Importers read it, text.ts writes it.
import type { Position } from '../../model/error.ts';
import type { Role } from '../../model/cluster.ts';

/** Something that was found, with the key that says so. */
export interface Said<T = string> {
  readonly value: T;
  readonly from: string;
  /** What the user has to supply or confirm. */
  readonly edit?: string;
}

export interface FoundHost {
  /** Absent where only an address is known. */
  readonly name?: string;
  readonly address?: string;
  readonly roles: readonly Role[];
  /** Cards that differ from those of most hosts, by network. */
  readonly cards?: Readonly<Record<string, string>>;
}

/** A physical network for instances. */
export interface FoundProvider {
  readonly name: string;
  /** Absent: nobody said it. */
  readonly card?: string;
  readonly from: string;
  readonly cidr?: string;
  /** `100:200`, the VLANs that users get networks on. */
  readonly vlans?: string;
  /** Hosts for instances have the card as well. */
  readonly onCompute: boolean;
}

export interface FoundVip {
  readonly address?: Said | undefined;
  /** Without an address: another one in its subnet. */
  readonly near?: Said | undefined;
  readonly dnsName?: Said | undefined;
  readonly card?: string | undefined;
}

/** What a spec has no word for, or what this version does not do. */
export interface Lost {
  readonly at: Position;
  readonly message: string;
}

export interface FoundCloud {
  readonly deployer: 'Packstack' | 'Kolla-Ansible';
  readonly hosts: readonly FoundHost[];
  /** The card that most hosts have their addresses on. */
  readonly card?: Said;
  readonly providers: readonly FoundProvider[];
  /** Networks between the hosts whose addresses stand nowhere: name and card. */
  readonly apart: readonly (Said & { readonly card: string })[];
  readonly publicVip: FoundVip;
  readonly internalVip: FoundVip;
  /** Addresses that the cloud uses, which must not be suggested for a VIP. */
  readonly occupied?: readonly string[];
  /** Lines below `services`. */
  readonly services: readonly Said[];
  /** Lines below `config`. */
  readonly config: readonly Said[];
  /** Whole lines: `ntp: [...]`. */
  readonly more: readonly Said[];
  readonly lost: readonly Lost[];
}
