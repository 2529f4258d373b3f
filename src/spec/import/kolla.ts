// What globals.yml and the inventory of Kolla-Ansible say about a cloud.
// Manual: https://docs.openstack.org/kolla-ansible/latest/
import { MOST_HOSTS, parseInventory } from '../../formats/ansible-inventory-read.ts';
import type { VariablesFile } from '../../formats/ansible-inventory-read.ts';
import { parseVariables } from '../../formats/ansible-variables-read.ts';
import { HastackError } from '../../model/error.ts';
import type { FoundCloud } from './found.ts';
import type { CustomConfig } from './kolla-ceph.ts';
import { placedHosts, placementChanges } from './kolla-hosts.ts';
import { networksOf } from './kolla-networks.ts';
import { keptOptions } from './kolla-options.ts';
import { servicesOf, sshOf, tlsOf } from './kolla-services.ts';
import { Settings } from './kolla-settings.ts';
import { needsNewCeph, storageOf } from './kolla-storage.ts';
import { problemsIn } from './leftovers.ts';

interface File {
  readonly text: string;
  readonly path: string;
}

export interface KollaFiles {
  /** globals.yml, then the files of globals.d. */
  readonly globals: readonly [File, ...File[]];
  readonly inventory: File;
  readonly scoped: readonly (File & Omit<VariablesFile, 'variables'>)[];
  readonly config: CustomConfig;
  /** Turns a path from the working directory into one for the spec. */
  readonly specPath: (path: string) => string;
}

/** Where the files lie that Kolla merges into those of the services. */
export function customConfigOf(globals: KollaFiles['globals']): string | undefined {
  const variables = globals.flatMap(({ text, path }) => parseVariables(text, path).document);
  const settings = new Settings(globals[0].path, variables, []);
  return settings.of(undefined, 'node_custom_config');
}

export function readKolla(files: KollaFiles): FoundCloud {
  const { config } = files;
  const { settings, inventory, problems } = parsed(files);
  if (settings.of(undefined, 'node_custom_config') === config.folder) settings.take('node_custom_config');
  const all = placedHosts(inventory);
  const newCeph = needsNewCeph(settings, all.filter(({ roles }) => roles.includes('control')).length);
  const placed = all
    .map(({ host, roles }) => ({ host, roles: roles.filter((role) => newCeph || role !== 'storage') }))
    .filter(({ roles }) => roles.length > 0);
  const networks = networksOf(settings, placed);
  const { hosts } = networks;
  const storage = storageOf(settings, { config, hosts, storageGroup: inventory.groups['storage'] ?? [] });
  const options = keptOptions(settings, config, storage.files);
  const services = [...storage.lines, ...servicesOf(settings, hosts)];
  const more = [...sshOf(settings, placed, files.specPath), ...tlsOf(settings)];
  const lost = [
    ...problems,
    ...storage.lost,
    ...options.lost,
    ...placementChanges(inventory, placed),
    ...settings.report(),
  ];
  return { deployer: 'Kolla-Ansible', ...networks, services, config: options.lines, more, lost };
}

function parsed(files: KollaFiles) {
  const read = ({ text, path }: File) => {
    const { document, problems } = parseVariables(text, path);
    return { variables: document, problems: problemsIn(path, problems) };
  };
  const globals = files.globals.map(read);
  const scoped = files.scoped.map((file) => ({ ...file, ...read(file) }));
  const { text, path } = files.inventory;
  const { document: inventory, problems } = parseInventory(text, path, scoped);
  if (inventory.overflow !== undefined) {
    throw new HastackError({
      code: 'usage',
      at: { file: path, ...inventory.overflow },
      message: `the inventory exceeds the limit of ${MOST_HOSTS} hosts`,
      hint: 'correct the range, or import an inventory with fewer hosts',
    });
  }
  const unread = problemsIn(path, problems);
  if (inventory.hosts.length === 0 && unread[0] !== undefined)
    throw new HastackError({ code: 'usage', ...unread[0], hint: 'correct the inventory: no host could be read' });
  const local = [...inventory.definitions, ...scoped.flatMap(({ variables }) => variables)];
  return {
    settings: new Settings(
      files.globals[0].path,
      globals.flatMap(({ variables }) => variables),
      local,
    ),
    inventory,
    problems: [...[...globals, ...scoped].flatMap((file) => file.problems), ...unread],
  };
}
