// Object storage with the Swift and S3 APIs. `hosts` are those of the proxies; the disks say which hosts store objects.
import { z } from 'zod';
import { SWIFT_DEFAULTS } from '../../model/swift.ts';
import { path } from '../schema/disks.ts';
import * as value from '../schema/values.ts';
import { service } from './service.ts';
import { WORKERS, workers } from './shared.ts';

/** The proxies' user in Keystone. Not `swift`, which a person in a running cloud may be called. */
export const SWIFT_USER = 'hastack-swift';

const paths = z.array(path).min(1);
const byHost = z.record(value.reference, paths);

export default service({
  title: 'Swift (objects)',
  files: [
    'proxy-server.conf',
    'account-server.conf',
    'container-server.conf',
    'object-server.conf',
    'object-expirer.conf',
    'swift.conf',
  ],
  atVip: true,
  options: {
    devices: z
      .union([paths, byHost])
      .optional()
      .describe(
        'Empty disks to format for objects: one list for every storage host (else every host of Swift), or a list per host. A path that is not below /dev is a directory.',
      )
      .meta({ title: 'a list of absolute paths, or such lists by host', examples: ['[/dev/sdb, /dev/sdc]'] }),
    drain: byHost
      .optional()
      .describe('Disks of `devices` whose objects move to the other disks, by host.')
      .meta({ title: 'lists of absolute paths by host', examples: ['{ sto1: [/dev/sdc] }'] }),
    replicas: z
      .int()
      .min(2)
      .max(5)
      .optional()
      .describe(`Replicas of every object; ${SWIFT_DEFAULTS.replicas} unless given. Fixed by the first \`apply\`.`)
      .meta({ title: 'a number from 2 to 5', examples: ['3'] }),
    partitionPower: z
      .int()
      .min(8)
      .max(16)
      .optional()
      .describe(
        `The rings have 2 to this power partitions; ${SWIFT_DEFAULTS.partitionPower} unless given, which suits up to 120 disks. Fixed by the first \`apply\`.`,
      )
      .meta({ title: 'a number from 8 to 16', examples: ['14'] }),
    workers,
  },
  profiles: WORKERS,
});
