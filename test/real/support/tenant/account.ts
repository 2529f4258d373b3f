// The administrator's part: project, member, flavor, and an external network if the cloud has none.
import { randomBytes } from 'node:crypto';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { parse, stringify } from 'yaml';
import type { Lab } from '../../../../src/lab/context.ts';
import { externalNetworkOf } from '../../../../src/operations/verify/external-network.ts';
import { run } from '../lab-tools.ts';
import { type StockClient, adminCloudsFile, stockClient } from '../stock-client.ts';
import { RESIDENT, type TenantState, tenantFile } from './state.ts';

type Rows = readonly { readonly ID: string; readonly Name: string; readonly Subnets?: readonly string[] }[];

export async function createAccount(lab: Lab): Promise<TenantState> {
  const password = randomBytes(16).toString('hex');
  await writeFiles(lab, password);
  const admin = stockClient(lab);
  try {
    await admin.run(`project create --or-show ${RESIDENT}`);
    await admin.run(`user create --or-show ${RESIDENT}`);
    await admin.run(`user set ${RESIDENT} --password`, password);
    await admin.run(`role add --project ${RESIDENT} --user ${RESIDENT} member`);
    if (!(await admin.json<Rows>('flavor list --all')).some(({ Name }) => Name === RESIDENT))
      await admin.run(`flavor create --ram 128 --disk 1 --private --project ${RESIDENT} ${RESIDENT}`);
    return {
      externalNetwork: await externalNetwork(lab, admin),
      adminProject: String((await admin.json('project show admin'))['id']),
      ids: {},
      expected: {},
      writers: {},
      complete: false,
    };
  } finally {
    admin.close();
  }
}

async function writeFiles(lab: Lab, password: string): Promise<void> {
  await rm(tenantFile(lab, ''), { recursive: true, force: true });
  await mkdir(tenantFile(lab, ''), { mode: 0o700 });
  const file = parse(await readFile(adminCloudsFile(lab), 'utf8')) as { clouds: Record<string, { auth: object }> };
  for (const { auth } of Object.values(file.clouds))
    Object.assign(auth, { username: RESIDENT, project_name: RESIDENT, password });
  await writeFile(tenantFile(lab, 'clouds.yaml'), stringify(file), { mode: 0o600 });
  await writeFile(tenantFile(lab, 'shared.raw'), Buffer.alloc(2 ** 20, randomBytes(33).toString('hex')));
  await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', RESIDENT, '-f', tenantFile(lab, 'key')]);
}

async function externalNetwork(lab: Lab, admin: StockClient): Promise<string> {
  // Those of verify, drills and Tempest are temporary.
  const found = (await admin.json<Rows>('network list --external')).find(({ Name }) => !Name.startsWith('hastack-'));
  if (found?.Subnets?.length) return found.ID;
  const edge = externalNetworkOf(lab.cluster);
  if (edge === undefined) throw new Error('the tenant needs an edge network with a gateway and floating IPs');
  const provider = `--provider-network-type flat --provider-physical-network ${edge.physicalNetwork}`;
  const id = found?.ID ?? String((await admin.json(`network create --external ${provider} outside`))['id']);
  const range = `--subnet-range ${edge.cidr} --allocation-pool start=${edge.first},end=${edge.last}`;
  await admin.run(`subnet create --network ${id} --no-dhcp --gateway ${edge.gateway} ${range} outside`);
  return id;
}
