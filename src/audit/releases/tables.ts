// The option tables of knowledge/options, as the rules use them. Each is described in its file; names are FILE.TABLE.
import { OPTIONS } from '#knowledge/options';

import { Vocabulary } from './vocabulary.ts';

export interface Parameters {
  /** They stand alone. */
  readonly flags: ReadonlySet<string>;
  /** One value follows. */
  readonly valued: ReadonlySet<string>;
}

export const BARBICAN = vocabulary('barbican.options');
export const CINDER = vocabulary('cinder.options');
export const PROVIDER_OPTIONS = list('galera.provider-options');
export const OF_OTHER_SERVERS = list('galera.of-other-servers');
export const GLANCE = vocabulary('glance.options');
export const OF_SERVER = haproxyParameters('of-server');
export const OF_BIND = haproxyParameters('of-bind');
export const ACTIONS = set('haproxy-arguments.actions');
export const FETCH_FAMILIES = set('haproxy-arguments.fetch-families');
export const MATCHES = set('haproxy-arguments.matches');
export const FETCHES = set('haproxy-expressions.fetches');
export const CONVERTERS = set('haproxy-expressions.converters');
export const OF_REQUESTS = set('haproxy-expressions.of-requests');
export const OF_ANSWERS = set('haproxy-expressions.of-answers');
export const TCP_ACTIONS = set('haproxy-expressions.tcp-actions');
export const HAPROXY = vocabulary('haproxy.options');
export const TEMPLATE_VERSIONS = named(OPTIONS.rows, 'heat-resources.template-versions');
export const RESOURCES = heatResources();
export const RESOURCE_TYPES = list('heat-resources.resource-types');
export const HEAT = vocabulary('heat.options');
export const KEEPALIVED = vocabulary('keepalived.options');
export const KEYSTONE = vocabulary('keystone.options');
export const KOLLA_SWITCHES = list('kolla.kolla-switches');
export const INTEGERS = set('mariadb-kinds.integers');
export const DECIMALS = set('mariadb-kinds.decimals');
export const ONE_OF = map('mariadb-kinds.one-of');
export const SOME_OF = map('mariadb-kinds.some-of');
export const WHOLE_NUMBERS = set('mariadb-values.whole-numbers');
export const SWITCHES = set('mariadb-values.switches');
export const CHOICES = map('mariadb-values.choices');
export const SQL_MODES = set('mariadb-values.sql-modes');
export const CHARACTER_SETS = set('mariadb-values.character-sets');
export const DATABASES = vocabulary('mariadb.options');
export const GONE = named(OPTIONS.rows, 'mariadb.gone');
export const SHELL_ONLY = set('mariadb.shell-only');
export const MASAKARI = vocabulary('masakari.options');
export const NEUTRON = vocabulary('neutron.options');
export const NOVA = vocabulary('nova.options');
export const OCTAVIA = vocabulary('octavia.options');
export const FORMS = vocabulary('oslo-forms.forms');
export const UNLISTED = vocabulary('oslo-forms.unlisted');
export const OSLO = vocabulary('oslo.options');
export const PLACEMENT = vocabulary('placement.options');
export const OTHER_SETTINGS = list('rabbitmq-other-plugins.other-settings');
export const PLUGIN_SETTINGS = list('rabbitmq-plugins.plugin-settings');
export const RABBITMQ = vocabulary('rabbitmq.options');
export const RABBITMQ_KINDS = vocabulary('rabbit-kinds.kinds');

/** HAProxy's ACLs that need no `acl` line. */
export const BUILT_IN = /^(?:TRUE|FALSE|LOCALHOST|HTTP|HTTP_\w[\w.]*|METH_[A-Z]+|RDP_COOKIE|REQ_CONTENT|WAIT_END)$/;

function haproxyParameters(line: string): Parameters {
  return {
    flags: set('haproxy-arguments.tls-flags', `haproxy-arguments.${line}-flags`),
    valued: set('haproxy-arguments.tls-values', `haproxy-arguments.${line}-values`),
  };
}

function heatResources(): ReadonlyMap<string, { readonly properties: string; readonly attributes: string }> {
  const attributes = named(OPTIONS.maps, 'heat-resources.attributes');
  return new Map(
    [...map('heat-resources.properties')].map(([type, properties]) => [
      type,
      { properties: properties.join(' '), attributes: named(attributes, type).join(' ') },
    ]),
  );
}

function vocabulary(name: string): Vocabulary {
  return new Vocabulary(named(OPTIONS.vocabularies, name));
}

function map(name: string): ReadonlyMap<string, readonly string[]> {
  return new Map(Object.entries(named(OPTIONS.maps, name)));
}

function set(...names: readonly string[]): ReadonlySet<string> {
  return new Set(names.flatMap(list));
}

function list(name: string): readonly string[] {
  return named(OPTIONS.lists, name);
}

function named<T>(tables: Readonly<Record<string, T>>, name: string): T {
  const table = tables[name];
  if (table === undefined) throw new Error(`knowledge/options lacks ${name}`);
  return table;
}
