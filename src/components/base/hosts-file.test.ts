import { describe, expect, it } from 'vitest';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { scratchRoot } from '../../../test/support/scratch-root.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import type { HostContext } from '../../model/component.ts';
import { fileKind } from '../../resources/file-kind.ts';
import { runKind } from '../../resources/run.ts';
import { cloudInitDropIn } from './cloud-init.ts';
import { hostsFile } from './hosts-file.ts';

const cluster = sampleCluster();
const hosts = hostsFile({ cluster } as HostContext);
const fewer = hostsFile({ cluster: { ...cluster, hosts: cluster.hosts.slice(0, 2) } } as unknown as HostContext);
const kept = (text: string): string | undefined => text.split('below this line.\n')[1];

describe('/etc/hosts', () => {
  it("keeps the installation's entries, without loopback lines and names of the cluster", () => {
    const { write, read, apply, plan } = scratchRoot(fileKind);
    write(
      '/etc/hosts',
      '127.0.0.1\tlocalhost\n127.0.1.1\tctl1.example.org ctl1\n\n# IPv6\nff02::1 ip6-allnodes\n' +
        '192.0.2.2 ctl2.example.org CTL2\n192.0.2.3 ctl3\n192.0.2.9\tmirror # $(id) 100%s \\n',
    );
    expect(apply(hosts)?.code).toBe(0);
    expect(kept(read('/etc/hosts'))).toBe('192.0.2.2 ctl2.example.org\n192.0.2.9\tmirror # $(id) 100%s \\n\n');
    expect(plan(hosts)).toBeUndefined();
  });

  it('keeps later additions when a host is removed, and leaves them out of the plan', () => {
    const { write, read, apply, plan } = scratchRoot(fileKind);
    apply(hosts);
    write('/etc/hosts', `${read('/etc/hosts')}# ours\n192.0.2.9 mirror\n`);
    expect(plan(hosts)).toBeUndefined();
    expect(plan(fewer)?.diff).toMatch(/^-\S+ ctl3$/m);
    expect(plan(fewer)?.diff).not.toContain('mirror');
    apply(fewer);
    expect(read('/etc/hosts')).not.toContain('ctl3');
    expect(kept(read('/etc/hosts'))).toBe('# ours\n192.0.2.9 mirror\n');
  });

  it('does not take a removed host in the file of an earlier release for an entry of the operator', () => {
    const { write, read, apply } = scratchRoot(fileKind);
    write('/etc/hosts', `${managedHeader('#')}192.0.2.4 ctl4\n`);
    apply(hosts);
    expect(kept(read('/etc/hosts'))).toBe('');
  });
});

describe('cloud-init', () => {
  it('is not configured where it is not installed', () => {
    expect(scratchRoot(runKind).plan(cloudInitDropIn())).toBeUndefined();
  });

  it('loses the modules that write /etc/hosts and the host name, and follows changes to its other modules', () => {
    const { write, read, apply, plan } = scratchRoot(runKind);
    write('/bin/cloud-init', '');
    write('/etc/cloud/cloud.cfg', 'cloud_init_modules:\n - bootcmd\n - set_hostname\n - update_etc_hosts\n - ssh\n');
    expect(plan(cloudInitDropIn())?.reason).toContain('cloud-init may rewrite');
    expect(apply(cloudInitDropIn())?.code).toBe(0);
    const written = (): string => read('/etc/cloud/cloud.cfg.d/zz-hastack.cfg');
    expect(written()).toContain('cloud_init_modules:\n- bootcmd\n- ssh\npreserve_hostname: true\n');
    expect(plan(cloudInitDropIn())).toBeUndefined();
    write('/etc/cloud/cloud.cfg.d/50-site.cfg', 'cloud_init_modules: [[update-etc-hosts, always], mounts]\n');
    apply(cloudInitDropIn());
    expect(written()).toContain('cloud_init_modules:\n- mounts\npreserve_hostname');
  });
});
