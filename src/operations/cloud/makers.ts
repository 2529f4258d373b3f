// Who makes which kind.
import type { ObjectKind } from '../../model/cloud-objects.ts';
import { balancerMaker, floatingIpMaker } from './make-balancer.ts';
import { flavorMaker, keyPairMaker, quotaMaker, volumeTypeMaker } from './make-compute.ts';
import { domainMaker, groupMaker, membershipMaker, projectMaker, roleMaker, userMaker } from './make-identity.ts';
import { imageMaker } from './make-image.ts';
import { instanceMaker } from './make-instance.ts';
import { listenerMaker } from './make-listener.ts';
import { networkMaker, routerMaker, securityGroupMaker, subnetMaker } from './make-network.ts';
import type { Maker } from './maker.ts';

export const MAKERS: Readonly<Record<ObjectKind, Maker>> = {
  domain: domainMaker,
  'volume type': volumeTypeMaker,
  project: projectMaker,
  group: groupMaker,
  user: userMaker,
  membership: membershipMaker,
  role: roleMaker,
  quota: quotaMaker,
  'key pair': keyPairMaker,
  flavor: flavorMaker,
  image: imageMaker,
  network: networkMaker,
  subnet: subnetMaker,
  router: routerMaker,
  'security group': securityGroupMaker,
  instance: instanceMaker,
  'load balancer': balancerMaker,
  listener: listenerMaker,
  'floating IP': floatingIpMaker,
};
