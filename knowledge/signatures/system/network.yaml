# General errors of Linux about names, addresses and connections.

signatures:
  - id: system.chrony-not-running
    severity: warning
    layer: host
    title: chronyc does not reach chronyd
    pattern: /\b506 Cannot talk to daemon/
    hints: [506 Cannot talk to daemon]
    says: chronyd does not answer
    symptom: Nothing may be setting the clock of this host.
    meaning: 'chronyd is not running: it was never started, failed, or was stopped by another time service. If it runs: it has `cmdport 0`, so chronyc needs root; or it runs in a container.'
    now:
      - '`systemctl status chronyd` (Debian: chrony); `systemctl enable --now` it; then `chronyc sources`'
      - 'Keep one time service: not ntpd or systemd-timesyncd beside it'
    prevent: Watch the offset of the clock on every host.
    source: published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: 506 Cannot talk to daemon'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: 200 OK'

  - id: system.packet-not-let-out
    severity: warning
    layer: network
    title: The firewall of this host does not let a packet out
    pattern: '/\bping6?: send(?:msg|to): Operation not permitted/'
    hints: [': sendmsg: Operation not permitted', ': sendto: Operation not permitted']
    instead: [system.permission-denied]
    says: the firewall of this host drops the ping
    symptom: The address is not reached from here.
    meaning: 'No right of a user or file is missing: a rule on the way out of this host drops the packet, or the table of connections of the kernel is full.'
    now:
      - '`nft list ruleset` or `iptables -L -nv`, in the same network namespace: which counter of a drop grows?'
      - '`dmesg | grep "table full"`'
    prevent: Let ICMP out.
    source: 'netfilter: a drop on the way out is EPERM to the sender; tried with nftables'
    matches:
      - 'Nov 21 12:03:04 ctl1 sh[7]: ping: sendmsg: Operation not permitted'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sh[7]: ping: socket: Operation not permitted'

  - id: system.network-scripts-failed
    vague: true
    severity: warning
    layer: network
    title: The old network service does not bring up an interface
    pattern: '/Failed to start LSB: Bring up\/down networking/'
    hints: ['Failed to start LSB: Bring up']
    says: network.service failed
    symptom: An interface or bridge of this host has no address.
    meaning: NetworkManager holds the same interface, or an ifcfg file names a device or HWADDR that the host does not have (as after cloning a machine).
    now:
      - '`journalctl -u network -b` names the interface; compare `ip link` with DEVICE and HWADDR in /etc/sysconfig/network-scripts/ifcfg-*'
      - 'Where network.service is to rule (Packstack), from the console: `systemctl disable --now NetworkManager; systemctl restart network`'
    prevent: One service for the interfaces; no HWADDR in templates.
    source: published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Failed to start LSB: Bring up/down networking.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Started LSB: Bring up/down networking.'
