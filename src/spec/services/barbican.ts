// Keys of encrypted volumes, and users' own secrets.
import { z } from 'zod';
import { ENCRYPTED_TYPE } from '../../model/key-manager.ts';
import { TIER_NAME } from '../schema/storage-tiers.ts';
import { service } from './service.ts';
import { WORKERS, purgeAfterDays, workers } from './shared.ts';

export default service({
  title: 'Barbican (keys)',
  openstack: { packages: 'barbican-', directory: 'barbican', localDatabase: true, addOn: true },
  files: ['barbican.conf', 'barbican-api-uwsgi.ini', 'barbican-api.service'],
  needs: ['keystone'],
  atVip: true,
  options: {
    workers,
    purgeAfterDays,
    volumeType: z
      .string()
      .regex(TIER_NAME)
      .optional()
      .describe(`Name of the volume type whose volumes are encrypted; ${ENCRYPTED_TYPE} unless given.`)
      .meta({ title: 'a name of up to 32 lower-case letters, digits, - and _', examples: ['luks'] }),
  },
  profiles: WORKERS,
});
