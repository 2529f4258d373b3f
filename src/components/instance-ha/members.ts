// The part of the program about hosts that are members of the cluster and run instances too: three servers that do everything.
//
// Of a member the cluster does not write down that it was fenced, only that it is away, as after a shutdown. So it is asked for
// its last fencing; each is remembered when the host is back. And a member counts as off only while its board says so.
// Manuals: stonith_admin(8), crm_node(8), crm_attribute(8)
export const MEMBERS = String.raw`
FENCING_SEEN = "hastack-fencing-seen"


def members_away(names):
    if not names:
        return set()
    # Not crm_mon, which works through the whole configuration: this is asked every two seconds.
    found = command("crm_node", "--list", "--output-as=xml")
    found.check_returncode()
    return names - {each.get("name") for each in ElementTree.fromstring(found.stdout).iter("node") if each.get("state") == "member"}


def last_fencing(host):
    """When the cluster switched it off for the last time; empty: never."""
    said = command("stonith_admin", "--history", host, "--verbose", "--output-as", "xml")
    said.check_returncode()
    events = ElementTree.fromstring(said.stdout).iter("fence_event")
    done = [each for each in events if each.get("status") == "success" and each.get("action") in ("off", "reboot")]
    return max((each.get("completed") for each in done), default="")


def is_fencing_new(host, fencing):
    ask = ("crm_attribute", "--node", host, "--name", FENCING_SEEN, "--query", "--quiet", "--default", "none")
    return fencing != "" and command(*ask).stdout.strip() != fencing


def remember_fencing(members):
    """Those that are there: whoever is away later was switched off for something else, or shut down."""
    for host in members:
        fencing = last_fencing(host)
        if is_fencing_new(host, fencing):
            command("crm_attribute", "--node", host, "--name", FENCING_SEEN, "--update", fencing)
`;
