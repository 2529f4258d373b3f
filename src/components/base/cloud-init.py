"""Keeps cloud-init from rewriting /etc/hosts and the host name at boot. Arguments: check|write DIRECTORY.

User data wins over `manage_etc_hosts: false` in a drop-in, so the drop-in removes the modules from the list instead.
"""
import os
import sys
from pathlib import Path

import yaml

DROP_IN = "zz-hastack.cfg"
KEY = "cloud_init_modules"
REMOVED = {"set_hostname", "update_hostname", "update_etc_hosts"}


def module_name(entry: object) -> str:
    """An entry is NAME, [NAME, FREQUENCY] or {name: NAME}."""
    if isinstance(entry, dict):
        entry = entry.get("name")
    elif isinstance(entry, list):
        entry = entry[0]
    return str(entry).replace("-", "_").removeprefix("cc_")


def drop_in(directory: Path) -> str:
    modules: list[object] = []
    for path in [directory / "cloud.cfg", *sorted(directory.glob("cloud.cfg.d/*.cfg"))]:
        if path.name != DROP_IN and KEY.encode() in path.read_bytes():
            modules = (yaml.safe_load(path.read_bytes()) or {}).get(KEY, modules)
    # cloud-init also sets the host name early, outside the list.
    settings = {"preserve_hostname": True, KEY: [each for each in modules if module_name(each) not in REMOVED]}
    return "# Written by hastack, which manages /etc/hosts and the host name.\n" + str(yaml.safe_dump(settings))


def main(action: str, directory: Path) -> int:
    path = directory / "cloud.cfg.d" / DROP_IN
    text = drop_in(directory)
    if action == "check":
        return 0 if path.is_file() and path.read_text() == text else 1
    path.parent.mkdir(exist_ok=True)
    draft = path.with_suffix(".tmp")
    with draft.open("w") as file:
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    draft.chmod(0o644)
    draft.replace(path)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], Path(sys.argv[2])))
