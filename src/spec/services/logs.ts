// Copies of every host's logs on other hosts. `hosts` are the receivers; all hosts send.
import * as value from '../schema/values.ts';
import { service } from './service.ts';

export default service({
  title: 'Central logging',
  options: {
    disk: value.size
      .optional()
      .describe(
        'Disk space for the logs of other hosts on each receiver, 4G unless given, and at least 32M per host. The oldest are deleted first.',
      ),
  },
});
