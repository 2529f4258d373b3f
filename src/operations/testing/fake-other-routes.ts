// Networks of the fake cloud; see fake-routes.ts.
import { insert, table } from './fake-state.ts';
import type { Handler } from './fake-state.ts';
import { ID, kind, one, project, rows, word } from './fake-table.ts';

export const OTHER_ROUTES: readonly (readonly [string, Handler])[] = [
  ...kind('/network/v2.0/networks', 'networks', {
    fields: (asked) => {
      const groups = rows(asked, 'security_groups').filter((row) => row.project_id === project(asked));
      if (!groups.some(({ name }) => name === 'default'))
        insert(asked.state, 'security_groups', { name: 'default', project_id: project(asked) });
      return {};
    },
    keeps: (asked, { id }) => {
      if (rows(asked, 'ports').some((port) => port['network_id'] === id)) return 'there are ports on the network';
      for (const row of rows(asked, 'subnets'))
        if (row['network_id'] === id) table(asked.state, 'subnets').delete(row.id);
      return undefined;
    },
  }),
  ...kind('/network/v2.0/subnets', 'subnets', {
    fields: (_asked, given) => ({ gateway_ip: given['gateway_ip'] ?? '192.168.231.1' }),
  }),
  ...kind('/network/v2.0/security-groups', 'security_groups', {
    keeps: (asked, { id }) =>
      rows(asked, 'ports').some((port) => (port['security_groups'] as readonly string[] | undefined)?.includes(id))
        ? 'in use'
        : undefined,
  }),
  ['POST /network/v2.0/security-group-rules', () => ({ status: 201, body: {} })],
  ...kind('/network/v2.0/routers', 'routers', {
    keeps: (asked, { id }) =>
      rows(asked, 'ports').some((port) => port['device_id'] === id) ? 'the router has interfaces' : undefined,
  }),
  [
    `PUT /network/v2.0/routers/${ID}`,
    (asked, id = '') => ({
      status: 200,
      body: { router: Object.assign(one(asked, 'routers', id), asked.body['router']) },
    }),
  ],
  [
    `PUT /network/v2.0/routers/${ID}/add_router_interface`,
    (asked, id = '') => {
      const subnet = one(asked, 'subnets', word(asked, 'subnet_id'));
      insert(asked.state, 'ports', {
        name: '',
        project_id: project(asked),
        device_id: id,
        device_owner: 'network:router_interface',
        network_id: subnet['network_id'],
      });
      return { status: 200, body: {} };
    },
  ],
  [
    `PUT /network/v2.0/routers/${ID}/remove_router_interface`,
    (asked) => {
      table(asked.state, 'ports').delete(word(asked, 'port_id'));
      return { status: 200, body: {} };
    },
  ],
  ...kind('/network/v2.0/ports', 'ports', {
    fields: (asked) => ({ fixed_ips: [{ ip_address: `192.168.231.${10 + rows(asked, 'ports').length}` }] }),
    keeps: (asked, { id }) =>
      rows(asked, 'servers').some((row) => row['port'] === id) ? 'an instance has it' : undefined,
  }),
  ...kind('/network/v2.0/floatingips', 'floatingips', { fields: () => ({ floating_ip_address: '203.0.113.100' }) }),
];
