// For test_kinds.py: prints the scheduler's files on the first host of a spec as JSON, from the files that the spec names.
import { readFile } from 'node:fs/promises';
import { readBackupFiles } from '../../../cli/backup-files.ts';
import type { Files } from '../../../cli/world.ts';
import { hostContext } from '../../../run/context.ts';
import { clusterComponents } from '../../../run/desired.ts';
import { placeholderIdentity } from '../../../run/identity/placeholder-identity.ts';
import { checkSpec, requireCluster } from '../../../spec/check.ts';
import { COMPONENTS } from '../../registry.gen.ts';
import { schedulerFiles } from '../scheduler-settings.ts';

const [spec = ''] = process.argv.slice(2);
const cluster = requireCluster(checkSpec(await readFile(spec, 'utf8'), spec));
const [host] = cluster.hosts;
if (host === undefined || cluster.backups === undefined) throw new Error(`${spec} has no backups`);

const files = { readIfThere: async (path: string) => readFile(path, 'utf8') } as Files;
const { backupSecrets = [] } = await readBackupFiles(cluster, { files });
const deployed = clusterComponents(cluster, COMPONENTS);
const placeholders = placeholderIdentity(cluster, deployed);
const identity = { ...placeholders, secrets: new Map([...placeholders.secrets, ...backupSecrets]) };
const rendered = schedulerFiles(hostContext({ cluster, deployed, identity }, host), cluster.backups);
process.stdout.write(JSON.stringify(rendered.map(({ desired }) => desired)));
