// Barbican's master key encrypts one key for each project, which encrypts that project's secrets. With another master key
// every encrypted volume is lost, and Barbican would notice only when a volume is attached.
// Source: barbican/plugin/crypto/simple_crypto.py
import type { Backup } from '../../model/backup.ts';
import type { ClusterContext, HealthCheck } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { runOnce } from '../../resources/run.ts';
import { overriddenValues } from '../shared/timers.ts';
import { CONF, MASTER_KEY, NAME } from './config.ts';

const PROJECT_KEYS = sh`timeout 20 mariadb -N -e ${'SELECT plugin_meta FROM barbican.kek_data WHERE deleted = 0 AND plugin_meta IS NOT NULL'}`;
/** Reads the master keys from its first line, and the project keys from the others. */
const DECRYPT = sh`python3 -c ${`import sys
from cryptography.fernet import Fernet, MultiFernet
master = MultiFernet(map(Fernet, input().split()))
for row in sys.stdin.read().split():
    master.decrypt(row)`}`;
const LOST = 'is not the one that encrypted the keys in its database, so no encrypted volume could be attached';

/** Stops `apply` before any host gets a wrong key. Error 1146: before the first deployment there is no table. */
export function masterKeyFits(ctx: ClusterContext): Resource {
  const own = ownKeys(ctx);
  const keys = own.length > 0 ? own.join(' ') : ctx.secret(MASTER_KEY);
  const problem = `Barbican's master key in these secrets ${LOST}. Bring back the secrets: hastack state pull, or hastack restore --only state`;
  const check = (
    descriptor: number,
  ): string => `rows=$(${PROJECT_KEYS} 2>&1) || case $rows in *'ERROR 1146'*) rows= ;; *) echo "$rows"; exit 1 ;; esac
[ -z "$rows" ] || ${sh`printf '%s\n' ${keys} "$rows"`} | ${DECRYPT} 2>/dev/null || { ${sh`echo ${problem}`} >&${descriptor}; exit 1; }`;
  return runOnce({ name: 'barbican-master-key', unless: check(3), script: check(1) });
}

/** Those that `config` sets in place of the generated one. */
function ownKeys(ctx: ClusterContext): readonly unknown[] {
  return overriddenValues(ctx, { file: 'barbican.conf', section: 'simple_crypto_plugin', option: 'kek' }).flat();
}

export const masterKeyHealth: HealthCheck = {
  name: "Barbican's master key opens its database",
  script: `rows=$(${PROJECT_KEYS} 2>/dev/null) || { echo 'not compared: the database does not answer here'; exit 0; }
printf '%s\\n' "$(sed -n 's/^kek *= *//p' ${CONF} | tr '\\n' ' ')" "$rows" | ${DECRYPT} 2>/dev/null ||
  { ${sh`echo ${`the key in ${CONF} ${LOST}; run hastack apply`}`}; exit 1; }
echo "$(echo "$rows" | wc -w) project keys"`,
};

export function masterKeyBackup(ctx: ClusterContext): Backup {
  return {
    title: "Barbican's master key",
    destroys: 'the keys in Barbican that are newer than the backup',
    needsQuiet: false,
    secrets: {
      names: [MASTER_KEY],
      withDatabase: true,
      // A backup from before Barbican has none.
      install: ({ [MASTER_KEY]: key }) =>
        (key === undefined || ownKeys(ctx).length > 0 ? [] : ctx.members(NAME)).map(({ name }) => ({
          host: name,
          does: "install Barbican's master key",
          script: { text: sh`printf 's|^kek = .*|kek = %s|\n' ${key ?? ''} | sed -i -f - ${CONF}` },
        })),
    },
  };
}
