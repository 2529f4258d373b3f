// The settings of Kolla-Ansible by name. Globals win over variables of the inventory, as they do for Kolla. Expressions are
// followed as far as they only name other settings. Reading a setting does not consume it: `take` does, when its value
// goes into the spec. `report` lists the others, including another value of a consumed key on some host.
import { dirname } from 'node:path';
import type { InventoryHost } from '../../formats/ansible-inventory-read.ts';
import type { Variable } from '../../formats/ansible-variables-read.ts';
import { own } from '../lookup.ts';
import type { Lost, Said } from './found.ts';
import { booleanOf, isExpression, leftovers } from './leftovers.ts';

const REFERENCE = /\{\{\s*([a-z_]\w*)\s*(?:\|\s*bool\s*)?\}\}/gi;
/** In one value; ends cycles. */
const MOST_REFERENCES = 30;

/** What Kolla has where nobody says another, as far as the importer depends on it. Other switches are off. */
const USUAL: Readonly<Record<string, string>> = {
  ceph_cluster: 'ceph',
  ceph_glance_user: 'glance',
  ceph_cinder_user: 'cinder',
  ceph_cinder_backup_user: 'cinder-backup',
  ceph_nova_user: '{{ ceph_cinder_user }}',
  api_interface: '{{ network_interface }}',
  tunnel_interface: '{{ network_interface }}',
  kolla_external_vip_address: '{{ kolla_internal_vip_address }}',
  kolla_certificates_dir: '{{ node_config }}/certificates',
  enable_openstack_core: 'yes',
  enable_haproxy: 'yes',
};

export class Settings {
  readonly #file: string;
  readonly #defaults: ReadonlyMap<string, string>;
  readonly #globals: ReadonlyMap<string, Variable>;
  readonly #local: readonly Variable[];
  /** `key=value`, as written. */
  readonly #taken = new Set<string>();
  readonly #notes: Lost[] = [];

  constructor(file: string, globals: readonly Variable[], local: readonly Variable[]) {
    this.#file = file;
    this.#defaults = new Map(Object.entries({ ...USUAL, node_config: dirname(file) }));
    this.#globals = new Map(globals.map((variable) => [variable.key, variable]));
    this.#local = local;
  }

  /** The value for a host, or for all; undefined where it is empty or an expression that does more than name others. */
  of(host: InventoryHost | undefined, key: string): string | undefined {
    return this.#resolve(host, key, []);
  }

  has(key: string): boolean {
    return (this.#globals.get(key) ?? { value: '' }).value !== '';
  }

  isOn(key: string, usually = false): boolean {
    return booleanOf(this.of(undefined, key)) ?? usually;
  }

  /** Settings that the value refers to are not consumed: they may have an effect of their own. */
  take(key: string, host?: InventoryHost): Said | undefined {
    const value = this.of(host, key);
    if (value === undefined) return undefined;
    this.#taken.add(`${key}=${this.#written(host, key)}`);
    return { value, from: key };
  }

  takeIf(key: string, supported: RegExp): Said | undefined {
    return supported.test(this.of(undefined, key) ?? '') ? this.take(key) : undefined;
  }

  takeSwitch(key: string, usually = false): boolean {
    if (booleanOf(this.of(undefined, key)) !== undefined) this.take(key);
    return this.isOn(key, usually);
  }

  /** The most frequent value among the hosts, under any of its names. */
  takeCommon(hosts: readonly InventoryHost[], ...keys: readonly string[]): Said | undefined {
    const given = hosts.flatMap((host) => keys.map((key) => ({ host, key, value: this.of(host, key) })));
    const counts = new Map<string, number>();
    for (const { value } of given) if (value !== undefined) counts.set(value, (counts.get(value) ?? 0) + 1);
    const common = [...counts].toSorted(([, a], [, b]) => b - a)[0]?.[0];
    return given.filter(({ value }) => value === common).map(({ host, key }) => this.take(key, host))[0];
  }

  /** Reports how the spec departs from a setting, or from its default. */
  note(key: string, message: string): void {
    this.#notes.push({ at: this.#globals.get(key)?.at ?? { file: this.#file }, message: `${key}: ${message}` });
  }

  report(): readonly Lost[] {
    const settings = [...this.#globals.values(), ...this.#local].map((variable) => {
      const { key, value } = variable;
      const resolved = this.#globals.get(key) === variable ? this.of(undefined, key) : undefined;
      return { ...variable, value: resolved ?? value, taken: this.#taken.has(`${key}=${value ?? ''}`) };
    });
    return [...this.#notes, ...leftovers('kolla', settings)];
  }

  #written(host: InventoryHost | undefined, key: string): string {
    const global = this.#globals.get(key);
    return (global === undefined ? (own(host?.variables, key) ?? this.#defaults.get(key)) : global.value) ?? '';
  }

  #resolve(host: InventoryHost | undefined, key: string, followed: string[]): string | undefined {
    if (followed.push(key) > MOST_REFERENCES) return undefined;
    const filled = this.#written(host, key)
      .trim()
      .replaceAll(REFERENCE, (expression, named: string) => this.#resolve(host, named, followed) ?? expression);
    return filled === '' || filled.includes('\n') || isExpression(filled) ? undefined : filled;
  }
}
