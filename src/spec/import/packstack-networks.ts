// The physical networks of a Packstack answer file. A list counts as imported only if all its items are.
import { plainName } from '../../lib/plain-name.ts';
import { contains } from '../addresses.ts';
import type { FoundCloud, FoundProvider } from './found.ts';
import type { Answers } from './packstack-answers.ts';

export function providersOf(answers: Answers): readonly FoundProvider[] {
  if (answers.isOff('NEUTRON_INSTALL')) return novaNetwork(answers);
  const names = (what: string): readonly string[] => agentKeys(answers, what);
  const mappings = takePairs(answers, [...names('BRIDGE_MAPPINGS'), 'QUANTUM_OVS_BRIDGE_MAPPINGS']);
  const ports = takePairs(answers, names('BRIDGE_IFACES'));
  const direct = takePairs(answers, ['NEUTRON_LB_INTERFACE_MAPPINGS', 'QUANTUM_LB_INTERFACE_MAPPINGS']);
  const onCompute = new Set(answers.list(...names('BRIDGES_COMPUTE')));
  const used = new Set([...mappings.values(), ...ports.keys()]);
  if ([...onCompute].every((bridge) => used.has(bridge))) answers.take(...names('BRIDGES_COMPUTE'));
  const from = (what: string): string => answers.said(...names(what))?.from ?? '';
  const bridges = [...ports].map(([bridge, card]): FoundProvider => {
    const name = [...mappings].find(([, mapped]) => mapped === bridge)?.[0] ?? 'external';
    return { name, card, from: from('BRIDGE_IFACES'), onCompute: onCompute.has(bridge) };
  });
  // Somebody put the card into the bridge by hand, before or after.
  const bare = [...mappings]
    .filter(([, bridge]) => !ports.has(bridge))
    .map(([name, bridge]) => ({ name, from: from('BRIDGE_MAPPINGS'), onCompute: onCompute.has(bridge) }));
  const cards = [...direct].map(([name, card]) => ({
    name,
    card,
    from: 'CONFIG_NEUTRON_LB_INTERFACE_MAPPINGS',
    onCompute: true,
  }));
  const floating = floatingNetwork(answers);
  const known: readonly FoundProvider[] = [...bridges, ...bare, ...cards];
  // Without one nobody outside would reach an instance.
  const all: readonly FoundProvider[] = known.length > 0 ? known : [{ name: 'external', from: '', onCompute: false }];
  const vlans = takePairs(
    answers,
    ['NEUTRON_ML2_VLAN_RANGES', 'NEUTRON_OVS_VLAN_RANGES', 'NEUTRON_LB_VLAN_RANGES'],
    all,
  );
  for (const { name, from: key } of all) {
    if (name !== plainName(name)) answers.note([key], `the physical network ${name} is renamed ${plainName(name)}`);
  }
  return all.map((provider, index) => {
    const range = vlans.get(provider.name);
    return {
      ...provider,
      name: plainName(provider.name),
      onCompute: provider.onCompute || range !== undefined,
      ...(index === 0 && floating !== undefined ? { cidr: floating } : {}),
      ...(range === undefined ? {} : { vlans: range }),
    };
  });
}

/** The key of the configured backend first. */
function agentKeys(answers: Answers, what: string): readonly string[] {
  const agents = answers.said('NEUTRON_L2_AGENT')?.value === 'ovn' ? ['OVN', 'OVS'] : ['OVS', 'OVN'];
  return agents.map((agent) => `NEUTRON_${agent}_${what}`);
}

/** `physnet1:br-eth1`, `br-eth1:eth1`, or `physnet1:100:200` for one of the networks `only`. */
function takePairs(
  answers: Answers,
  names: readonly string[],
  only?: readonly FoundProvider[],
): ReadonlyMap<string, string> {
  const items = answers.list(...names);
  const pairs = new Map(
    items.flatMap((item) => {
      const [, key, value = ''] = /^([^:]+):(.+)$/.exec(item) ?? [];
      return key === undefined || only?.some(({ name }) => name === key) === false ? [] : [[key, value] as const];
    }),
  );
  if (pairs.size === items.length) answers.take(...names);
  else
    answers.note(names, `${pairs.size} of ${items.length} items imported: one NAME:VALUE for each network or bridge`);
  return pairs;
}

/** That of the demo, unless it is what nobody changed. */
function floatingNetwork(answers: Answers): string | undefined {
  const range = answers.said('PROVISION_DEMO_FLOATRANGE')?.value;
  const wanted = answers.isOn('PROVISION_DEMO') && range !== undefined && /^[\d.]+\/\d+$/.test(range);
  return wanted && !contains('172.24.4.0/24', range.replace(/\/.*/, ''))
    ? answers.take('PROVISION_DEMO_FLOATRANGE')?.value
    : undefined;
}

function novaNetwork(answers: Answers): readonly FoundProvider[] {
  const card = answers.take('NOVA_NETWORK_PUBIF');
  if (card === undefined) return [];
  const cidr = answers.take('NOVA_NETWORK_FLOATRANGE')?.value;
  return [
    { name: 'external', card: card.value, from: card.from, onCompute: false, ...(cidr === undefined ? {} : { cidr }) },
  ];
}

export function tunnelsOf(answers: Answers): FoundCloud['apart'] {
  const card = answers.take(...agentKeys(answers, 'TUNNEL_IF'));
  return card === undefined ? [] : [{ value: 'tunnel', card: card.value, from: card.from }];
}
