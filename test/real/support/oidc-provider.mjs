// An OpenID Connect provider for tests: `node oidc-provider.mjs DIRECTORY`. Each start makes a new signing key.
// It reads DIRECTORY/provider.json at every request. Whoever is among its `accounts` logs in without a password.
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { Provider } from 'oidc-provider';

const read = (name) => readFileSync(join(process.argv[2], name), 'utf8');
const settings = () => JSON.parse(read('provider.json'));
const { issuer, client } = settings();
const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });

const provider = new Provider(issuer, {
  clients: [client],
  jwks: { keys: [{ ...privateKey.export({ format: 'jwk' }), kid: randomUUID() }] },
  cookies: { keys: [randomUUID()] },
  claims: { profile: ['preferred_username', 'groups'] },
  features: { devInteractions: { enabled: false } },
  findAccount: (_ctx, accountId) => {
    const groups = settings().accounts[accountId];
    const claims = () => ({ sub: accountId, preferred_username: decodeURIComponent(accountId), groups });
    return groups && { accountId, claims };
  },
});

provider.use(async (ctx, next) => {
  if (ctx.path.startsWith('/interaction/')) return interact(ctx);
  await next();
  if (ctx.path === '/token' && settings().audience !== undefined) ctx.body.id_token = forAnother(ctx.body.id_token);
});

async function interact(ctx) {
  const accountId = encodeURIComponent(ctx.query.name ?? '');
  if (!(accountId in settings().accounts)) {
    ctx.type = 'html';
    ctx.body = `<title>Provider</title>${accountId && 'No such account'}<form><label>Name <input name=name></label></form>`;
    return;
  }
  const grant = new provider.Grant({ accountId, clientId: client.client_id });
  grant.addOIDCScope('openid profile');
  const result = { login: { accountId }, consent: { grantId: await grant.save() } };
  ctx.redirect(await provider.interactionResult(ctx.req, ctx.res, result));
}

function forAnother(token) {
  const [head, body] = token.split('.');
  const claims = { ...JSON.parse(Buffer.from(body, 'base64url')), aud: settings().audience };
  const signed = `${head}.${Buffer.from(JSON.stringify(claims)).toString('base64url')}`;
  return `${signed}.${sign('sha256', Buffer.from(signed), privateKey).toString('base64url')}`;
}

const { hostname, port } = new URL(issuer);
createServer({ key: read('provider.key'), cert: read('provider.crt') }, provider.callback()).listen(
  port,
  hostname,
  () => process.stdout.write('listening\n'),
);
