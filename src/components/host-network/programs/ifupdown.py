"""Takes interfaces away from ifupdown, which a plain Debian install uses, and gives them back.

Their stanzas become comments; those of other interfaces stay. An option that would be lost is refused.
Manuals: interfaces(5), ifup(8).
"""
import glob
import re
import shutil
from collections.abc import Iterator
from pathlib import Path

import files
import networkd
from files import Texts
from links import Failed, Links, run, succeeds

MAIN = "/etc/network/interfaces"
RESOLVERS = "/etc/resolv.conf"
MARK = "#hastack# "
# Every other line belongs to the stanza above it, and so does one of these without an argument.
STANZA = re.compile(r"iface|mapping|auto|allow-.*|rename|source|source-dir.*|no-auto-down|no-scripts")
# A line with its continuations.
LINE = re.compile(r"[ \t]*#.*\n?|(?:.*\\\n)*.*\n?")
# Options that the spec replaces, or whose effect obstacles.py and routes.py check. A DHCP address becomes static.
REPLACED = re.compile(
    r"address|netmask|network|broadcast|gateway|metric|mtu|dns-(nameservers?|search|domain)|vlan-raw-device"
    r"|hostname|leasetime|vendor|client|slaves|bond-(slaves|master|mode|miimon|lacp-rate|xmit-hash-policy)"
    r"|auto|allow-.*|no-auto-down|no-scripts")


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


def carried(scope: set[str], wanted: Links, live: Links) -> Texts:
    """The files that continue options of the stanzas in `scope`. Raises Failed for an option that would be lost."""
    result: Texts = {}
    logical = {each.partition("=")[2]: device(each) for each in raised(scope)}
    for place, stanza, words in stanza_lines():
        name = logical.get(stanza[1], device(stanza[1]))
        if words is stanza:
            parent = words[-1] if words[-2] == "inherits" else None
            if parent is not None and (name in scope or device(parent) in scope):
                raise Failed(f"{place}: {words[1]} inherits from {parent}, and hastack takes over "
                             f"{name if name in scope else parent}. Write the inherited options out instead")
        elif name in scope and words[0] == "hwaddress":
            result |= carried_mac(f"{place}: hwaddress {words[-1]} of {name}", name, words[-1].lower(), wanted, live)
        elif name in scope and not REPLACED.fullmatch(words[0].replace("_", "-")):
            raise Failed(f"{place}: the option {words[0]} of {name} would be lost. Delete the line; if you need its "
                         f"effect, set it in a file in {networkd.path_of(name)}.d or in a systemd unit. "
                         "Routes that the host has now are kept")
    return result


def stanza_lines() -> Iterator[tuple[str, list[str], list[str]]]:
    """Of iface and mapping stanzas: file:line, the words of the stanza's first line, and those of this line."""
    for path, text in texts().items():
        number, stanza = 1, []
        for line in LINE.findall(text or ""):
            words = words_of(line)
            if len(words) > 1 and STANZA.fullmatch(words[0]):
                stanza = words if words[0] in ("iface", "mapping") else []
            if words and stanza:
                yield f"{path}:{number}", stanza, words
            number += line.count("\n")


def carried_mac(what: str, name: str, mac: str, wanted: Links, live: Links) -> Texts:
    """Only an address that is in use and stays so. Bonds, VLANs and bridges take that of their first NIC."""
    if name not in wanted:
        raise Failed(f"{what} would be lost, because {name} is replaced. Delete the line, or set it on the NIC")
    master = wanted[name].master
    user = master if master is not None and wanted[master].kind == "bond" else name
    used = networkd.mac_below(user, wanted, live)
    if mac != used:
        raise Failed(f"{what} would be lost, because {user} will use {used}. Delete the line if the switch accepts "
                     "that address. Otherwise write a fixed hwaddress for its first NIC, and reboot")
    return networkd.mac_file(name, mac) if wanted[name].kind == "nic" else {}


def retired(scope: set[str]) -> Texts:
    return {path: without(text or "", scope) for path, text in texts().items()}


def without(text: str, scope: set[str]) -> str:
    result, inside = [], False
    for line in LINE.findall(text):
        word, *names = words_of(line) or [""]
        others = [name for name in names if device(name) not in scope]
        lists = word == "auto" or word.startswith("allow-")
        if names and STANZA.fullmatch(word):
            inside = word in ("iface", "mapping") and device(names[0]) in scope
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
