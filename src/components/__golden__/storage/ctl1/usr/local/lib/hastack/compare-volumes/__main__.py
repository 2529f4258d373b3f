"""Prints `ID DESCRIPTION` for each volume of this host's backend whose size differs from Cinder's record. Read-only.

Fails if the database or the storage does not answer.
"""
import subprocess

from list_volumes import GIB, sizes

# Not while Cinder creates, extends, restores, retypes or migrates it.
SETTLED = """SELECT id, COALESCE(_name_id, id), size FROM cinder.volumes
WHERE deleted = 0 AND status IN ('available', 'reserved', 'in-use', 'error_extending')
AND COALESCE(migration_status, 'none') IN ('none', 'success', 'error')"""


def records() -> set[tuple[str, ...]]:
    command = ["mariadb", "--batch", "--skip-column-names", "-e", SETTLED]
    rows = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
    return {tuple(row.split()) for row in rows.splitlines()}


def main() -> None:
    before = records()
    stored = dict(sizes())
    # A record that changed while the storage was read is compared next time.
    for volume, storage_id, recorded in sorted(before & records()):
        size = stored.get(storage_id)
        # Less than 1 GiB is an encryption header, or an adopted volume whose size Cinder has rounded up.
        if size is not None and abs(size - int(recorded) * GIB) >= GIB:
            print(volume, f"({size // GIB} GiB, recorded as {recorded} GiB)")


if __name__ == "__main__":
    main()
