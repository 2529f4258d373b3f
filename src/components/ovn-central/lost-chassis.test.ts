// When the server that is left takes the other one out of OVN. The script really runs; the cluster says something else at each look.
import { expect, it } from 'vitest';
import { runShell } from '../../../test/support/run-shell.ts';
import { FORGET_LOST } from './lost-chassis.ts';

/** Looks: the members of the cluster; `silent`: Pacemaker does not answer; `elsewhere`: the database is; `busy`: it refuses. */
it.each<readonly [string, readonly string[], number]>([
  ['never while both are there', ['srv1 srv2', 'srv2 srv1'], 0],
  ['once for each absence', ['srv2', 'srv2', 'srv1 srv2', 'srv2'], 2],
  ['also when a member has a name that begins alike', ['srv10 srv2'], 1],
  ['not when Pacemaker is silent', ['silent'], 0],
  ['not where the database is not', ['elsewhere'], 0],
  ['not while DRBD is connected', ['replicating'], 0],
  ['again after DRBD was connected', ['srv2', 'replicating', 'srv2'], 2],
  ['again when the database refused', ['busy', 'srv2', 'srv2'], 1],
])('%s', (_name, looks, times) => {
  const stand = `set -- srv1
looks='${looks.join(',')},'
sleep() { [ "$1" = 2 ] || return 0; look=\${looks%%,*}; looks=\${looks#*,}; [ -n "$look" ]; }
crm_node() { [ "$look" != silent ] && echo "$look"; }
grep() { { [ "$look" = replicating ] && echo ' 0: cs:Connected' || echo ' 0: cs:WFConnection'; } | command grep "$1" "$2"; }
sbctl() { [ "$look" != busy ] && echo "$*"; }
`;
  const script = FORGET_LOST.replace(/\[ -S \S+ \]/, '[ "$look" != elsewhere ]').replace('ovn-sbctl', 'sbctl');
  const { stdout, stderr } = runShell(stand + script);
  expect([stderr, stdout.split('\n').filter((line) => line.endsWith('chassis-del srv1')).length]).toEqual(['', times]);
});
