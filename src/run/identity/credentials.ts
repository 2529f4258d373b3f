// What the operator gets to use the cloud: clouds.yaml, openrc and the CA certificate, beside the state, 0600.
// Manual: https://docs.openstack.org/openstacksdk/2025.1/user/config/configuration.html
import type { ClusterContext } from '../../model/component.ts';
import { writePrivate } from '../../store/state-directory.ts';
import { clusterContext } from '../context.ts';
import { publicAuthorities } from './public-trust.ts';
import type { Run } from '../run.ts';
import { writeEnvFile } from '../../formats/env-file-write.ts';
import { regionOf } from '../../components/oslo/identity.ts';
import { join, resolve } from 'node:path';
import { stringify } from 'yaml';

export interface CredentialFile {
  readonly name: string;
  readonly content: string;
}

/** `caPath`: where ca.crt will be, absolute; undefined when users' machines trust the public certificate by themselves. */
function credentialFiles(
  ctx: ClusterContext,
  caPath: string | undefined,
  ca = ctx.caCertificate(),
): readonly CredentialFile[] {
  const url = ctx.endpointUrl('identity', 'public');
  const region = regionOf(ctx);
  const password = ctx.secret('keystone/admin');
  const auth = {
    auth_url: url,
    username: 'admin',
    password,
    project_name: 'admin',
    user_domain_name: 'Default',
    project_domain_name: 'Default',
  };
  const clouds = {
    clouds: {
      [ctx.cluster.name]: {
        auth,
        region_name: region,
        ...(caPath === undefined ? {} : { cacert: caPath }),
        identity_api_version: '3',
      },
    },
  };
  const openrc = {
    OS_AUTH_URL: url,
    OS_USERNAME: 'admin',
    OS_PASSWORD: password,
    OS_PROJECT_NAME: 'admin',
    OS_USER_DOMAIN_NAME: 'Default',
    OS_PROJECT_DOMAIN_NAME: 'Default',
    OS_REGION_NAME: region,
    OS_IDENTITY_API_VERSION: '3',
    ...(caPath === undefined ? {} : { OS_CACERT: caPath }),
  };
  return [
    { name: 'ca.crt', content: ca },
    { name: 'clouds.yaml', content: stringify(clouds) },
    { name: 'openrc', content: writeEnvFile({ '': openrc }, { exported: true }) },
  ];
}

/**
 * Into `<state>/credentials/`, which it returns; nothing is written when nothing changed. Undefined where Keystone is left
 * out.
 */
export function writeCredentials({ input, context }: Pick<Run, 'input' | 'context'>): string | undefined {
  if (!context.deployed.some(({ component }) => component.id === 'keystone')) return undefined;
  const directory = join(input.stateRoot, 'credentials');
  const ca = publicAuthorities({ input, context });
  const caPath = ca === undefined ? undefined : resolve(directory, 'ca.crt');
  for (const each of credentialFiles(clusterContext(context), caPath, ca)) {
    writePrivate(join(directory, each.name), each.content);
  }
  return directory;
}
