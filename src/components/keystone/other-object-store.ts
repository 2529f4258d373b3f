// The catalogue has one object store. Pointing it at a new, empty one would hide every object of the present one, be that
// the operator's own or hastack's other kind. A store that hastack has deployed may follow its VIP to another address.
import type { ClusterContext } from '../../model/component.ts';
import { OBJECT_STORE, objectStoreOf } from '../../model/object-store.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { guard } from '../../resources/delegated.ts';
import { RADOSGW_USER } from '../../spec/services/radosgw.ts';
import { SWIFT_USER } from '../../spec/services/swift.ts';
import { regionOf } from '../oslo/identity.ts';

const USERS = { swift: SWIFT_USER, radosgw: RADOSGW_USER } as const;

export function noOtherObjectStore(ctx: ClusterContext): readonly Resource[] {
  const store = objectStoreOf(ctx.cluster);
  if (store === undefined) return [];
  const [outer, inner] = [ctx.endpointUrl(OBJECT_STORE, 'public'), ctx.endpointUrl(OBJECT_STORE, 'internal')];
  const endpoints = `SELECT e.region_id, e.url, (SELECT COUNT(*) FROM keystone.local_user WHERE name = '${USERS[store]}')
FROM keystone.endpoint e JOIN keystone.service s ON s.id = e.service_id WHERE s.type = '${OBJECT_STORE}'`;
  const reason = sh`all=$(mariadb -N -e ${endpoints})
echo "$all" | while IFS="$(printf '\\t')" read -r region url deployed; do
  [ "$region" = ${regionOf(ctx)} ] || continue
  case $deployed/$url in */${outer} | */${inner} | [1-9]*${inner.slice(inner.lastIndexOf(':'))}) continue ;; esac
  echo "the catalogue names another object store, $url, and its objects would not move to the new one"
  break
done`;
  const hint = `keep the present store; or copy its objects out, then delete its entries with \`openstack endpoint delete\``;
  return [guard('object-store:other', { reason, hint, checks: 'checks that the catalogue has no other object store' })];
}
