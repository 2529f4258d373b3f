// Every member of Pacemaker gets an answer from the boards of the others: it is they who fence, not the operator's machine.
// A board that says "off" of a host that answers is that of another server.
import { listed } from '../lib/text.ts';
import { hostCheck } from './check.ts';
import type { FencePath, Outcome } from './check.ts';

export default hostCheck({
  id: 'host.fencing',
  severity: 'critical',
  impact: 'When the host is lost, Pacemaker starts nothing in its place until somebody confirms that it is off.',
  source: 'Pacemaker Explained, "Fencing"',
  check: ({ cluster, facts, fencePaths = [] }) => {
    const untried = new Set(fencePaths.filter(({ result }) => result === 'untried').map(({ from }) => from));
    const missing = `fence agents and passwords on ${listed([...untried])}, to log in to the boards from there (hastack apply)`;
    return [
      ...cluster.hosts.flatMap(({ name }) => judge(name, fencePaths, facts.has(name))),
      ...(untried.size === 0 ? [] : [{ missing }]),
    ];
  },
});

function judge(host: string, all: readonly FencePath[], answers: boolean): readonly Outcome[] {
  const paths = all.filter(({ target }) => target === host);
  const at = { path: ['hosts', host, 'bmc'], host };
  if (answers && paths.some(({ result }) => result === 'off')) {
    return [
      {
        ...at,
        message: `${host} answers, and its board says that it is off.`,
        impact: 'Fencing would hit another server, and what this one runs would run twice.',
        remediation: `Write the board of ${host} into bmc.address, or its system into bmc.system.`,
      },
    ];
  }
  const failed = paths.filter(({ result }) => result === 'fails');
  const [first] = failed;
  if (first === undefined) return [];
  const some = {
    severity: 'warning',
    impact: 'It can be fenced only as long as one of the other members is there.',
  } as const;
  return [
    {
      ...at,
      ...(failed.length < paths.length ? some : {}),
      message: `${listed(failed.map(({ from }) => from))} cannot fence ${host}: ${first.said || 'the agent failed'}.`,
      remediation:
        'Give every control host a route to the board. After a new password: hastack state bmc, then hastack apply.',
    },
  ];
}
