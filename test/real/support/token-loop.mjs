// Validates a token through a VIP as fast as it can: node token-loop.mjs ADDRESS CA-FILE CLIENTS, with a login request's
// body on standard input. Each client logs in first. On SIGTERM it prints one JSON line and exits.
import { readFileSync } from 'node:fs';
import { Agent, request } from 'node:https';

const [host, caFile, clients] = process.argv.slice(2);
const agent = new Agent({ keepAlive: true, ca: readFileSync(caFile) });
const login = readFileSync(0, 'utf8');
const failures = [];
const stop = new AbortController();
let validations = 0;
let longest = 0;

function ask(method, headers, body) {
  return new Promise((resolve, reject) => {
    const options = { host, port: 5000, path: '/v3/auth/tokens?nocatalog', method, headers, agent };
    request(options, (answer) => {
      answer.resume().once('end', () => {
        if (answer.statusCode < 300) resolve(answer.headers['x-subject-token']);
        else reject(new Error(`status ${answer.statusCode}`));
      });
    })
      .once('error', reject)
      .end(body);
  });
}

async function validate(token) {
  while (!stop.signal.aborted) {
    const sent = Date.now();
    await ask('GET', { 'x-auth-token': token, 'x-subject-token': token }).then(
      () => (validations += 1),
      (error) => failures.push(`${new Date(sent).toISOString()} ${error}`),
    );
    longest = Math.max(longest, Date.now() - sent);
  }
}

const tokens = await Promise.all(
  Array.from({ length: Number(clients) }, () => ask('POST', { 'content-type': 'application/json' }, login)),
);
process.once('SIGTERM', () => stop.abort());
process.stdout.write('ready\n');
const started = Date.now();
await Promise.all(tokens.map(validate));
const perSecond = (1000 * validations) / (Date.now() - started);
process.stdout.write(`${JSON.stringify({ perSecond, longest, failures })}\n`);
agent.destroy();
