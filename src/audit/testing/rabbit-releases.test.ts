// Files that were given to the parsers of RabbitMQ 3.10.5, 3.13.7 and 4.2.5: audit judges them as these do.
import { describe, expect, it } from 'vitest';

import { Estate } from '../estate.ts';
import { RULE_FAMILIES } from '../rules/registry.gen.ts';
import { audit } from '../run.ts';

const RULES = RULE_FAMILIES.flat().filter(({ id }) => /^(?:MQ3[3-8]|MQ8[4-7]|FM01)$/.test(id));

function judged(name: string, text: string, release = ''): string {
  const path = `etc/rabbitmq/${name}`;
  const files = [{ path, location: `/site/${path}`, text: `${text}\n`, mode: 0o600 }];
  const { findings } = audit(new Estate({ files, assumed: release === '' ? {} : { rabbitmq: release } }), RULES);
  return findings.map(({ rule, severity }) => `${severity} ${rule}`).join(', ');
}

describe('real releases of RabbitMQ', () => {
  it.each([
    ['default_queue_type = quorum', '3.13.7', ''],
    ['default_queue_type = quorum', '3.12.13', 'critical MQ33'],
    ['log.connection.rotation.count = 5', '3.10.5', ''],
    ['credentials_obfuscation.enabled = true', '', ''],
    ['message_interceptors.incoming.set_header_timestamp.overwrite = true', '3.13.7', ''],
    ['message_interceptors.incoming.set_header_timestamp.overwrite = true', '4.2.5', ''],
    [String.raw`loopback_users.a\.b = false`, '', ''],
    ['consumer_timeout = 0\nconsumer_timeout = 1800000', '', ''],
    ['consumer_timeout = 0', '', 'critical MQ84'],
    ['log.console = on', '', 'critical MQ36'],
    ['log.console.use_colors = on', '', ''],
    ['log.console.use_colors = true', '', 'critical MQ36'],
    ['ssl_options.honor_cipher_order = True', '', 'critical MQ36'],
    ['frame_max = 128KiB', '', 'critical MQ36'],
    ['frame_max = 128KB', '', ''],
    ['stream.heartbeat = 10s', '', 'critical MQ36'],
    ['collect_statistics_interval = infinity', '', 'critical MQ36'],
    ['connection_max = infinity', '', ''],
    ['listeners.tcp.default = *:5672', '', 'critical MQ36'],
    ['heartbeat = 30 % seconds', '', 'critical MQ36'],
    ['log.file = "/a.log"', '', 'warning MQ36'],
    ['disk_free_limit.absolute = 2 GB', '', 'warning MQ36'],
    ['disk_free_limit.absolute = 2 GB', '3.13.7', 'critical MQ36'],
    ['disk_free_limit.absolute = 2Gib', '4.2.5', 'warning MQ36'],
    ["default_pass = 'a#b'", '3.10.5', 'warning MQ37'],
    ["default_pass = 'a#b'", '3.13.7', ''],
    ['default_pass = ab:cd', '', 'warning MQ86'],
    ['default_pass = ab:cd', '3.13.7', ''],
    ['default_pass = encrypted:cd', '', ''],
    ['classic_queue.default_version = 1', '3.13.7', ''],
    ['classic_queue.default_version = 1', '', 'warning MQ84'],
    ['mqtt.subscription_ttl = 60000', '3.13.7', 'critical MQ84'],
    ['log.syslog = false\nlog.syslog.host = logs', '', 'critical MQ87'],
    ['log.syslog = true\nlog.syslog.host = logs', '', ''],
    ['\uFEFFheartbeat = 30', '', 'warning FM01'],
  ])('rabbitmq.conf with %j in release %j', (text, release, expected) => {
    expect(judged('rabbitmq.conf', text, release)).toBe(expected);
  });

  it.each([
    ['% nothing', 'warning MQ38'],
    ['[{rabbit}].', 'warning MQ38'],
    ['[[{rabbit, []}]].', 'warning MQ38'],
    ['[]..', 'warning FM01'],
    ["[{rabbit, [{default_user, <<'a'>>}]}].", 'warning FM01'],
    ['[{rabbit, [{consumer_timeout, 30 * 60000}]}].', 'warning FM01'],
    ['[{rabbit, [{default_user, <<"a"/utf8>>}, {default_pass, <<1, 2>>}]}].', ''],
    ['[{kernel, [{inet_dist_listen_options, [{raw, 6, 18, <<4000:32/native>>}]}]}].', ''],
    ['[{rabbit, [{motd_file, "/etc"\n  "/motd"}]}].', ''],
  ])('advanced.config with %j', (text, expected) => {
    expect(judged('advanced.config', text)).toBe(expected);
  });
});
