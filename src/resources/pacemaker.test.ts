import { describe, expect, it } from 'vitest';
import { markup } from '../formats/xml-write.ts';
import type { Reading } from '../model/resource.ts';
import { pacemakerConfiguration, pacemakerKind, pairs } from './pacemaker.ts';
import type { PacemakerDesired, PacemakerState } from './pacemaker.ts';
import { END_MARK } from './script.ts';

const database = (unit: string): ReturnType<typeof markup> =>
  markup('primitive', { id: 'database', class: 'ocf', provider: 'hastack', type: 'unit' }, [
    markup('instance_attributes', { id: 'database-unit' }, pairs('database-unit', { unit })),
  ]);

function wanted(unit = 'mariadb.service'): PacemakerDesired {
  const { desired } = pacemakerConfiguration({
    properties: { 'stonith-enabled': 'true' },
    resources: [database(unit)],
    constraints: [markup('rsc_location', { id: 'here', rsc: 'database', node: 'ctl1', score: '0' })],
  });
  return desired;
}

function read(configuration: string): Reading<PacemakerState> {
  const [reading] = pacemakerKind.parse(`${configuration}${END_MARK}\n`, [wanted()]);
  if (reading === undefined) throw new Error('nothing was read');
  return reading;
}

/** As `cibadmin --query --scope configuration` prints it. */
const MINE = `<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
    </cluster_property_set>
    <cluster_property_set id="hastack-properties">
      <nvpair id="hastack-properties-stonith-enabled" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
  <nodes><node id="11" uname="ctl1"/></nodes>
  <resources>
    <primitive id="database" class="ocf" type="unit" provider="hastack">
      <instance_attributes id="database-unit">
        <nvpair name="unit" value="mariadb.service" id="database-unit-unit"/>
      </instance_attributes>
    </primitive>
    <primitive id="printer" class="systemd" type="cups"/>
  </resources>
  <constraints>
    <rsc_location id="by-hand" rsc="printer" node="ctl2" score="100"/>
    <rsc_location id="hastack-here" rsc="database" node="ctl1" score="0"/>
  </constraints>
  <tags><tag id="hastack"><obj_ref id="database"/></tag></tags>
</configuration>
`;

describe('what Pacemaker is told to run', () => {
  it('is as desired, whatever order the cluster keeps it in and whatever others added', () => {
    expect(pacemakerKind.diff(wanted(), read(MINE))).toBeUndefined();
  });

  it('names what others added, and nothing of ours that goes', () => {
    const nothing = { ...wanted(), resources: [], constraints: [] };
    for (const desired of [wanted(), nothing])
      expect(pacemakerKind.leftAlone?.(desired, read(MINE))).toEqual(['resource printer', 'constraint by-hand']);
  });

  it('names what restarts, and changes only ours', () => {
    const difference = pacemakerKind.diff(wanted('mysql.service'), read(MINE));
    expect(difference?.reason).toBe('what Pacemaker is told to run differs; it restarts database');
    const changed = difference?.diff?.split('\n').filter((line) => /^[-+] /.test(line)) ?? [];
    expect(changed).toHaveLength(2);
    expect(changed.join()).toMatch(/mariadb\.service.*mysql\.service/);
  });

  it('takes away what is ours and no longer wanted, and nothing else', () => {
    const nothing = { ...wanted(), resources: [], constraints: [] };
    const lines = pacemakerKind.diff(nothing, read(MINE))?.diff?.split('\n') ?? [];
    const removed = lines.filter((line) => line.startsWith('-') && /<(primitive|rsc_location|obj_ref)/.test(line));
    expect(removed.map((line) => /id="([^"]*)"/.exec(line)?.[1])).toEqual(['database', 'hastack-here', 'database']);
  });

  it('takes nothing away for a part that is told before the rest is known', () => {
    const early = pacemakerConfiguration({ part: 'mirror', properties: {}, resources: [], constraints: [] }).desired;
    expect(pacemakerKind.diff(early, read(MINE))).toBeUndefined();
    const more = { ...early, resources: [markup('primitive', { id: 'files', class: 'ocf', type: 'Filesystem' })] };
    const lines = pacemakerKind.diff(more, read(MINE))?.diff?.split('\n') ?? [];
    const changed = lines.filter((line) => /^[-+] *</.test(line)).map((line) => line.replace(/ .*</, '<'));
    expect(changed).toHaveLength(2);
    expect(changed.every((line) => line.startsWith('+') && line.includes('id="files"'))).toBe(true);
  });

  it('says in which order fence devices are tried, and leaves levels of others', () => {
    const level = (target: string): ReturnType<typeof markup> =>
      markup('fencing-level', { id: `fence-${target}`, target, index: '1', devices: `fence-${target}` });
    const { constraints: _prefixed, ...rest } = wanted();
    const more = pacemakerConfiguration({ ...rest, constraints: [], fencingLevels: [level('cmp1')] }).desired;
    const added = pacemakerKind
      .diff(more, read(MINE))
      ?.diff?.split('\n')
      .filter((line) => /^\+ *<fencing/.test(line));
    expect(added).toEqual(['+<fencing-level devices="fence-cmp1" id="hastack-fence-cmp1" index="1" target="cmp1"/>']);
    const both = ['hastack-fence-cmp1', 'mine'].map(
      (id) => `<fencing-level id="${id}" target="cmp1" index="1" devices="a"/>`,
    );
    const there = MINE.replace('<tags>', `<fencing-topology>${both.join('')}</fencing-topology><tags>`);
    const removed = pacemakerKind
      .diff(wanted(), read(there))
      ?.diff?.split('\n')
      .filter((line) => line.startsWith('-<'));
    expect(removed).toEqual(['-<fencing-level devices="a" id="hastack-fence-cmp1" index="1" target="cmp1"/>']);
  });

  it('takes over a property that somebody set elsewhere: set twice it would be ambiguous', () => {
    const twice = MINE.replace('have-watchdog" value', 'x" value').replace(
      '</cluster_property_set>',
      '<nvpair id="a" name="stonith-enabled" value="false"/></cluster_property_set>',
    );
    expect(pacemakerKind.diff(wanted(), read(twice))?.diff).toMatch(/^-.*name="stonith-enabled" value="false"/m);
  });

  it('is unknown while Pacemaker does not answer, and then nothing is written', () => {
    const [reading] = pacemakerKind.parse(`${END_MARK}\n`, [wanted()]);
    expect(reading).toEqual({ known: false, reason: 'Pacemaker does not run yet' });
    const script = pacemakerKind.apply(wanted(), reading ?? read(''), { action: 'create', reason: '' }).text;
    expect(script).not.toContain('cibadmin');
  });
});
