// What amphorae need in the cloud. programs/amphora.py makes it on a controller, with Octavia's own account, so that
// neither a secret nor the image passes through the operator's machine.
import main from '#programs/amphora/programs/amphora.py';
import api from '#programs/amphora/programs/amphora_api.py';
import imageModule from '#programs/amphora/programs/amphora_image.py';
import network from '#programs/amphora/programs/amphora_network.py';
import buildImage from '#programs/amphora/programs/build-image.sh';
import jobSchema from '#programs/amphora/programs/job_schema.py';
import { sha256Hex } from '../../lib/hash.ts';
import { amphoraNetwork } from '../../model/amphora.ts';
import type { ClusterContext, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { CONF } from '../octavia/config.ts';
import { DIRECTORY, ID, IDS_FILE, LINK_FILE } from './daemons.ts';
import { AGENT_PORT, FLAVOR, HEALTH_MANAGER, HEARTBEAT_PORT, IMAGE_TAG, WORKER } from '../octavia/amphora-provider.ts';

const PROGRAM = `/usr/bin/python3 -B ${DIRECTORY}/amphora.py`;
const SETTINGS = '/etc/hastack/amphora.json';
const FILES = {
  'amphora.py': main,
  'amphora_api.py': api,
  'amphora_image.py': imageModule,
  'amphora_network.py': network,
  'build-image.sh': buildImage,
  'job_schema.py': jobSchema,
};

export function programs(ctx: ClusterContext): readonly Resource[] {
  return [
    ...Object.entries(FILES).map(([name, content]) => file({ path: `${DIRECTORY}/${name}`, content })),
    file({ path: SETTINGS, content: settings(ctx) }),
  ];
}

export function cloudObjects(ctx: ClusterContext): Resource {
  return runOnce({ name: 'amphora-cloud', ...commands('cloud', [SETTINGS, settings(ctx)]) });
}

/** Some 300 MB of packages are downloaded and installed. */
export function image(): Resource {
  return runOnce({
    name: 'amphora-image',
    ...commands('image', [`${DIRECTORY}/build-image.sh`, buildImage]),
    timeout: 3600,
  });
}

export function hostSettings(ctx: HostContext): Resource {
  return runOnce({
    name: 'amphora-host',
    ...commands(sh`host ${ctx.host.name}`, [SETTINGS, settings(ctx)]),
    notifies: [`unit:${WORKER}`, `unit:${HEALTH_MANAGER}`],
  });
}

/** A plan is made before new settings or a new recipe are on the host, and the check would judge by the old ones. */
function commands(
  part: string,
  [path, content]: readonly [string, string],
): { readonly unless: string; readonly script: string } {
  const isCurrent = `sha256sum ${path} | grep -q ^${sha256Hex(content)}`;
  return { unless: `${isCurrent} && timeout 25 ${PROGRAM} check ${part} >&3`, script: `${PROGRAM} apply ${part}` };
}

function settings(ctx: ClusterContext): string {
  const values = {
    config: CONF,
    idsFile: IDS_FILE,
    linkFile: LINK_FILE,
    hosts: ctx.members(ID).map(({ name }) => name),
    cidr: amphoraNetwork(ctx.cluster),
    agentPort: AGENT_PORT,
    heartbeatPort: HEARTBEAT_PORT,
    flavor: FLAVOR,
    imageTag: IMAGE_TAG,
    // Ceph clones raw images only.
    imageFormat: 'ceph' in ctx.cluster.services ? 'raw' : 'qcow2',
  };
  return `${JSON.stringify(values, null, 2)}\n`;
}
