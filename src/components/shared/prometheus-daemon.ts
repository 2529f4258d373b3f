// A daemon of Debian's Prometheus packages: its arguments stand in /etc/default, and it comes back however often it fails, for
// an address that is not there yet at boot ends it.
// Manual: systemd.service(5); no argument has a space in it
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { unit } from '../../resources/unit.ts';

/** But for Prometheus itself, their heaps are a few MiB. With Go's 100 they spend much of their time on collecting that little. */
const GOGC = '300';

export function prometheusDaemon(ctx: HostContext, name: string, args: readonly string[]): readonly Resource[] {
  const notifies = [`unit:${name}`] as const;
  return [
    configFile(ctx, {
      path: `/etc/default/${name}`,
      format: 'env',
      tree: { '': { ARGS: args.join(' '), ...(name === 'prometheus' ? {} : { GOGC }) } },
      notifies,
    }),
    configFile(ctx, {
      path: `/etc/systemd/system/${name}.service.d/hastack.conf`,
      format: 'systemd',
      tree: { Unit: { StartLimitIntervalSec: '0' }, Service: { Restart: 'always', RestartSec: '2s' } },
      notifies,
    }),
    unit(name),
  ];
}
