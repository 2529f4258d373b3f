// Starts the instances of a lost compute host on others.
import { z } from 'zod';
import * as value from '../schema/values.ts';
import { service } from './service.ts';

export default service({
  title: 'Instance high availability',
  options: {
    atOnce: value.count.optional().describe('Concurrent evacuations from a failed host; 5 unless given.'),
    fencing: z
      .enum(['bmc', 'watchdog'])
      .optional()
      .describe(
        '`watchdog`: three or more controllers reset themselves when they lose quorum (diskless SBD) and need no BMC; `bmc` unless given.',
      ),
    rebuild: value.flag
      .optional()
      .describe(
        'true: instances with a local disk on the failed host are rebuilt from their image and lose their data; otherwise they wait for their host.',
      ),
  },
});
