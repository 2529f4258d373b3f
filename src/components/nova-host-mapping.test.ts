// The mapping script runs against stand-ins for the database and nova-manage.
import { expect, it } from 'vitest';
import { runShell } from '../../test/support/run-shell.ts';
import type { ClusterContext } from '../model/component.ts';
import type { RunDesired } from '../resources/run.ts';
import mapping from './nova-host-mapping.ts';

function script(all: object): string {
  const cluster = { hosts: [{ name: 'cmp1' }], overrides: { all, hosts: {} } };
  const ctx = { cluster, members: () => cluster.hosts } as unknown as ClusterContext;
  return mapping.steps
    .flatMap((step) => (step.on === 'one' ? step.resources(ctx) : []))
    .map(({ desired }) => (desired as RunDesired).script)
    .join('\n');
}

const run = (registersAt: number, config = {}) =>
  runShell(`set -e; now=0 mapped=
date() { echo $now; }
sleep() { now=$((now + $1)); }
registered() { [ $now -ge ${registersAt} ]; }
mariadb() { case $3 in *compute_nodes*) registered && echo cmp1 || echo NULL ;; *) echo "$mapped" ;; esac; }
runuser() { echo "discover at $now"; sleep 5; ! registered || mapped=cmp1; }
${script(config)}`);

it('runs nova-manage only after the host has registered', () => {
  expect(run(60)).toEqual({ code: 0, stdout: 'discover at 60\n', stderr: '' });
});

it('names a host that never registers', () => {
  expect(run(9999)).toEqual({ code: 1, stdout: 'not registered with Nova: cmp1\n', stderr: '' });
});

it('waits for the next audit of a host whose first registration failed', () => {
  expect(run(310).code).toBe(1);
  expect(run(310, { 'nova.conf': { DEFAULT: { update_resources_interval: 300 } } }).code).toBe(0);
});
