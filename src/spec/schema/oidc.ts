// `services.keystone.oidc`: the OpenID Connect provider behind one Keystone domain.
import { z } from 'zod';
import * as value from './values.ts';

const WORD = /^[\w.:/@|+=-]{1,255}$/;

function claim(example: string) {
  return z.string().regex(WORD).meta({ title: 'the name of a claim', examples: [example] });
} // prettier-ignore

export const oidc = z
  .strictObject({
    domain: z.string().regex(/^[A-Za-z0-9][\w.-]{0,63}$/).describe("Keystone domain of the provider's users and groups. It cannot be changed later.").meta({ title: 'a name of letters, digits, dots and hyphens', examples: ['campus'] }),
    issuer: z.string().max(255).regex(/^https:\/\/[A-Za-z0-9.-]+(?::\d{1,5})?(?:\/[\w.~%/-]*)?$/).describe('Exactly as `issuer` in its discovery document.').meta({ title: 'an https:// URL without a query', examples: ['https://login.example.org/realms/campus'] }),
    clientId: z.string().regex(WORD).describe('The client that you have registered for this cloud.').meta({ title: 'a client id, in quotes if it is a number', examples: ['cloud'] }),
    clientSecret: value.path.describe('File with its secret.').meta({ title: 'the path of a file, relative to this one', examples: ['oidc.secret'] }),
    ca: value.path.optional().describe("PEM file with the CA of the provider's certificate; Debian's public CAs unless given.").meta({ title: 'a path, relative to this file', examples: ['campus-ca.pem'] }),
    label: z.string().regex(/^\P{C}{1,60}$/u).optional().describe('What the login pages call it; the domain unless given.').meta({ title: 'a text of up to 60 characters', examples: ['Campus login'] }),
    scopes: z.array(z.string().regex(WORD)).optional().describe('Scopes to request besides openid; [profile] unless given.').meta({ title: 'a list of scopes', examples: ['[profile, groups]'] }),
    userClaim: claim('email').optional().describe('Claim with the user name; preferred_username unless given. Users must not be able to change it, and it must never pass to another person.'),
    groupsClaim: claim('roles').optional().describe('Claim with the list of groups; groups unless given.'),
    credentialDays: z.int().min(1).max(366).optional().describe("Days after a user's last login for which her application credentials, EC2 keys and trusts work; 7 unless given.").meta({ title: 'a number of days from 1 to 366', examples: ['30'] }),
  })
  .describe('Single sign-on with OpenID Connect, for Horizon and the desktop portal.')
  .meta({
    title: 'an OpenID Connect provider',
    examples: ['{ domain: campus, issuer: https://login.example.org, clientId: cloud, clientSecret: oidc.secret }'],
  }); // prettier-ignore

export type OidcSpec = z.output<typeof oidc>;
