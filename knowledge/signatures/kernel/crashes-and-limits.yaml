# Panics, lockups and exhausted memory or tasks in the kernel.

signatures:
  - id: kernel.panic
    vague: true
    severity: critical
    layer: host
    title: The kernel of a host or guest crashed
    pattern: '/Kernel panic - not syncing: (?<why>[^\n]{1,80})/'
    hints: [Kernel panic - not syncing]
    says: 'kernel panic: {why}'
    symptom: Everything on this machine is gone at once.
    meaning: '"Unable to mount root fs": the initramfs is missing or cut, often after an update with a full /boot. "Attempted to kill init": the first program ended, and the lines before say why. "No working init", or exitcode=0x00007f00: init or a library of it is missing. "sysrq triggered": a person, a test of kdump or fencing asked for it. "Machine check": the hardware. Else a bug, broken memory, or a root disk that vanished. In the console of an instance it is the guest that crashed: its image, its processor model, or too little memory.'
    now:
      - The lines before it; `ls /var/crash`, `ls /sys/fs/pstore`
      - It stays at the panic? Reset it by its BMC; then `sysctl kernel.panic=10`
      - 'After an update: boot the older kernel, make room in /boot, then `update-initramfs -u -k VERSION` or `dracut -f --kver VERSION`'
    prevent: '`kernel.panic = 10`, so that the host comes back by itself; kdump.'
    source: 'Linux kernel: kernel/panic.c'
    matches:
      - 'Nov 21 12:03:04 cmp2 kernel: Kernel panic - not syncing: Fatal exception in interrupt'
    nearMisses:
      - 'Nov 21 12:03:04 cmp2 kernel: Command line: root=/dev/sda1 panic=10'

  - id: kernel.oops
    severity: warning
    layer: host
    title: The kernel met a fault in its own code
    pattern: '/BUG: (?:unable to handle (?:kernel|page fault)|kernel NULL pointer dereference)|(?:general protection fault(?:, [^:]{1,80})?|divide error|invalid opcode): 0000 \[#\d|kernel BUG at \S{1,200}:\d/'
    hints: [': 0000 [#', 'BUG: unable to handle', 'BUG: kernel NULL pointer', 'kernel BUG at ']
    says: the kernel met a fault in its own code
    symptom: The process that ran is killed or hangs; the host may freeze or restart.
    meaning: 'Likely a bug of the kernel or of a module, often one that was built apart. If the place differs each time: broken memory.'
    now:
      - '`journalctl -k`: the lines RIP and Call Trace name the module'
      - Move the work away and reboot, into a newer or the former kernel
    prevent: Keep kernel and modules up to date; set up kdump.
    source: 'Linux kernel: arch/x86/kernel/dumpstack.c, traps.c, arch/x86/mm/fault.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: general protection fault, probably for non-canonical address 0xdead: 0000 [#1] SMP'
      - 'Jul 10 10:00:00 c1 kernel: BUG: unable to handle kernel NULL pointer dereference at 0000000000000008'
    nearMisses:
      - 'Jul 10 10:00:00 c1 kernel: BUG: soft lockup - CPU#1 stuck for 22s! [a:1]'

  - id: kernel.assertion
    severity: info
    layer: host
    title: The kernel met a state that its code does not expect
    pattern: '/WARNING: (?:CPU: \d{1,4} PID: \d{1,8} )?at (?<place>[\w./-]{1,160}\.[ch]):\d/'
    hints: ['WARNING: CPU: ', 'WARNING: at ']
    programs: /kernel/i
    vague: true
    says: the kernel warns of an unexpected state in {place}
    symptom: 'Often none: the kernel goes on.'
    meaning: A check in the kernel or a driver failed, mostly for a bug there. The file and the function name the part.
    now:
      - The line before it often says more; search the changes of newer kernels for the function
    prevent: Keep kernel and modules up to date.
    source: 'arstercz/arstercz.github.io: _posts, 2019-07-10; Linux 6.1: kernel/panic.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: WARNING: CPU: 16 PID: 1646 at mm/mmap.c:3042 exit_mmap+0x196/0x1a0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: CPU: 16 PID: 1646 Comm: kvm Not tainted 6.1.0'

  - id: kernel.bad-page
    severity: warning
    layer: host
    title: The kernel finds its records of memory damaged
    pattern: '/BUG: Bad (?:page (?:state|map) in process|rss-counter state)|\.c:\d{1,5}: bad p[mu]d [\da-f]{8}/'
    hints: ['BUG: Bad page', 'BUG: Bad rss-counter', ': bad pmd', ': bad pud']
    programs: /kernel/i
    says: the kernel finds its records of memory damaged
    symptom: Programs crash; the host may freeze.
    meaning: 'Broken or overclocked memory, if it hits different programs. If the trace is always the same: a bug of the kernel or of a module.'
    now:
      - Test the memory (memtest86+, `ras-mc-ctl --errors`)
      - Reboot, into a newer or the former kernel
    prevent: Memory with ECC.
    source: 'arstercz/arstercz.github.io: _posts, 2019-05-08; Linux 6.1: mm/memory.c, mm/page_alloc.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: BUG: Bad page state in process kvm  pfn:1a2b3c'
      - 'Nov 21 12:03:04 ctl1 kernel: BUG: Bad rss-counter state mm:ffff9f1b idx:1 val:512'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: Memory: 16283456K/16777216K available'

  - id: kernel.tainted
    severity: info
    layer: host
    title: A module that is not part of the kernel was loaded
    pattern: '/loading out-of-tree module taints kernel|module license ''[^'']{1,60}'' taints kernel|module verification failed: signature and\/or required key missing - tainting/'
    hints: [taints kernel, '- tainting kernel']
    programs: /kernel/i
    noise: true
    says: a module from elsewhere marks the kernel as tainted
    symptom: 'None: the module was loaded.'
    meaning: Only a mark for those who read reports of bugs. ZFS, DRBD 9 and the drivers of vendors always give it.
    now:
      - Nothing
    prevent: Nothing.
    source: 'Linux 6.1: kernel/module/main.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: spl: loading out-of-tree module taints kernel.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: CPU: 16 PID: 1646 Comm: kvm Not tainted 6.1.0'

  - id: kernel.lockup
    severity: critical
    layer: host
    title: A processor of a host hung
    pattern: /soft lockup - CPU#(?<cpu>\d+) stuck for (?<seconds>\d+)s|Watchdog detected hard LOCKUP on cpu (?<hard>\d+)|rcu\w* (?:self-)?detected stalls? on(?! tasks)/
    hints: [soft lockup - CPU#, hard LOCKUP on cpu, detected stall, self-detected stall]
    programs: /kernel/i
    says: processor {cpu}{hard} hung
    symptom: What runs on it freezes for seconds. In a cluster, members may be expelled and VIPs may move.
    meaning: 'Code in the kernel kept a processor. In a virtual machine: its host gave it no time (overcommitted, swapping, or paused for a snapshot or backup). On hardware: a driver, the firmware, or far too much load.'
    now:
      - 'The call trace below the line names the driver: `journalctl -k -b | grep -iE -A30 "lockup|detected stall"`'
      - 'A virtual machine: `vmstat 5`, column st; give it processors of its own'
      - 'Hardware: newer kernel and firmware; then `ipmitool sel elist`'
    prevent: No overcommitted processors below members of a quorum.
    source: 'Linux kernel: kernel/watchdog.c, kernel/rcu/tree_stall.h'
    matches:
      - 2026-11-21T12:03:04.123456789Z soft lockup - CPU#3 stuck for 23s
      - 'Nov 21 12:03:04 cmp2 kernel: watchdog: BUG: soft lockup - CPU#3 stuck for 22s! [CPU 0/KVM:4711]'
      - 'Nov 21 12:03:04 cmp2 kernel: [ 8123.1] NMI watchdog: Watchdog detected hard LOCKUP on cpu 5'
      - 'Nov 21 12:03:04 cmp2 kernel: rcu: INFO: rcu_sched self-detected stall on CPU'
      - 'Nov 21 12:03:04 cmp2 kernel: INFO: rcu_sched detected stalls on CPUs/tasks: { 3} (detected by 0, t=60002 jiffies)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: INFO: rcu_tasks detected stalls on tasks:'
      - 'Nov 21 12:03:04 cmp2 kernel: NMI watchdog: Enabled. Permanently consumes one hw-PMU counter.'

  - id: kernel.watchdog-left-running
    severity: info
    layer: host
    title: A watchdog goes on after its device was closed
    pattern: '/watchdog\d{0,2}: watchdog did not stop!/'
    hints: [watchdog did not stop]
    programs: /kernel/i
    noise: true
    says: the watchdog goes on running
    symptom: None at a shutdown. At another time the host is reset when it runs out.
    meaning: At a reboot systemd leaves it running on purpose; if the reboot hangs, something else holds it up. At another time the program that fed it (sbd, watchdog-mux) has ended.
    now:
      - 'Not at a shutdown: read the last lines of that program'
    prevent: Nothing.
    source: 'Linux 6.1: drivers/watchdog/watchdog_dev.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: watchdog: watchdog0: watchdog did not stop!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: softdog: initialized. soft_noboot=0 soft_margin=60 sec'

  - id: kernel.no-contiguous-memory
    severity: warning
    layer: host
    title: The kernel found no memory in one piece
    pattern: '/(?<name>\S{1,40}): page allocation (?:failure|stalls).*order:(?<order>\d+)/'
    hints: [page allocation failure, page allocation stalls]
    programs: /kernel/i
    says: the kernel found no memory for {name} (order {order})
    symptom: Packets are lost, connections stall.
    meaning: Memory is nearly used up or in pieces; a network driver could not get a buffer in time.
    now:
      - '`free -m`; `cat /proc/buddyinfo`'
      - '`sysctl vm.min_free_kbytes`: raise it in steps, to 1 % of the memory at most. What it reserves is taken at once: on a full host processes are killed for it'
    prevent: Leave memory free on hosts with fast network cards; `vm.min_free_kbytes` of 1 % of the memory.
    source: 'Linux kernel: mm/page_alloc.c'
    matches:
      - 'Nov 21 12:03:04 cmp2 kernel: ksoftirqd/2: page allocation failure: order:5, mode:0x40d20(GFP_ATOMIC)'
    nearMisses:
      - 'Nov 21 12:03:04 cmp2 kernel: Built 1 zonelists, mobility grouping on.  Total pages: 2064214'

  - id: kernel.memory-limit
    severity: warning
    layer: host
    title: A unit or container reached its own limit of memory
    pattern: '/Memory cgroup out of memory: Kill|oom-kill:constraint=CONSTRAINT_MEMCG|killed as a result of limit of \//'
    hints: [Memory cgroup out of memory, CONSTRAINT_MEMCG, as a result of limit of]
    programs: /kernel/i
    says: a unit or container reached its own limit of memory
    symptom: Its process is killed, also while the host has memory to spare.
    meaning: 'The limit of its cgroup is too low for it, or it leaks: MemoryMax of the unit, the memory of the container or pod. Files in a tmpfs count too.'
    now:
      - '`oom_memcg=` or "Task in" in the lines around it names the group'
      - Raise that limit (`systemctl set-property UNIT MemoryMax=SIZE`, `docker update --memory`, `pct set ID --memory`), or make the program use less
    prevent: Set caches and heaps well below the limit.
    source: 'fkpwolf/blog: 2018-4-19-helm-monocular.md; Linux 6.1: mm/oom_kill.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: Memory cgroup out of memory: Killed process 955 (mysqld) total-vm:3289540kB'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: Out of memory: Killed process 955 (mysqld) total-vm:3289540kB'

  - id: kernel.no-processes
    severity: warning
    layer: host
    title: A service may start no more threads
    pattern: '/fork rejected by pids controller in (?<group>\S+)|fork: (?:retry: )?Resource temporarily unavailable|can''t start new thread|Can''t create (?:a new )?thread/i'
    hints:
      - fork rejected by pids
      - Resource temporarily unavail
      - can't start new thread
      - Can't create a new thread
      - Can't create thread
    says: no more threads for a service ({group})
    symptom: New connections fail while old ones work.
    meaning: 'The limit of tasks is reached: of the unit (TasksMax), the user (nproc) or the container. In a container where not even one thread starts: Docker before 20.10.10 forbids the call clone3, which newer images use.'
    now:
      - '`systemctl status UNIT`: Tasks and its limit'
      - '`systemctl edit UNIT`: `[Service]` `TasksMax=infinity`'
      - '`ulimit -u` as that user. A container: raise `--pids-limit`, or upgrade Docker and libseccomp'
    prevent: Limits that fit the number of workers.
    source: 'Linux kernel: kernel/cgroup/pids.c; systemd.resource-control(5)'
    matches:
      - 'Nov 21 12:03:04 cmp2 kernel: cgroup: fork rejected by pids controller in /system.slice/mariadb.service'
      - 2026-11-21 12:03:04 0 [ERROR] Can't create thread to handle new connection (errno= 11)
    nearMisses:
      - 'Nov 21 12:03:04 cmp2 kernel: cgroup: Disabling cpuset control group subsystem'

  - id: kernel.audit-backlog
    severity: warning
    layer: host
    title: Audit records come faster than they are written
    pattern: '/audit: backlog limit exceeded|audit: audit_backlog=\d{1,9} > audit_backlog_limit/'
    hints: [backlog limit exceeded, '> audit_backlog_limit']
    programs: /kernel/i
    says: the queue of audit records is full
    symptom: Records are lost; programs and logins may stall.
    meaning: 'The queue is small, rules or denials make very many records, or auditd cannot write: its disk is slow, or frozen for a snapshot.'
    now:
      - '`auditctl -s`; `aureport --summary -x`: who makes them'
      - '`-b 8192` in /etc/audit/rules.d, and `audit_backlog_limit=8192` on the command line of the kernel'
    prevent: Few and narrow audit rules.
    source: 'adrianlzt/cerebro: linux/centos/errores.md; Linux 6.1: kernel/audit.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: audit: backlog limit exceeded'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: audit: initializing netlink subsys (disabled)'
