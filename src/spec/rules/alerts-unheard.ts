// Alerts that nobody hears, and receivers that nobody reaches.
import { own } from '../lookup.ts';
import type { Hit, RuleInput } from './rule.ts';
import { specRule } from './rule.ts';

const PATH = ['services', 'monitoring'];

export default specRule({
  id: 'spec.alerts-unheard',
  severity: 'critical',
  impact: 'Nobody is notified of failures.',
  source: 'https://prometheus.io/docs/alerting/latest/configuration/',
  reads: ['services', 'preset', 'hosts'],
  check: (input) =>
    'monitoring' in input.cluster.services ? [...withoutExporters(input), ...receivers(input), ...logIn(input)] : [],
});

function withoutExporters({ cluster }: RuleInput): readonly Hit[] {
  if ('exporters' in cluster.services) return [];
  return [
    {
      path: ['services', 'exporters'],
      on: 'key',
      message: 'Monitoring has no metrics without exporters.',
      remediation: 'Remove the line exporters: false, or leave monitoring out too.',
    },
  ];
}

function receivers({ cluster }: RuleInput): readonly Hit[] {
  const { mail, webhook, heartbeat } = cluster.alertReceivers ?? {};
  if (mail === undefined && webhook === undefined) {
    return [
      {
        path: PATH,
        on: 'key',
        severity: 'warning',
        message: 'Alerts go to nobody: there is neither mail nor a webhook.',
        remediation:
          'Write monitoring: { mail: { to: [ops@example.org], server: "mail.example.org:587" } }, or webhook: with a URL.',
      },
    ];
  }
  if (heartbeat !== undefined) return [];
  return [
    {
      path: PATH,
      on: 'key',
      severity: 'info',
      impact: 'If all hosts or their uplink fail, no alert is sent.',
      message: 'There is no heartbeat that detects an outage of monitoring itself.',
      remediation: "Write heartbeat: with the URL of an external dead man's switch.",
    },
  ];
}

function logIn({ spec, cluster, files }: RuleInput): readonly Hit[] {
  const mail = cluster.alertReceivers?.mail;
  const asked = own(spec.services, 'monitoring');
  if (mail === undefined || typeof asked !== 'object') return [];
  const { user, password } = mail;
  const path = [...PATH, 'mail'];
  if ((user === undefined) !== (password === undefined)) {
    const [has, lacks] = user === undefined ? ['password', 'user'] : ['user', 'password'];
    return [
      {
        path,
        on: 'key',
        message: `The mail server wants a user with a password: there is a ${has} and no ${lacks}.`,
        remediation:
          lacks === 'user' ? 'Add user: with the name.' : 'Add password: with the path of a file that holds it.',
      },
    ];
  }
  if (password === undefined || files === undefined) return [];
  const text = files.get(password);
  if (text !== undefined && text.trim() !== '') return [];
  return [
    {
      path: [...path, 'password'],
      message: text === undefined ? `There is no file ${password}.` : `${password} is empty.`,
      remediation: `Write the password of ${user ?? 'the user'} into it, and nothing else.`,
    },
  ];
}
