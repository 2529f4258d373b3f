// Samples of the blocks of rabbitmq.config and advanced.config.
import type { Samples, Tree } from './sample.ts';

const advanced = (text: string): Tree => ({ 'etc/rabbitmq/advanced.config': `[${text}].\n` });

export const RABBIT_BLOCKS: Samples = {
  MQ35: {
    bad: {
      'etc/rabbitmq/rabbitmq.config':
        '[{rabbit, [{heartbeat, 60},\n «{rabbitmq_of_a_vendor, [{a, 1}]},\n «{ssl, [{versions, [x]}]},\n' +
        ' {ssl_options, [{depth, 2},\n  «{rabbitmq_management, [{rates_mode, none}]}]}]}].\n',
      ...advanced('{kernel, [{net_ticktime, 30},\n «{rabbit, [{heartbeat, 60}]}]}'),
    },
    good: [
      advanced(
        '{rabbit, [{heartbeat, 60}]}, {rabbitmq_management, [{listener, [{ssl, true}]}]}, {ssl, [{versions, [x]}]}',
      ),
      advanced(
        '{rabbit, [{log, [{syslog, [{enabled, true}]}]}, {auth_backends, [{rabbit_auth_backend_ldap, [a, b]}]}]}',
      ),
      advanced('{rabbitmq_shovel, [{shovels, [{rabbitmq_east, [{queue, <<"a">>}]}]}]}'),
      advanced('{rabbitmq_of_a_vendor, [{ssl, [{depth, 2}]}]}'),
      advanced('{rabbit, [{heartbeat, 60}, {kernel, [{net_ticktime, 30}]}'),
    ],
  },
};
