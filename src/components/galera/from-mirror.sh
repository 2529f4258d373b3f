@MIRROR_IS_HERE@
[ ! -d @MOVED_ASIDE@ ] || exit 0
install -d -o mysql -g mysql @DATA@
need=$(($(du -sm @DATABASES_ON_MIRROR@ | cut -f 1) * 11 / 10))
free=$(($(df --output=avail -BM @DATA@ | tail -n 1 | tr -dc 0-9) + $(du -sm @DATA@ | cut -f 1)))
[ "$free" -gt "$need" ] || { echo "no room in @DATA@: $need MiB are needed, $free are free" >&2; exit 1; }
@KEEP_STOPPED@
set -e
echo begun >@COPIED@
find @DATA@ -mindepth 1 ! -path @COPIED@ -delete
cp -a @DATABASES_ON_MIRROR@/. @DATA@/
chown -R mysql:mysql @DATA@
chmod 0755 @DATA@
echo whole >@COPIED@
sync -f @DATA@
mv -T @DATABASES_ON_MIRROR@ @MOVED_ASIDE@
sync -f @MOVED_ASIDE@
