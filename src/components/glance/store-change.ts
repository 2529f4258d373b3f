// Glance serves images from its configured store only: after a change of store, the old ones could be neither read nor deleted.
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { guard } from '../../resources/delegated.ts';
import { CONF } from './config.ts';

/** Looks at the database only while hastack's file on the host names another backend, and not this one. */
export function noStrandedImages(backend: string): Resource {
  const reason = sh`grep -qs '^#.*hastack' ${CONF} || exit 0
was=$(sed -n 's/^default_backend = \\([a-z]*\\)$/\\1/p' ${CONF})
if [ -z "$was" ] || grep -q ${`^enabled_backends = .*:${backend}`} ${CONF}; then exit 0; fi
count=$(mariadb -N -e "SELECT COUNT(*) FROM glance.image_locations WHERE NOT deleted AND value LIKE '$was%'")
[ "$count" = 0 ] || echo "Glance's present store ($was) has $count image(s), which would not move to the new one"`;
  return guard('glance:store', {
    reason,
    hint: 'keep the present store with services.glance.store; or save and delete those images, and upload them again afterwards',
    checks: "checks that no image is left in Glance's present store",
  });
}
