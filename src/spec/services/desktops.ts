// The desktop portal, and the edge through which users reach it.
import { z } from 'zod';
import * as value from '../schema/values.ts';
import { service } from './service.ts';

/** The Keystone user that stops idle desktops. */
export const IDLE_USER = 'hastack-desktops';

export default service({
  title: 'Desktop portal',
  atVip: true,
  options: {
    vip: value.reference
      .optional()
      .describe('VIP of the portal. Required; it serves nothing else, so it may face the Internet.'),
    proxyFrom: z
      .array(value.cidr)
      .min(1)
      .optional()
      .describe(
        'Networks of external load balancers. Their connections must begin with a PROXY protocol header, and no others may.',
      )
      .meta({ title: 'a list of networks', examples: ['[192.0.2.8/31]'] }),
    spice: value.flag
      .optional()
      .describe('Give instances a SPICE display beside VNC, for installed viewers; true unless given.'),
  },
});
