# The data directory, quota and snapshots of etcd.

signatures:
  - id: etcd.data-closed
    severity: critical
    layer: database
    title: etcd cannot use its data directory
    pattern: /cannot access data directory|error listing data dir|(?:create snapshot directory error|failed to create snapshot directory|cannot open database at|failed to open database).{0,200}member\/snap.{0,40}permission denied/
    hints: [member/snap, cannot access data directory, error listing data dir]
    programs: /etcd/
    says: etcd cannot use its data directory
    symptom: etcd does not start.
    meaning: Mostly it was once started or restored as root, and the files belong to root. Or the user etcd may not create or enter the directory of ETCD_DATA_DIR, or SELinux forbids it.
    now:
      - '`chown -R etcd:etcd /var/lib/etcd; chmod 700 /var/lib/etcd; systemctl restart etcd`'
      - '`namei -l DATA_DIRECTORY`; with SELinux `restorecon -R /var/lib/etcd`; in a container give the volume to the user of the image'
    prevent: Run and restore etcd as its own user.
    source: 'etcd: server/etcdserver/bootstrap.go'
    matches:
      - 'Nov 21 12:03:04 ctl2 etcd[812]: create snapshot directory error: mkdir /var/lib/etcd/member/snap: permission denied'
      - 'Nov 21 12:03:04 ctl1 etcd[70]: cannot access data directory: open /var/lib/etcd/.touch: permission denied'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: data dir = /var/lib/etcd'

  - id: etcd.data-in-use
    severity: critical
    layer: cluster
    title: The data directory of etcd is in use, or of two kinds
    pattern: '/fileutil: file already locked|both member and proxy directories exist/'
    hints: ['fileutil: file already locked', both member and proxy directories]
    says: etcd cannot take its data directory
    symptom: This member does not start.
    meaning: 'Locked: another etcd runs with this directory, often the one that the package started. Proxy: an earlier start was made as a proxy.'
    now:
      - '`pgrep -a etcd`: stop the other one. Or remove `proxy` from the data directory, and keep `member`'
    prevent: One unit starts etcd.
    source: etcd 3.5.16, run; client/pkg/fileutil/lock.go
    programs: /etcd/
    matches:
      - 'Nov 21 12:03:04 ctl2 etcd[812]: {"level":"fatal","msg":"invalid datadir; both member and proxy directories exist"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 etcd[812]: {"level":"info","msg":"server has been already initialized"}'

  - id: etcd.database-in-use
    severity: warning
    layer: database
    title: Another process holds the database of etcd
    pattern: /another etcd process is using|db file is flocked by another process/
    hints: [another etcd process is using, db file is flocked by another process]
    says: another process holds the database of etcd
    symptom: This member does not get on with its start.
    meaning: "A second etcd runs on this data directory: the package's service beside a container, or an old process. Or the file is very large and the disk slow."
    now:
      - '`pgrep -a etcd; fuser -v DATA_DIR/member/snap/db`; stop the one that is not meant'
    prevent: Try a change on one member first.
    source: 'etcd 3.2 and 3.5.16: etcdserver/backend.go'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> db file is flocked by another process, or taking too long
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> opened backend db

  - id: etcd.data-damaged
    severity: critical
    layer: database
    title: The data of this etcd are damaged or lost
    pattern: '/(?<what>(?:walpb|wal|snap): crc mismatch|failed to find database snapshot file|failed to recover v3 backend from snapshot|freepages: failed to get all reachable pages|does not match with snapshot|wal: (?:file|snapshot) not found|max entry size limit exceeded)|Was the raft log corrupted, truncated, or lost|tocommit\(\d{1,20}\) is out of range|but self identifies as|(?:cannot|failed to) open database.{0,300}invalid database|panic: (?:invalid freelist page|page \d{1,12} already freed)|snap: snapshot file doesn''t exist|(?:read wal error .{1,80} and|failed to read WAL,) cannot be repaired|failed to repair WAL/'
    hints:
      - tocommit(
      - snapshot file doesn't exist
      - cannot be repaired
      - failed to repair WAL
      - invalid freelist page
      - ' already freed'
      - but self identifies as
      - invalid database
      - ': crc mismatch'
      - find database snapshot file
      - recover v3 backend
      - get all reachable pages
      - does not match with snapshot
      - 'wal: file not found'
      - 'wal: snapshot not found'
      - max entry size limit
      - raft log corrupted
    says: 'etcd finds its data damaged or lost: {what}'
    symptom: This member does not start.
    meaning: Mostly a power cut or a full disk met a write, or the data directory was emptied while the others still know the member.
    now:
      - destructive: <<risk.member>>
        do: 'The others have a majority (`etcdctl endpoint health`): `etcdctl member remove ID`, move the data directory away, `etcdctl member add`, start with `initial-cluster-state: existing`'
      - destructive: <<risk.writes>>
        do: 'No healthy member is left: keep the data directories, and `etcdutl snapshot restore` from a backup; what was written since is lost'
    prevent: Three members, and `etcdctl snapshot save` each day.
    source: https://github.com/etcd-io/etcd/issues/11949 and /6191
    matches:
      - 2026-11-21T12:03:04.123456789Z tocommit(100) is out of range [lastIndex(0)]
      - 'Nov 21 12:03:04 ctl2 etcd[812]: read wal error (unexpected EOF) and cannot be repaired'
      - "Nov 21 12:03:04 ctl2 etcd[812]: recovering backend from snapshot error: database snapshot file path error: snap: snapshot file doesn't exist"
      - 'Nov 21 12:03:04 ctl2 etcd[812]: panic: invalid freelist page: 0, page type is unknown<00>'
      - 'Nov 21 12:03:04 ctl2 etcd[812]: panic: assertion failed: Page expected to be: 5, but self identifies as 0'
      - 'Nov 21 12:03:04 ctl1 etcd[70]: read wal error: wal: snapshot not found'
      - 'Nov 21 12:03:04 ctl1 etcd[70]: read wal error (walpb: crc mismatch) and cannot be repaired'
      - 'Nov 21 12:03:04 ctl1 etcd[70]: panic: freepages: failed to get all reachable pages (page 12: multiple references)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: recovered store from snapshot at index 1500015'

  - id: etcd.members-hold-other-data
    severity: critical
    layer: cluster
    title: A member of etcd holds other data than the rest
    pattern: '/etcdserver: corrupt cluster/'
    hints: ['etcdserver: corrupt cluster']
    says: etcd has raised the alarm CORRUPT
    symptom: 'etcd refuses requests: there are no locks.'
    meaning: The check of hashes found a member that differs, after a crash, a bad disk, or a restore on one member only.
    now:
      - destructive: <<risk.member>>
        do: '`etcdctl alarm list` names it; confirm with `etcdctl endpoint hashkv --cluster`, and save a snapshot of a good member. Remove the one that differs, move its data aside, add it anew; then `etcdctl alarm disarm`'
    prevent: Restore all members from the same snapshot.
    source: 'etcd: api/v3rpc/rpctypes/error.go'
    ends: silence
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: etcdserver: corrupt cluster'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 etcd[812]: starting initial corruption check'

  - id: etcd.old-store-in-use
    severity: critical
    layer: database
    title: etcd finds data of its old API
    pattern: /detected disallowed custom content in v2store|illegal v2store content/
    hints: [detected disallowed custom content in v2store, illegal v2store content]
    says: etcd finds data of its old API
    symptom: This member stays down after an upgrade.
    meaning: Keys or users of API v2 are in the data, and 3.6 no longer has that store.
    now:
      - 'Go back to 3.5 on this member and copy its data directory: `etcdctl snapshot save` holds no v2 keys'
      - Move the clients to API v3 and remove the v2 keys. Check with `etcdutl check v2store --data-dir DIR` of a late 3.5, then upgrade
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.5.16: api/v3rpc/rpctypes/error.go, server/etcdserver'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: detected disallowed custom content in v2store for stage --v2-deprecation=write-only'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: v2 API is disabled'

  - id: etcd.full
    severity: critical
    layer: service
    title: etcd has reached its limit and takes no writes
    pattern: /database space exceeded|\balarm\b.{0,60}\bNOSPACE\b/i
    hints: [database space exceeded, NOSPACE]
    says: etcd is full
    symptom: Whatever writes to it fails.
    meaning: It keeps old versions until it is compacted; the limit (quota-backend-bytes) is 2 GB by default.
    now:
      - destructive: <<risk.deletion>>
        do: '`etcdctl snapshot save FILE`; `etcdctl endpoint status -w json` shows the revision; `etcdctl compact REVISION` drops the history before it'
      - '`etcdctl defrag` on one member after the other: it blocks that member while it runs. Then `etcdctl alarm disarm`'
    prevent: '`auto-compaction-retention: 1`.'
    source: 'etcd manual: Maintenance, space quota'
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: etcdserver: mvcc: database space exceeded'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: finished scheduled compaction'

  - id: etcd.snapshot-refused
    severity: warning
    layer: cluster
    title: A snapshot of etcd is not made or not restored
    pattern: '/snapshot must be requested to one selected node|data-dir "[^"]{1,200}" (?:not empty or could not be read|exists)|snapshot missing hash but|^Error: couldn''t find local name/'
    hints:
      - snapshot must be requested
      - data-dir "
      - snapshot missing hash
      - "Error: couldn't find local name"
    says: etcd refuses to save or restore a snapshot
    symptom: There is no backup, or no restored member.
    meaning: '`save` takes one endpoint. `restore` wants a data directory that is not there yet. A file that was copied out of the data directory has no hash. With `--name`, restore also needs `--initial-cluster` and `--initial-advertise-peer-urls`.'
    now:
      - Give one URL in `--endpoints`; restore with a new `--data-dir`, then `chown -R etcd:` it; a copied file needs `--skip-hash-check`
    prevent: Try a restore before it is needed.
    source: etcd 3.5.16, run; etcdutl/snapshot/v3_snapshot.go
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: couldn''t find local name "ctl1" in the initial cluster configuration'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: data-dir "/var/lib/etcd" not empty or could not be read'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Snapshot saved at backup.db'
