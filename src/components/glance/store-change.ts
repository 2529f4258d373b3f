// Glance serves images from its configured store only: after a change of store, the old ones could be neither read nor deleted.
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { guard } from '../../resources/delegated.ts';
import { CONF } from './config.ts';

/** Through Glance's own connection: the host need not run the database. */
const COUNT = `import configparser, sys, sqlalchemy
conf = configparser.ConfigParser(interpolation=None, strict=False)
conf.read(sys.argv[1])
query = sqlalchemy.text("SELECT COUNT(*) FROM image_locations WHERE NOT deleted AND value LIKE :start")
with sqlalchemy.create_engine(conf["database"]["connection"]).connect() as database:
    print(database.scalar(query, {"start": sys.argv[2] + "%"}))`;

/**
 * For every host, since a new or replaced one does not know the present store. Looks at the database only while
 * hastack's file on the host names another backend, and not this one.
 */
export function noStrandedImages(backend: string): Resource {
  const reason = sh`grep -qs '^#.*hastack' ${CONF} || exit 0
was=$(sed -n 's/^default_backend = \\([a-z]*\\)$/\\1/p' ${CONF})
if [ -z "$was" ] || grep -q ${`^enabled_backends = .*:${backend}`} ${CONF}; then exit 0; fi
count=$(/usr/bin/python3 -c ${COUNT} ${CONF} "$was")
[ "$count" = 0 ] || echo "Glance's present store ($was) has $count image(s), which would not move to the new one"`;
  return guard('glance:store', {
    reason,
    hint: 'keep the present store with services.glance.store; or save and delete those images, and upload them again afterwards',
    checks: "checks that no image is left in Glance's present store",
  });
}
