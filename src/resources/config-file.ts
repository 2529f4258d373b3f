// A configuration file as data: what a component renders, with the user's overrides from `config:` laid over it.
// Overrides name a file by its base name (`nova.conf`) or, where several share one, by its path.
import { writeEnvFile } from '../formats/env-file-write.ts';
import type { ConfigTree } from '../formats/config-tree.ts';
import { writeLibvirtConf } from '../formats/libvirt-conf-write.ts';
import { writeLimitsConf } from '../formats/limits-conf-write.ts';
import { managedHeader } from '../formats/managed-header.ts';
import { writeMyCnf } from '../formats/my-cnf-write.ts';
import { writeIni } from '../formats/oslo-ini-write.ts';
import { mergeOverrides } from '../formats/overrides.ts';
import { writeRabbitmqConf } from '../formats/rabbitmq-conf-write.ts';
import { writeSystemdUnit } from '../formats/systemd-unit-write.ts';
import { writeValkeyConf } from '../formats/valkey-conf-write.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { file } from './file.ts';
import type { FileOptions } from './file.ts';
import { releaseOn } from '../model/release.ts';
import type { Release } from '../model/release.ts';

const WRITERS = {
  ini: writeIni,
  'my-cnf': writeMyCnf,
  rabbitmq: writeRabbitmqConf,
  systemd: writeSystemdUnit,
  env: writeEnvFile,
  limits: writeLimitsConf,
  libvirt: writeLibvirtConf,
  valkey: writeValkeyConf,
} as const satisfies Record<string, (tree: ConfigTree) => string>;

export interface ConfigFileOptions extends Omit<FileOptions, 'content'> {
  readonly format: keyof typeof WRITERS;
  readonly tree: ConfigTree;
  /** Name by which `config:` overrides it; the file's base name unless given. */
  readonly overrideAs?: string;
}

export function configFile(ctx: HostContext, options: ConfigFileOptions): Resource {
  const { format, tree, overrideAs, ...rest } = options;
  const baseName = overrideAs ?? options.path.slice(options.path.lastIndexOf('/') + 1);
  const overrides = { ...ctx.overrides(baseName), ...ctx.overrides(options.path) };
  const release = releaseOn(ctx.cluster, ctx.host.name);
  const merged = mergeOverrides(forRelease(tree, release, baseName), overrides);
  return file({ ...rest, content: managedHeader('#') + WRITERS[format](renamed(merged, release, baseName)) });
}

/** What a component needs only in this host's release. */
export function releaseFiles(
  { cluster, host }: HostContext,
  component: string,
  notifies: readonly string[],
): readonly Resource[] {
  const files = Object.entries(releaseOn(cluster, host.name).files[component] ?? {});
  return files.map(([path, content]) => file({ path, content: managedHeader('#') + content, notifies }));
}

function forRelease(tree: ConfigTree, { entryPoints, options }: Release, name: string): ConfigTree {
  const entryPoint = entryPoints[String(tree['uwsgi']?.['wsgi-file'])];
  const moved = entryPoint === undefined ? tree : mergeOverrides(tree, { uwsgi: { 'wsgi-file': entryPoint } });
  return mergeOverrides(moved, options[name] ?? {});
}

/** An override under the new name wins. */
function renamed(tree: ConfigTree, release: Release, name: string): ConfigTree {
  return release.renamed.reduce((current, [fileName, section, from, to]) => {
    const value = fileName === name ? (current[section]?.[to] ?? current[section]?.[from]) : undefined;
    return value === undefined ? current : mergeOverrides(current, { [section]: { [from]: null, [to]: value } });
  }, tree);
}
