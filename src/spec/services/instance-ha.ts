// Starts the instances of a lost compute host on others.
import * as value from '../schema/values.ts';
import { service } from './service.ts';

export default service({
  title: 'Instance high availability',
  options: {
    atOnce: value.count.optional().describe('Concurrent evacuations from a failed host; 5 unless given.'),
    rebuild: value.flag
      .optional()
      .describe(
        'true: instances with a local disk on the failed host are rebuilt from their image and lose their data; otherwise they wait for their host.',
      ),
  },
});
