// Measurements of all hosts: how much disk they take, and who hears of alerts.
import { z } from 'zod';
import * as value from '../schema/values.ts';
import { service } from './service.ts';

export const mailAddress = z
  .string()
  .regex(/^[^\s@<>,;"]+@[^\s@<>,;"]+$/)
  .meta({ title: 'a mail address', examples: ['ops@example.org'] });

export const mailServer = z
  .string()
  .regex(/^(?:[A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\]):\d{1,5}$/)
  .describe('SMTP server. Port 465 uses implicit TLS, other ports STARTTLS.')
  .meta({ title: 'a mail server with its port', examples: ['mail.example.org:587'] });

const mail = z
  .strictObject({
    to: z
      .array(mailAddress)
      .min(1)
      .describe('Recipients.')
      .meta({ title: 'a list of mail addresses', examples: ['[ops@example.org]'] }),
    server: mailServer,
    from: mailAddress.optional().describe('Sender address; the first of `to` unless given.'),
    user: z
      .string()
      .min(1)
      .max(255)
      .optional()
      .describe('SMTP user, if the server requires authentication.')
      .meta({ title: 'a user name', examples: ['alerts'] }),
    password: value.path
      .optional()
      .describe('File with the password of `user`.')
      .meta({ title: 'the path of a file, relative to this one', examples: ['mail.password'] }),
    tls: value.flag.optional().describe('false: send without TLS. Use only on a trusted network.'),
  })
  .meta({ title: 'who gets mail, and by which server', examples: ['{ to: [ops@example.org], server: "mail.example.org:587" }'] }); // prettier-ignore

export default service({
  title: 'Monitoring and alerts',
  files: ['prometheus', 'prometheus-alertmanager'],
  options: {
    disk: value.size
      .optional()
      .describe(
        'Disk space for metrics on each monitoring host, 8G unless given. They are kept for 30 days, or for as long as they fit.',
      ),
    mail: mail.optional().describe('Alerts by mail.'),
    webhook: value.url.optional().describe('URL that gets every alert as JSON, in the format of Alertmanager.'),
    heartbeat: value.url
      .optional()
      .describe(
        'External heartbeat URL, called every minute. A service such as healthchecks.io alerts when the calls stop, which detects a total outage.',
      ),
  },
});

export type MailSpec = z.output<typeof mail>;
