#!/bin/sh
# Makes an archive that looks like 2026.1 from the OpenStack packages that are installed here: the same code under new
# version numbers, with the option that Neutron has renamed, and one more schema migration of Placement.
# Runs on a twin. Parameters: the directory to fill, then SERVICE=MAJOR for each service.
set -eu
archive=$1
shift
apt-get update -qq
apt-get install -y -qq --no-install-recommends apt-utils sq >/dev/null
rm -rf "$archive"
mkdir -p "$archive/pool" "$archive/dists/renumbered/main/binary-amd64"
cd "$archive"
site=tree/usr/lib/python3/dist-packages

add_migration() {
  versions=$site/placement/db/sqlalchemy/alembic/versions
  head=$(mariadb -N -e 'SELECT version_num FROM placement.alembic_version')
  cat >"$versions/renumbered.py" <<END
from alembic import op

revision, down_revision = "renumbered", "$head"


def upgrade():
    op.execute("ALTER TABLE consumers ADD COLUMN renumbered INT")
END
}

for each in "$@"; do
  for name in $(dpkg-query -W -f '${source:Package} ${Package} ${db:Status-Abbrev}\n' | awk -v s="${each%=*}" '$1 == s && $3 == "ii" { print $2 }'); do
    apt-get download -qq "$name" 2>/dev/null
    dpkg-deb -R "$name"_*.deb tree
    rm "$name"_*.deb
    old=$(sed -n 's/^Version: //p' tree/DEBIAN/control)
    new=$(echo "$old" | sed -E "s/^([0-9]+:)?.*/\1${each#*=}.0.0-1/")
    sed -i "s/$old/$new/g" tree/DEBIAN/control
    case $name in
    python3-neutron) grep -rl tenant_network_types $site/neutron --include='*.py' | xargs sed -i s/tenant_network_types/project_network_types/g ;;
    python3-placement) add_migration ;;
    esac
    dpkg-deb -Zzstd -z1 -b tree "pool/${name}_${new#*:}_all.deb" >/dev/null
    rm -r tree
  done
done

apt-ftparchive packages pool >dists/renumbered/main/binary-amd64/Packages
apt-ftparchive -o APT::FTPArchive::Release::Codename=renumbered -o APT::FTPArchive::Release::Components=main \
  -o APT::FTPArchive::Release::Architectures=amd64 release dists/renumbered >Release
for key in wrong right; do
  sq key generate --quiet --own-key --without-password --userid "$key" --output $key.secret --rev-cert $key.revocation
  sq key delete --quiet --cert-file $key.secret --output $key.asc
done
sq sign --signer-file right.secret --cleartext --output dists/renumbered/InRelease Release
rm ./*.secret ./*.revocation Release
