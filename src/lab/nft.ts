// The nftables text of a lab's cuts, partitions and losses: one table of the bridge family, replaced as a whole and
// atomically. forward: between twins; input and output: between twins and the operator. Pure.
// Manual: nft(8), bridge family; `numgen random`.
import { detourLinks, detours } from './delay.ts';
import { type ActiveFault, type Fault, OUTSIDE } from './fault-state.ts';
import { type Nic, type Topology, nicsOn } from './topology.ts';

const FAULT_TABLE = 'hastack_faults';

interface Rule {
  readonly chain: 'forward' | 'input' | 'output';
  readonly text: string;
}

export function faultRules(faults: readonly ActiveFault[], topology: Topology): string {
  const detoured = detours(faults, topology);
  const wires: Wires = {
    topology,
    names: ({ link }) => (detoured.has(link) ? [link, detourLinks(link).far] : [link]),
  };
  const rules = faults.flatMap(({ fault }) => rulesOf(fault, wires));
  const chains = (['forward', 'input', 'output'] as const).flatMap((chain) => {
    const own = rules.filter((rule) => rule.chain === chain).map((rule) => `    ${rule.text}`);
    return own.length === 0
      ? []
      : [`  chain on_${chain} {`, `    type filter hook ${chain} priority 0; policy accept;`, ...own, '  }'];
  });
  // Adding before deleting makes the deletion work whether the table was there or not.
  const cleared = [`table bridge ${FAULT_TABLE} {}`, `delete table bridge ${FAULT_TABLE}`];
  return [...cleared, ...(chains.length === 0 ? [] : [`table bridge ${FAULT_TABLE} {`, ...chains, '}']), ''].join('\n');
}

interface Wires {
  readonly topology: Topology;
  /** Where frames of a host come from and go to, as the others see it. */
  readonly names: (nic: Nic) => readonly string[];
}

function rulesOf(fault: Fault, wires: Wires): readonly Rule[] {
  if (fault.kind === 'partition') {
    const there = dropRules(wires, fault, { from: fault.from, to: fault.to });
    return fault.oneWay ? there : [...there, ...dropRules(wires, fault, { from: fault.to, to: fault.from })];
  }
  if (fault.kind === 'bmc-down') {
    const family = fault.address.includes(':') ? 'ip6' : 'ip';
    return [{ chain: 'input', text: `${family} daddr ${fault.address} tcp dport ${fault.port} drop` }];
  }
  if (fault.kind === 'cut') return linkRules(nicsOn(wires.topology, fault.host, fault.network), 'drop');
  if (fault.kind === 'loss' && fault.percent > 0) {
    const lossy = `numgen random mod 10000 < ${Math.round(fault.percent * 100)} drop`;
    return linkRules(nicsOn(wires.topology, fault.host, fault.network), lossy);
  }
  return []; // see delay.ts for delays
}

function linkRules(nics: readonly Nic[], statement: string): readonly Rule[] {
  return nics.flatMap(({ link }): readonly Rule[] => [
    { chain: 'forward', text: `iifname "${link}" ${statement}` },
    { chain: 'forward', text: `oifname "${link}" ${statement}` },
    { chain: 'input', text: `iifname "${link}" ${statement}` },
    { chain: 'output', text: `oifname "${link}" ${statement}` },
  ]);
}

function dropRules(
  wires: Wires,
  fault: { readonly network?: string },
  sides: { from: readonly string[]; to: readonly string[] },
): readonly Rule[] {
  const from = linkSet(wires, sides.from, fault.network);
  const to = linkSet(wires, sides.to, fault.network);
  return [
    ...(from === undefined || to === undefined
      ? []
      : [{ chain: 'forward' as const, text: `iifname ${from} oifname ${to} drop` }]),
    ...(from !== undefined && sides.to.includes(OUTSIDE)
      ? [{ chain: 'input' as const, text: `iifname ${from} drop` }]
      : []),
    ...(to !== undefined && sides.from.includes(OUTSIDE)
      ? [{ chain: 'output' as const, text: `oifname ${to} drop` }]
      : []),
  ];
}

function linkSet(
  { names, topology }: Wires,
  hosts: readonly string[],
  network: string | undefined,
): string | undefined {
  const links = topology.nics
    .filter((nic) => hosts.includes(nic.host) && (network === undefined || nic.networks.includes(network)))
    .flatMap((nic) => names(nic).map((name) => `"${name}"`));
  return links.length === 0 ? undefined : `{ ${links.join(', ')} }`;
}
