// What systemd says of units that do not run: killed, hung, restarted for ever, misspelt, or without their disk.
import type { Signature } from '../signature.ts';

const SYSTEMD = /^systemd(?:-\w+)?$/;
const UNIT = String.raw`[\w@.:\\-]+\.(?:service|socket|mount|timer)`;
const NOT_LISTENING = String.raw`:? [Ff]ailed to (?:listen on sockets|create listening socket(?: \([^)]{1,200}\))?)`;

const signatures: readonly Signature[] = [
  {
    id: 'host.restart-loop',
    severity: 'warning',
    layer: 'service',
    title: 'A service is started again and again',
    pattern: new RegExp(
      String.raw`^(?<unit>${UNIT}): Scheduled restart job, restart counter is at (?<count>[5-9]\b|\d{2,})`,
    ),
    hints: ['Scheduled restart job, restart counter'],
    programs: SYSTEMD,
    says: '{unit} ends right after its start, {count} times by now',
    symptom: 'What this service does is missing, though systemd shows it as "activating".',
    meaning: '`Restart=always` starts it anew each time; what ends it stands in its own log, not here.',
    now: [
      '`journalctl -u UNIT -n 50` and its own file in /var/log: the first error after "Started"',
      '`systemctl stop UNIT`, then start it by hand in the foreground, as its user: `systemctl cat UNIT` shows the command',
    ],
    prevent: 'An alert on units that restart, not only on those that failed.',
    source: 'systemd: src/core/service.c; systemd.service(5): Restart=',
  },
  {
    id: 'host.socket-address-missing',
    severity: 'warning',
    layer: 'service',
    title: 'A socket unit wants an address that the host does not have',
    pattern: new RegExp(String.raw`^(?<unit>${UNIT})${NOT_LISTENING}: Cannot assign requested address`),
    hints: ['Cannot assign requested address'],
    programs: /^systemd$|sd-listen/,
    says: '{unit} cannot listen: its address is not on this host',
    symptom: 'The service does not answer at this address until the socket is started again.',
    meaning:
      'At boot sockets are opened before the network has its addresses. Later: the address is a VIP that is elsewhere, or is wrong.',
    now: [
      'Compare ListenStream in `systemctl cat UNIT` with `ip -br addr`',
      'The address is there by now: `systemctl restart UNIT`',
    ],
    prevent: '`FreeBind=true` in `[Socket]`, by `systemctl edit UNIT`.',
    source: 'systemd.socket(5): FreeBind=; https://github.com/systemd/systemd/issues/19198',
  },
  {
    id: 'host.socket-address-taken',
    severity: 'warning',
    layer: 'service',
    title: 'The address of a socket unit is taken',
    pattern: new RegExp(String.raw`^(?<unit>${UNIT})${NOT_LISTENING}: Address already in use`),
    hints: ['Address already in use'],
    programs: /^systemd$|sd-listen/,
    says: '{unit} cannot listen: its address is in use',
    symptom: 'The service is not started by its socket; another program may answer there.',
    meaning: 'Another program listens there, or the service itself was started by hand and opened the port.',
    now: [
      '`systemctl cat UNIT` shows the address, `ss -lpn` who has it',
      'Stop that one or give it another port, then `systemctl restart UNIT`',
    ],
    prevent: 'Let the socket unit or the service open the port, not both.',
    source: 'bind(2): EADDRINUSE; https://github.com/systemd/systemd/issues/11348',
  },
  {
    id: 'host.unit-hung',
    severity: 'critical',
    layer: 'service',
    title: 'systemd killed a service that no longer answered',
    pattern: new RegExp(String.raw`^(?<unit>${UNIT}): Watchdog timeout(?: \(limit (?<limit>[^)]+)\))?`),
    hints: [': Watchdog timeout'],
    programs: SYSTEMD,
    says: '{unit} gave no sign of life for {limit} and was killed',
    symptom: 'The service is away for the time of a restart.',
    meaning: 'The process hung: a disk that does not answer, a host without free memory, or one that stood still.',
    now: [
      '`journalctl -k` and the load at this time: blocked tasks, memory, errors of disks',
      'A core dump: `coredumpctl info UNIT`',
    ],
    prevent: 'Mend what it waited for; a longer WatchdogSec only hides it.',
    source: 'systemd.service(5): WatchdogSec=',
  },
  {
    id: 'host.unit-killed',
    severity: 'warning',
    layer: 'service',
    title: 'A service was killed',
    pattern: new RegExp(
      String.raw`^(?<unit>${UNIT}): (?:[Mm]ain process exited, code=killed, status=9/KILL|A process of this unit has been killed by the (?<who>OOM killer)|Failed with result '(?<oom>oom-kill)')`,
    ),
    hints: ['code=killed, status=9/KILL', 'killed by the OOM killer', "result 'oom-kill'"],
    programs: SYSTEMD,
    after: { hints: ['Killing process', "State 'stop-sigterm' timed out", 'Sent signal SIGKILL'], seconds: 5 },
    says: '{unit} was killed by signal 9 {who}',
    symptom: 'The service is away until it has started again.',
    meaning:
      'The kernel had no memory left (for the host, or within MemoryMax of the unit), or somebody sent the signal.',
    now: [
      '`journalctl -k | grep -i -e oom -e "out of memory"`',
      '`systemctl show -p MemoryMax,MemoryPeak UNIT`; `free -m`',
    ],
    prevent: 'Room for the largest service; fewer workers.',
    source: 'systemd: src/core/service.c; systemd.exec(5): OOMPolicy=',
  },
  {
    id: 'host.unit-file-wrong',
    severity: 'critical',
    layer: 'service',
    title: 'systemd does not take a unit file',
    pattern: new RegExp(
      String.raw`(?<unit>${UNIT}): (?:(?:Unit|Service) has (?:a )?(?<what>bad unit file setting|no ExecStart=\S*|more than one ExecStart= setting)|Executable path is not absolute)|Unit (?<other>${UNIT}) has a bad unit file setting|^(?<file>/\S+?\.(?:service|mount|socket|conf)):(?<line>\d+): (?<why>(?!.*(?:deprecated|legacy|obsolete|Duplicate line|Standard output type|PIDFile=))[^\n]{1,120})`,
    ),
    hints: [
      'bad unit file setting',
      'has no ExecStart=',
      'more than one ExecStart=',
      'Executable path is not absolute',
      ', ignoring: ',
      ', ignoring.',
    ],
    programs: SYSTEMD,
    says: 'systemd refuses {unit}{other} {file} line {line}: {what}{why}',
    symptom: 'The service does not start, or without the setting of that line.',
    meaning: 'A word is misspelt, stands in the wrong section, or the command has no whole path.',
    now: [
      '`systemd-analyze verify UNIT`: file, line and reason',
      'Correct it with `systemctl edit UNIT`, then `systemctl daemon-reload`',
    ],
    prevent: 'Changes as drop-ins, checked with `systemd-analyze verify`.',
    source: 'systemd: src/core/service.c, src/shared/conf-parser.c',
  },
  {
    id: 'host.mount-failed',
    severity: 'critical',
    layer: 'host',
    title: 'A file system was not mounted',
    pattern:
      /^Failed to mount (?<path>(?!.*(?:FUSE|Huge Pages|Debug|Trace|binfmt))[^.]+(?:\.[^.\s]+)*)\.?$|^Timed out waiting for device (?<device>[^\s]+?)\.?(?:\s|$)|^(?<other>[\w\\.-]+\.device): Job \S+ timed out|[Yy]ou are in (?<mode>emergency|rescue) mode|Started Emergency Shell/,
    hints: [
      'Failed to mount ',
      'Timed out waiting for device',
      '.device: Job ',
      'ou are in emergency',
      'ou are in rescue',
      'Started Emergency Shell',
    ],
    says: '{path}{device}{other} was not mounted',
    symptom: 'The host stops in its emergency mode at boot, or services begin on an empty directory.',
    meaning: 'A line of /etc/fstab names a disk that is gone, has another UUID, or comes later (network, multipath).',
    now: [
      '`lsblk -f` against /etc/fstab; correct the UUID or take the line out, `systemctl daemon-reload`, `mount -a`',
      'Before services start again: is the data really there? `findmnt /var/lib/WHAT`',
    ],
    prevent:
      '`nofail,x-systemd.device-timeout=30s` for what the boot does not need; `_netdev` for disks over the network.',
    source: 'systemd.mount(5); fstab(5)',
  },
  {
    id: 'host.log-incomplete',
    severity: 'info',
    layer: 'host',
    title: 'Lines are missing in the log',
    pattern:
      /Suppressed (?<count>\d+) messages from (?<unit>\S+)|imjournal: (?<lost>\d+) messages lost due to rate-limiting|imuxsock lost (?<more>\d+) messages/,
    hints: ['Suppressed ', 'lost due to rate-limiting', 'imuxsock lost'],
    says: '{count}{lost}{more} lines of {unit} were thrown away',
    symptom: 'What is looked for may not be in the log.',
    meaning: 'A service wrote more than the journal or rsyslog takes in a time: often one error in a loop.',
    now: [
      'The service’s own file in /var/log is whole',
      '`RateLimitBurst=0` in /etc/systemd/journald.conf while you search, then restart systemd-journald',
    ],
    prevent: 'No debug logs in operation.',
    source: 'journald.conf(5): RateLimitIntervalSec=; rsyslog: imjournal',
  },
  {
    id: 'host.disk-failing',
    severity: 'critical',
    layer: 'host',
    title: 'A disk says that it will fail',
    pattern:
      /Device: (?<disk>\/dev\/\S+?),? .*(?:FAILED SMART self-check|\d+ (?:Currently unreadable|Offline uncorrectable|Total offline uncorrectable)|Failed SMART usage Attribute|SMART Failure)/,
    hints: [
      'SMART self-check',
      'Currently unreadable',
      'ffline uncorrectable',
      'SMART usage Attribute',
      'SMART Failure',
    ],
    says: '{disk} is failing',
    symptom: 'Nothing yet, or single reads that take seconds.',
    meaning: 'The disk found sectors that it cannot read, or a value beyond its own limit.',
    now: [
      '`smartctl -a DISK`; copy or rebalance its data away now',
      'Ceph: `ceph osd out N`, wait until all is clean, replace it',
    ],
    prevent: 'smartd with a mail address; disks replaced at the first unreadable sectors.',
    source: 'smartmontools: smartd.cpp; smartd.conf(5)',
  },
  {
    id: 'host.thin-pool-full',
    severity: 'critical',
    layer: 'storage',
    title: 'A thin pool of LVM is full',
    pattern:
      /thin: \S+ (?:switching pool to out-of-data-space|unable to service pool target messages|no free (?:data|metadata) space available)|Thin pool (?<pool>\S+) (?:meta)?data is now (?:9\d|100)\.\d+% full/,
    hints: [
      'out-of-data-space',
      'unable to service pool target',
      'no free data space',
      'no free metadata space',
      'Thin pool ',
    ],
    says: 'a thin pool has no room left {pool}',
    symptom: 'Writes of all volumes in it hang, then fail; file systems inside turn read-only.',
    meaning:
      'More was promised to thin volumes than the disks hold, and it is used now. Room for its metadata ends sooner than that for data.',
    now: [
      '`lvs -a -o+data_percent,metadata_percent`',
      '`lvextend -L +50G VG/POOL`, `lvextend --poolmetadatasize +1G VG/POOL`; add a disk with `vgextend` first',
    ],
    prevent:
      '`thin_pool_autoextend_threshold = 80` in lvm.conf, room in the volume group, a lower max_over_subscription_ratio.',
    source: 'Linux: drivers/md/dm-thin.c; lvmthin(7)',
  },
  {
    id: 'host.tcp-memory',
    severity: 'warning',
    layer: 'host',
    title: 'The kernel has no memory left for connections',
    pattern: /TCP: (?:(?:\S+: )?out of memory -- consider tuning tcp_mem|too many orphaned sockets)/,
    hints: ['consider tuning tcp_mem', 'too many orphaned sockets'],
    says: 'the kernel drops connections: no memory for them',
    symptom: 'Connections break at random, also those of healthy services.',
    meaning: 'Thousands of connections hold data that nobody reads, or were left by a process that died.',
    now: [
      '`ss -s`; `cat /proc/net/sockstat`; `ss -tnp state established | awk "{print $5}" | sort | uniq -c | sort -n | tail`: who has them',
    ],
    prevent: 'Limits of connections in HAProxy; a larger net.ipv4.tcp_mem only when memory is free.',
    source: 'Linux: net/ipv4/tcp.c; tcp(7): tcp_mem, tcp_max_orphans',
  },
  {
    id: 'host.check-before-start',
    severity: 'warning',
    layer: 'service',
    title: 'What runs before a service has failed, so the service was not started',
    pattern: /ExecStartPre=(?<command>.{1,120}?) \(code=exited, status=(?<status>[1-9]\d*)/,
    hints: ['ExecStartPre='],
    says: '`{command}` failed ({status})',
    symptom: 'The service is down, or goes on with what it had.',
    meaning:
      'ExecStartPre mostly tests the configuration or makes a directory. It may also test with other options than those of ExecStart.',
    now: [
      'Run this command by hand, without `-q`: it says why',
      'It differs from ExecStart (`haproxy -c` without the `-Ws` of the start): `systemctl edit UNIT`, an empty `ExecStartPre=`, then the whole line with the same options',
    ],
    prevent: 'Units of the package; own changes as drop-ins.',
    source: 'systemd.service(5): ExecStartPre=',
  },
];

export default signatures;
