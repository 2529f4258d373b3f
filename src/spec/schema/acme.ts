// `tls.acme` of a spec.
import { z } from 'zod';
import * as value from './values.ts';

export const acme = z
  .strictObject({
    acceptTerms: value.flag.optional().describe("You accept the CA's terms of service. Must be true."),
    email: z
      .string()
      // dehydrated puts it into JSON unescaped.
      .regex(/^[\w.+'=-]+@[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)+$/)
      .optional()
      .describe('Contact address of the account.')
      .meta({ title: 'a mail address', examples: ['ops@example.org'] }),
    directory: z
      .string()
      // dehydrated names a directory after its base64 form.
      .regex(/^(?=.{1,190}$)https:\/\/(?:[A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\])(?::\d{1,5})?(?:\/[\w./~%+=:-]*)?$/)
      .optional()
      .describe("URL of the ACME directory; Let's Encrypt unless given.")
      .meta({ title: 'a URL that begins with https://', examples: ['https://ca.example.org/acme/directory'] }),
    ca: value.path
      .optional()
      .describe("PEM file with the roots of a private CA: of the directory's own certificate and of those it issues.")
      .meta({ title: 'a path, relative to this file', examples: ['tls/acme-ca.pem'] }),
    vips: z
      .array(value.reference)
      .min(1)
      .optional()
      .describe('VIPs whose names get a certificate; `public` and that of the desktop portal unless given.')
      .meta({ title: 'a list of VIPs', examples: ['[public]'] }),
  })
  .describe('Public certificates by ACME (HTTP-01), which the load balancers order and renew.')
  .meta({ title: 'the settings of ACME', examples: ['{ acceptTerms: true, email: ops@example.org }'] });
