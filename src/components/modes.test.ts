// How many members of a service answer, as `mode` of the spec says.
import { describe, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { predictedFailures } from '../operations/simulate/predict.ts';
import { renderedFiles } from '../operations/check/rendered-files.ts';
import { checkSpec, requireCluster, requireCoherent } from '../spec/check.ts';
import { initText } from '../spec/init.ts';
import { COMPONENTS } from './registry.gen.ts';

function specWith(services: string): string {
  return `${initText('three-controllers', {})}\nservices: { ${services} }\n`;
}

/** Its `server` lines in the balancers, without addresses. */
function serversOf(spec: string, backend: string): readonly string[] {
  const { files } = renderedFiles(requireCluster(checkSpec(spec, 'cluster.yaml')));
  const file = files.find(({ path }) => path.endsWith('ctl1/etc/haproxy/haproxy.cfg'));
  const [, section = ''] = (file?.text ?? '').split(`\nbackend ${backend}\n`);
  const lines = (section.split('\n\n')[0] ?? '').split('\n').filter((line) => line.trim().startsWith('server '));
  return lines.map((line) => `${line.trim().split(' ')[1]}${line.includes(' backup') ? ' waits' : ''}`);
}

describe('a service', () => {
  it('is served by all of its hosts, also when all are too busy for a check', () => {
    expect(serversOf(specWith('keystone: true'), 'keystone')).toEqual([
      'ctl1',
      'ctl2',
      'ctl3',
      'ctl1-unchecked waits',
      'ctl2-unchecked waits',
      'ctl3-unchecked waits',
    ]);
  });

  it('active-standby is served by one, and the others wait', () => {
    const spec = specWith('keystone: { mode: active-standby }');
    expect(serversOf(spec, 'keystone')).toEqual(['ctl3', 'ctl2 waits', 'ctl1 waits']);
    const { nodes } = predictedFailures(requireCluster(checkSpec(spec, 'cluster.yaml')), COMPONENTS);
    expect(nodes.find(({ id }) => id === 'keystone')?.rule.serves).toBe('one');
  });

  it('single runs on the first of its hosts only', () => {
    expect(serversOf(specWith('keystone: { mode: single }'), 'keystone')).toEqual(['ctl1', 'ctl1-unchecked waits']);
  });

  it.each(['keystone', 'glance', 'cinder', 'heat', 'horizon', 'neutron'])(
    '%s follows its mode without a warning',
    (name) => {
      const [plain, ...others] = ['active-active', 'active-standby', 'single'].map((mode) => {
        const spec = parseDocument(initText('ceph', {}));
        spec.setIn(['services', name, 'mode'], mode);
        const check = checkSpec(String(spec), 'cluster.yaml');
        expect(check.findings.filter(({ message }) => message.includes('mode:'))).toEqual([]);
        return renderedFiles(requireCoherent(check)).files.find(({ path }) => path.endsWith('haproxy.cfg'))?.text;
      });
      expect(others).not.toContain(plain);
    },
  );

  it('whose data only one of two would have is refused', () => {
    const { findings } = checkSpec(specWith('rabbitmq: { mode: active-standby }'), 'cluster.yaml');
    expect(findings.map(({ rule }) => rule)).toContain('spec.standby-without-mirror');
  });
});
