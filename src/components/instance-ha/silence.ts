// The part of the program that knows sooner than Pacemaker when a compute host has lost its power.
//
// Pacemaker waits 20 s for a host that does not answer, for a busy one must not be switched off. One that is off already cannot
// be harmed: when a host is silent and its board says that it is off, it is fenced at once. Whatever else is wrong with a host,
// with its board, or with many hosts at a time is left to Pacemaker.
// Manuals: FenceAgentAPI (status: 0 on, 2 off); stonith_admin(8); RFC 792, "Echo or Echo Reply Message"
export const SILENCE = String.raw`
# Looks in a row at which a host is silent, while its board is asked. One ping may be lost; after so many it is not for its power.
ASK_BOARD = range(2, 22)
IS_OFF = 2
ECHO_REPLY = 0
WRITTEN_DOWN = 10
# Its instances need not wait for the next look.
fencing_done = threading.Event()
# Echo request, its checksum, and a number of its own.
PING = bytes.fromhex("0800afbe48410000")


def silent(addresses, seconds=1):
    """Those that do not answer a ping."""
    left = set(addresses)
    with socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP) as pings:
        for address in addresses:
            try:
                pings.sendto(PING, (address, 0))
            except OSError:
                pass  # There is no way to it: it stays among the silent ones.
        until = time.monotonic() + seconds
        while left and time.monotonic() < until:
            pings.settimeout(max(0.01, until - time.monotonic()))
            try:
                packet, (address, _) = pings.recvfrom(256)
            except TimeoutError:
                break
            if packet[(packet[0] & 15) * 4] == ECHO_REPLY:
                left.discard(address)
    return left


def is_maintained(host):
    """Somebody works on it, and has told the cluster."""
    ask = ("crm_attribute", "--query", "--quiet", "--default", "false", "--name")
    said = [command(*ask, "maintenance-mode"), command(*ask, "maintenance", "--node", host)]
    return any(each.stdout.strip().lower() in ("true", "yes", "on", "1") for each in said)


def says_off(board):
    try:
        said = subprocess.run(
            [board["agent"]], input=board["input"], capture_output=True, text=True, timeout=20, check=False
        )
    except subprocess.TimeoutExpired:
        return False
    return said.returncode == IS_OFF


def fence_if_off(host, board):
    # The cluster may have let it go meanwhile: it was shut down.
    if not says_off(board) or host not in connected_remotes() or is_maintained(host):
        return
    say(host, "does not answer, and its board says that it is off")
    done = command("stonith_admin", "--fence", host, "--timeout", "60", timeout=90)
    if done.returncode != 0:
        say(host, "is left to Pacemaker:", done.stderr.strip())
        return
    fencing_done.set()
    # The cluster takes a moment to write it down; until then the host would be fenced again.
    time.sleep(WRITTEN_DOWN)


class Silence:
    def __init__(self, boards):
        self.boards = boards
        # Those that the cluster has a connection to. Whoever knows it says so here.
        self.connected = set()
        self.looks = {}
        self.asked = {}

    def watch(self):
        """For ever, beside the rest: Nova may take its time."""
        while True:
            try:
                self.look(self.connected)
            except Exception as error:  # Pacemaker finds them too, later.
                say("silent hosts are not looked for:", type(error).__name__, error)
            # For one that is silent the look has waited.
            time.sleep(0.1 if self.looks else 1)

    def answering(self, hosts):
        names = {self.boards[host]["address"]: host for host in hosts}
        return {names[address] for address in names.keys() - silent(names)} if names else set()

    def look(self, connected):
        hosts = {self.boards[host]["address"]: host for host in connected if host in self.boards}
        quiet = [hosts[address] for address in silent(hosts)]
        self.looks = {host: self.looks.get(host, 0) + 1 for host in quiet}
        # Of so many it is the network, or the power of all.
        if len(quiet) * 2 > len(hosts):
            return
        for host, looks in self.looks.items():
            # Boards may be slow: nobody waits for one here.
            if looks in ASK_BOARD and not (host in self.asked and self.asked[host].is_alive()):
                self.asked[host] = threading.Thread(target=fence_if_off, args=(host, self.boards[host]), daemon=True)
                self.asked[host].start()
`;
