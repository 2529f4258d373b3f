// DP: local.conf of DevStack. A shell reads it and says nothing of what it does not know; the run fails much later.
// Sources: DevStack (stackrc, inc/meta-config, lib/neutron_plugins/ovn_agent, doc/source/configuration.rst)
import { contains, overlaps, parseAddress, parseCidr } from '../../../lib/cidr.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import type { Hit, Rule } from '../../rule.ts';
import { hitsOf, lineHits, placeOfLine, variablesOf } from '../../views/shell-settings.ts';
import type { Slip } from '../../views/shell-settings.ts';

const LINES: readonly (readonly [RegExp, string])[] = [
  [/^(?:ADMIN|DATABASE|MYSQL|RABBIT|SERVICE)_PASSWORD=["']?[\w.-]+[@/#&%:]/, 'this character breaks the addresses that are built with it; take letters and digits'],
  [/^(?:HOST_IP|SERVICE_HOST)=["']?(?:https?:|[\d.]+\/\d)/, 'this is an address alone, without scheme or prefix length'],
  [/^(?:HOST_IP|SERVICE_HOST)=["']?w\.x\.y\.z/, 'this is still the text of the sample'],
  [/^(?:enable|disable)[_-](?:service|plugin) *=|^(?:enable|disable)-(?:service|plugin)\b|^(?:en|dis)able_(?:services|plugins)\b/, 'the commands are `enable_service NAME` and `enable_plugin NAME URL`'],
  [/^enable_plugin +(?:\S+$|https?:)/, 'enable_plugin takes a name, then a URL'],
  [/^ENABLED_SERVICES\+=["']?[a-z]/, 'without a comma in front the name is joined to the one before'],
  [/^(?:GIT_BASE=|\w+_REPO=|enable_plugin ).*git:\/\/(?:git\.openstack\.org|github\.com)/, 'git:// is no longer served there; write https://opendev.org'],
]; // prettier-ignore

const rules: readonly Rule[] = [
  {
    id: 'DP01', letter: 'H', effect: 'outage', source: 'DevStack: inc/meta-config, stack.sh',
    title: 'A part of local.conf is not read as it was meant',
    explanation: 'Variables count only below [[local|localrc]], options of a service only below [[post-config|FILE]] and a [section]. Else DevStack asks for passwords, ignores the setting, or writes it into the wrong file.',
    remediation: 'Begin the file with `[[local|localrc]]`, in the first column, and keep all variables and enable_ lines above the first post-config.',
    evaluate: (estate) => judged(estate, sectionSlips),
  },
  {
    id: 'DP02', letter: 'H', effect: 'outage', source: 'DevStack: functions-common, doc/source/configuration.rst',
    title: 'A line of local.conf has the wrong form',
    explanation: 'stack.sh stops, often much later and at another place.',
    destructive: 'stacking again deletes the data of this DevStack',
    remediation: 'Correct the line; then `./unstack.sh; ./stack.sh`, which deletes the data of this DevStack.',
    evaluate: (estate) => estate.of('devstack').flatMap((file) => lineHits(file, LINES)),
  },
  {
    id: 'DP03', letter: 'H', effect: 'errors', source: 'DevStack: stackrc, doc/source/guides/neutron.rst',
    title: 'The addresses of local.conf do not fit together',
    explanation: 'The networks cannot be made, the host loses its own network, or instances are not reached.',
    remediation: 'Keep FIXED_RANGE apart from the network of the host and from FLOATING_RANGE; gateway and pool lie inside FLOATING_RANGE.',
    evaluate: (estate) => judged(estate, addressSlips),
  },
  {
    id: 'DP04', letter: 'M', effect: 'outage', source: 'DevStack: lib/neutron (Q_AGENT is ovn), lib/neutron_plugins/ovn_agent, functions-common',
    title: 'local.conf enables services that do not go together',
    explanation: 'stack.sh stops: "must be disabled with OVN", "enabled twice", or a conflict of requirements.',
    remediation: 'With OVN, the default since 2021, leave q-agt and q-l3 out; for them write `Q_AGENT=openvswitch` and disable the services of OVN. Name each plugin once, with the branch of DevStack.',
    evaluate: (estate) => judged(estate, serviceSlips),
  },
]; // prettier-ignore

export default rules;

function judged(estate: Estate, slips: (file: AuditFile) => readonly Slip[]): readonly Hit[] {
  return estate.of('devstack').flatMap((file) => hitsOf(file, slips(file)));
}

function sectionSlips(file: AuditFile): readonly Slip[] {
  const slips: Slip[] = [];
  const hasHead = /^\[\[local\|localrc\]\]/m.test(file.text);
  let group = '';
  let hasSection = false;
  for (const [index, line] of file.text.split('\n').entries()) {
    const add = (message: string) => slips.push([{ line: index + 1, column: 1 }, message]);
    const head = /^\[\[(local(?=\|localrc\]\])|post-config|extra|post-extra|test-config)\|\S+\]\]/.exec(line)?.[1];
    const isShell = /^(?:[A-Z][A-Z\d]*_[A-Z\d_]+\+?=|(?:en|dis)able_(?:service|plugin) )/.test(line);
    if (head !== undefined) [group, hasSection] = [head, false];
    else if (/^\s*\[+ ?(?:local|post)[^\]]*\|/.test(line)) add('this is no head that DevStack knows: [[local|localrc]], [[post-config|$NOVA_CONF]]');
    else if (group === '') { if (hasHead && isShell) add('this stands above [[local|localrc]]'); }
    else if (group === 'local') { if (/^[A-Z][A-Z\d_]+(?: +=|= +[^\s#])/.test(line)) add('a blank beside = ends the assignment'); }
    else if (isShell) add(`this stands below [[${group}|…]], and is not run`);
    else if (line.startsWith('[')) hasSection = true;
    else if (!hasSection && /^\w+ *=/.test(line)) add('this option has no [section] above it');
  }
  const isWhole = slips.length === 0 && !hasHead && file.name.endsWith('local.conf');
  return isWhole ? [[file.view(variablesOf).get('ADMIN_PASSWORD'), 'there is no [[local|localrc]] above it']] : slips;
} // prettier-ignore

function addressSlips(file: AuditFile): readonly Slip[] {
  const get = (key: string) => file.view(variablesOf).get(key);
  const [host, gateway, pool] = [get('HOST_IP'), get('PUBLIC_NETWORK_GATEWAY'), get('Q_FLOATING_ALLOCATION_POOL')];
  const own = get('FIXED_RANGE') ?? get('IPV4_ADDRS_SAFE_TO_USE');
  const [fixed, floating] = [own, get('FLOATING_RANGE')].map((option) => parseCidr(option?.value ?? ''));
  const isIn = (range: typeof fixed, text = '') => {
    const address = parseAddress(text);
    return range === undefined || address === undefined ? undefined : contains(range, address);
  };
  const isProvider = get('Q_USE_PROVIDER_NETWORKING') !== undefined;
  const isWhole = get('ADMIN_PASSWORD') !== undefined && own === undefined;
  return [
    [!isProvider && isIn(fixed, host?.value) === true && own, 'HOST_IP lies in the range for the networks of instances'],
    [isWhole && isIn(parseCidr('10.0.0.0/26'), host?.value) === true && host, 'HOST_IP lies in the first network of instances, 10.0.0.0/26; set IPV4_ADDRS_SAFE_TO_USE'],
    [!isProvider && fixed !== undefined && floating !== undefined && overlaps(fixed, floating) && own, 'this overlaps FLOATING_RANGE'],
    [isIn(floating, gateway?.value) === false && gateway, 'the gateway lies outside FLOATING_RANGE'],
    [isIn(fixed, get('NETWORK_GATEWAY')?.value) === false && get('NETWORK_GATEWAY'), 'the gateway lies outside FIXED_RANGE'],
    [(pool?.value.match(/[\d.]{7,15}/g) ?? []).some((end) => isIn(floating, end) === false) && pool, 'the pool lies outside FLOATING_RANGE'],
    [isIn(floating, host?.value) === true && pool === undefined && get('FLOATING_RANGE'), 'HOST_IP lies in it, and no Q_FLOATING_ALLOCATION_POOL keeps the addresses of this network free'],
    [host?.value.startsWith('127.') === true && /^(?:1|true|yes)$/i.test(get('MULTI_HOST')?.value ?? '') && host, 'other hosts cannot reach this address'],
  ];
} // prettier-ignore

function serviceSlips(file: AuditFile): readonly Slip[] {
  const agent = file.view(variablesOf).get('Q_AGENT')?.value;
  const isOvn = agent === 'ovn' || (agent === undefined && /^ADMIN_PASSWORD=/m.test(file.text) && !/\bn-net\b|^Q_PLUGIN=|openvswitch|linuxbridge/m.test(file.text));
  const seen = new Set<string>();
  const isStable = /^[^#\n]*(?:stable|unmaintained)\//m.test(file.text);
  const plugins = file.text.split('\n').flatMap((line, index): readonly Slip[] => {
    const [, name, url = '', branch] = /^enable_plugin +(\S+) +(\S+)(?: +([^\s#]+))?/.exec(line) ?? [];
    if (name === undefined) return [];
    const [place, isTwice] = [{ line: index + 1, column: 1 }, seen.has(name)];
    seen.add(name);
    return [[isTwice && place, `the plugin ${name} is enabled twice`], [isStable && branch === undefined && url.includes('/openstack/') && !/tempest|devstack-plugin/.test(url) && place, `${name} has no branch and takes master, beside stable branches`]];
  });
  const old = /^(?:enable_service\b|ENABLED_SERVICES\+?=)[^#]*[\s,="](?:q-agt|q-l3)\b/;
  return [[isOvn && !/^disable_service.*\bq-agt/m.test(file.text) && placeOfLine(file, old), 'an agent of Open vSwitch is enabled, and Q_AGENT is ovn'], ...plugins];
} // prettier-ignore
