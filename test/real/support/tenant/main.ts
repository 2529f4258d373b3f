// npm run tenant: the resident tenant by hand, on any running twins.
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { labOf } from '../stock-client.ts';
import { OBJECTS } from './objects.ts';
import { assertTenantIntact, moveIn } from './tenant.ts';

const USAGE = `usage: npm run tenant -- create SPEC [--without OBJECT]...   create what is missing, then check
       npm run tenant -- check SPEC [--may-reboot]           exit status 1 unless the tenant is intact
Set HASTACK_DEPLOYED_BY for a cloud that an earlier release deployed and this one has not taken over.
objects: ${OBJECTS.map(({ name }) => name).join(', ')}
`;

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      without: { type: 'string', multiple: true },
      'may-reboot': { type: 'boolean' },
      help: { type: 'boolean' },
    },
  });
  const [action, spec, ...extra] = positionals;
  const { without = [] } = values;
  const known = without.every((each) => action === 'create' && OBJECTS.some(({ name }) => name === each));
  if (values.help || spec === undefined || extra.length > 0 || !known || (action !== 'create' && action !== 'check')) {
    process.stderr.write(USAGE);
    return values.help ? 0 : 2;
  }
  const lab = await labOf(resolve(process.env['INIT_CWD'] ?? '', spec));
  if (action === 'create') await moveIn(lab, without);
  await assertTenantIntact(lab, { mayReboot: values['may-reboot'] === true });
  return 0;
}

process.exitCode = await main().catch((error: Error) => {
  process.stderr.write(`${error.message}\n`);
  return 1;
});
