// What a spec knows of a service, in one declaration: its name is that of its file. What runs on hosts for it is a
// component (src/components/). A service that is not deployed yet is declared all the same, so that presets can say what
// they need.
import type { z } from 'zod';
import type { OptionValue, Role } from '../../model/cluster.ts';

export interface Service {
  readonly title: string;
  /** This version knows it and cannot deploy it yet. */
  readonly planned?: true;
  /** Of a planned service: the one that was built in its place. */
  readonly replacedBy?: string;
  /** Set for a deployable OpenStack service. */
  readonly openstack?: OpenStackService;
  /** Its configuration files that `config` may override options of, by base name. */
  readonly files?: readonly string[];
  /** Advice for an override that the renderer of these files drops. */
  readonly overrideLimit?: string;
  /** What may stand below its name in `services`, beside `hosts` and `vip`. Other options belong under `config`. */
  readonly options?: z.ZodRawShape;
  /** Services that naming it switches on too, unless the spec says `false` to them. */
  readonly brings?: readonly string[];
  /** It is left out where the cluster lacks one of these. */
  readonly needs?: readonly string[];
  /** On every host, whatever its roles: a spec can set its options but neither move it nor leave it out. */
  readonly onEveryHost?: true;
  /** A cloud without compute hosts has no use for it: deployed when a host has the role compute, or by name. */
  readonly forInstances?: true;
  /** Where it runs when a spec names it and the preset does not place it; on the control hosts unless given. */
  readonly runsOn?: Placement;
  /** Reached at a VIP; clients of the others go to their members. */
  readonly atVip?: true;
  /** Values of its options that no rehearsal has yet shown to serve an instance from end to end. */
  readonly onTrial?: Readonly<Record<string, readonly (string | boolean)[]>>;
  /** What is other than usual in the tuning profiles, and on twins, which share one machine. */
  readonly profiles?: readonly Setting[];
}

export interface OpenStackService {
  /** Prefix of its Debian packages, which unattended upgrades must leave alone. */
  readonly packages: string;
  /** Its configuration directory below /etc. */
  readonly directory: string;
  /** Its schema is created with the `mariadb` command on one of its own hosts. */
  readonly localDatabase?: true;
  /** In no preset: only a cluster with it guards its packages, and its user in Keystone has another name. */
  readonly addOn?: true;
}

/** Roles in order of preference: a service runs on the hosts with the first of them that any host has. Or on every host. */
export type Placement = readonly Role[] | 'every';

/** Tuning profiles, as a spec names them; `standard` is what the components render. */
export const PROFILES = ['small', 'standard', 'large', 'vdi'] as const;
export type Profile = (typeof PROFILES)[number];

/** Options that a profile sets, each one that anybody could write in a spec. Values without a reason do not belong here. */
export type Setting = {
  /** The file, and the section if it has any; without it these are options of the service itself. */
  readonly in?: readonly [file: string, section?: string];
  readonly set: Readonly<Record<string, OptionValue>>;
  readonly why: string;
} & (
  | {
      readonly for: 'twin';
      /** Of an option of the service: it is not needed when all hosts with one of these roles are machines. */
      readonly forContainers?: readonly Role[];
    }
  | {
      readonly for: Profile;
      /** Manual that the options and their effect are described in. */
      readonly source: string;
    }
);

/** Checks the shape where a service is declared. */
export function service(declared: Service): Service {
  return declared;
}
