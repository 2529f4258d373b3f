"""Takes interfaces away from ifupdown, which a plain Debian install uses, and gives them back.

Their stanzas become comments; those of other interfaces stay. Manuals: interfaces(5), ifup(8).
"""
import glob
import re
import shutil
from pathlib import Path

import files
from files import Texts
from links import run, succeeds

MAIN = "/etc/network/interfaces"
RESOLVERS = "/etc/resolv.conf"
MARK = "#hastack# "
# Every other line belongs to the stanza above it.
STANZA = re.compile(r"iface|mapping|auto|allow-.*|rename|source|source-dir.*|no-auto-down|no-scripts")
# A line with its continuations.
LINE = re.compile(r"[ \t]*#.*\n?|(?:.*\\\n)*.*\n?")


def texts(path: str = MAIN, found: Texts | None = None) -> Texts:
    """The file and all that it includes."""
    found = {} if found is None else found
    if path in found or not Path(path).is_file():
        return found
    found[path] = text = files.text_of(path)
    for word, *patterns in filter(None, map(words_of, LINE.findall(text or ""))):
        if word == "source" or word.startswith("source-dir"):
            for pattern in patterns:
                for each in sorted(glob.glob(str(Path(path).parent / pattern / ("" if word == "source" else "*")))):
                    texts(each, found)
    return found


def retired(scope: set[str]) -> Texts:
    return {path: without(text or "", scope) for path, text in texts().items()}


def without(text: str, scope: set[str]) -> str:
    result, inside = [], False
    for line in LINE.findall(text):
        word, *names = words_of(line) or [""]
        others = [name for name in names if device(name) not in scope]
        lists = word == "auto" or word.startswith("allow-")
        if word and STANZA.fullmatch(word):
            inside = word in ("iface", "mapping") and bool(names) and device(names[0]) in scope
        if (inside and word) or (lists and others != names):
            result += [f"{MARK}{part}\n" for part in line.splitlines()]
            result += [f"{word} {' '.join(others)}\n"] if lists and others else []
        else:
            result.append(line)
    return "".join(result)


def words_of(line: str) -> list[str]:
    return [] if line.lstrip().startswith("#") else line.replace("\\\n", " ").split()


def device(name: str) -> str:
    """`eno1` of the alias `eno1:0` and of the mapping `eno1=home`."""
    return re.split("[:=]", name)[0]


def raised(scope: set[str]) -> list[str]:
    """What ifupdown has brought up, as `eno1=eno1`, parents first."""
    state = run("ifquery", "--state").split() if shutil.which("ifquery") else []
    return sorted(name for name in state if device(name) in scope)


def release(scope: set[str]) -> None:
    """Also ends a DHCP client, which removes its name servers as it goes."""
    resolvers: Texts = {RESOLVERS: files.text_of(RESOLVERS)}
    for name in reversed(raised(scope)):
        run("ifdown", "--ignore-errors", name.split("=")[0])
    files.write(resolvers | retired(scope))


def bring_up(names: list[str]) -> None:
    """A failure does not matter: the caller adds what is missing afterwards."""
    missing = [name for name in names if name not in raised({device(name)})]
    # ifup fails on an address that is there already.
    for name in {device(name) for name in missing}:
        succeeds("ip", "address", "flush", "dev", name, "scope", "global")
    for name in missing:
        # In a scope of its own, or its DHCP client would end with the unit that runs this.
        succeeds("env", "-i", "PATH=/usr/sbin:/usr/bin", "systemd-run", "--scope", "--quiet", "ifup", name)
