// The renderings of a report: what they say, that nothing from a spec becomes markup, and that the page needs nothing.
import { describe, expect, it } from 'vitest';
import { simulateCluster } from '../operations/simulate/simulate.ts';
import { checkSpec } from '../spec/check.ts';
import { initText } from '../spec/init.ts';
import type { PresetName } from '../spec/presets/names.ts';
import type { SimulationReport } from '../model/simulation.ts';
import { simulationHtml } from './simulation-html.ts';
import { layoutDrawing } from './layout-drawing.ts';
import { simulationSvg } from './simulation-svg.ts';
import { simulationText } from './simulation-text.ts';
import { styleFor } from './style.ts';

function report(failures: 1 | 2, preset: PresetName = 'ceph'): SimulationReport {
  const { planned } = checkSpec(initText(preset, {}), 'cluster.yaml');
  if (planned === undefined) throw new Error('the preset is invalid');
  return simulateCluster(planned, { failures });
}
const singles = report(1);

describe('text', () => {
  const lines = simulationText(singles, { style: styleFor(false), verbose: false }).split('\n');
  it('has a row per class with its count and cells', () => {
    const row = lines.find((line) => line.startsWith('host/sto'));
    expect(row).toMatch(/^host\/sto\[1-3\].* ·.*6\.8 s/);
  });
  it('tells points of failure before the matrix, and the worst row of it first', () => {
    const head = lines.findIndex((line) => line.startsWith('fails '));
    expect(lines.indexOf('Single points of failure')).toBeLessThan(head);
    expect(lines[head + 1]).toMatch(/^network\/data .*down/);
  });
  it('names single points of failure, the estimate and every assumption', () => {
    expect(lines).toContain('Single points of failure');
    expect(lines.some((line) => line.includes('network/data'))).toBe(true);
    for (const { name } of singles.assumptions) expect(lines.some((line) => line.includes(name))).toBe(true);
  });
});

describe('text with --verbose', () => {
  const text = simulationText(singles, { style: styleFor(false), verbose: true });
  it('names all members of a row, and says why and what would help', () => {
    expect(text).toMatch(/^host\/sto\[1-3\]/m);
    expect(text).toMatch(/6\.8 s expected.*\n +Ceph.*osd_heartbeat_grace/);
    expect(text).toContain('helps most: ');
  });
});

describe('pairs', () => {
  const pairs = report(2, 'three-controllers');
  it('tells capabilities together that fall by the same pairs, with the true number', () => {
    const text = simulationText(pairs, { style: styleFor(false), verbose: false });
    const [, count] = /^ {2}identity: (\d+) pairs, for example\n {4}host\/ctl1 \+ host\/ctl2$/m.exec(text) ?? [];
    const cut = pairs.cutSets.find(({ capability }) => capability === 'identity');
    const alone = pairs.singlePointsOfFailure.filter(({ capabilities }) => capabilities.includes('identity'));
    expect(Number(count)).toBe((cut?.count ?? 0) - alone.length);
  });
  it('names every pair of things on the map, for who fails two of them', () => {
    const named = new Set(pairs.scenarios.flatMap(({ members }) => members.map((member) => member.join(' + '))));
    const shown = [
      ...pairs.topology.hosts.map(({ name }) => `host/${name}`),
      ...['management', 'data'].map((name) => `network/${name}`),
      ...['r1', 'r2', 'r3'].map((name) => `rack/${name}`),
    ];
    const missing = shown
      .flatMap((a, at) => shown.slice(at + 1).map((b) => `${a} + ${b}`))
      .filter((pair) => !named.has(pair));
    expect(missing).toEqual([]);
  });
});

describe('page', () => {
  const html = simulationHtml(singles);
  it('fetches nothing', () => {
    expect(html).not.toMatch(/(?:src|href)=/);
    expect(html).not.toMatch(/https?:\/\/(?!www\.w3\.org\/2000\/svg)/);
  });
  it('marks what can be failed and says why for every cell', () => {
    for (const host of singles.topology.hosts) expect(html).toContain(`data-element="host/${host.name}"`);
    expect(html).toContain('osd_heartbeat_grace');
  });
  it('lets no text of a spec become markup', () => {
    const evil = '</script><img src=x onerror=alert(1)>';
    const page = simulationHtml({
      ...singles,
      cluster: evil,
      singlePointsOfFailure: [{ element: evil, capabilities: [] }],
    });
    expect(page).not.toContain('<img');
    expect(page.match(/<\/script>/g)).toHaveLength(2);
  });
});

describe('drawing', () => {
  it('is a document of its own with every host and network', () => {
    const svg = simulationSvg(singles);
    expect(svg.startsWith('<?xml')).toBe(true);
    for (const { name } of [...singles.topology.hosts, ...singles.topology.networks]) expect(svg).toContain(name);
    expect(svg).not.toContain('undefined');
    // What a word processor would draw black.
    expect(svg).not.toContain('var(');
  });
  it('keeps every box inside, however many VIPs there are, and says the ways of traffic', () => {
    const svg = simulationSvg(report(1, 'pacemaker-all'));
    const boxes = [...svg.matchAll(/<rect x="([\d.]+)" y="([\d.]+)" width="([\d.]+)" height="([\d.]+)"/g)];
    const [, width = 0, height = 0] = (/viewBox="0 0 (\d+) (\d+)"/.exec(svg) ?? []).map(Number);
    expect(boxes.length).toBeGreaterThan(10);
    for (const [x = 0, y = 0, w = 0, h = 0] of boxes.map((box) => box.slice(1).map(Number))) {
      expect(x + w).toBeLessThanOrEqual(width);
      expect(y + h).toBeLessThanOrEqual(height);
    }
    expect(svg).toContain('north-south: users → external → ctl1 → data → cmp2');
    expect(svg).toContain('east-west: cmp1 → data → cmp2');
  });
});

describe('who does what', () => {
  const drawn = (preset: PresetName): string => layoutDrawing(report(1, preset));
  const words = (svg: string): readonly string[] =>
    [...svg.matchAll(/>([^<>\n]+)<\/text>/g)].map(([, text = '']) => text);

  it('puts hosts that do the same together, whoever meets the requests first on top', () => {
    const [users, ...rest] = words(drawn('split-plane'));
    expect(users).toBe('users come to one address: on net1, else on net2 or net3');
    expect(rest.join(' ')).toBe(
      'load balancer database messages routers net1 load balancer routers net2 net3 APIs database messages ctl1 ctl2 instances cmp1 cmp2',
    );
    expect(words(drawn('two-node-drbd')).slice(-2)).toEqual(['a vote', 'tie1']);
  });

  it('counts those that have no room', () => {
    const { cluster, topology } = report(1);
    const [first] = topology.hosts.filter(({ name }) => name === 'cmp1');
    if (first === undefined) throw new Error('no cmp1');
    const hosts = Array.from({ length: 40 }, (_, index) => ({ ...first, name: `compute-node-${index}` }));
    const all = words(layoutDrawing({ cluster, topology: { ...topology, hosts } }));
    expect(all.slice(-2)).toEqual(['compute-…', '+ 31']);
  });
});
