# Services that DevStack cannot start or set up.

signatures:
  - id: devstack.service-silent
    vague: true
    severity: warning
    layer: service
    title: A service of DevStack does not answer in time
    pattern: /[\w/.-]:\d{1,5} (?<service>keystone|[gc]-api|nova-api|placement-api|[Nn]eutron|swift proxy) did not start|Didn't find service registered by hostname/
    hints: [' did not start', service registered by hostname]
    says: DevStack waits in vain for a service {service}
    symptom: The installation stops here.
    meaning: A process of an earlier run still lives; HOST_IP is wrong, or http_proxy catches requests to it; Apache may not enter /opt/stack; or the service ended on a Python module.
    now:
      - '`journalctl -u "devstack@*" -p warning -n 50`, and the log of Apache: the first error'
      - Right `HOST_IP` in local.conf, and it in `no_proxy`; `chmod +x /opt/stack`
      - destructive: <<risk.cluster>>
        do: '`./unstack.sh; ./clean.sh`, reboot, `./stack.sh`. This deletes all instances, volumes and databases of this DevStack'
    prevent: '`./unstack.sh` before each new run.'
    source: 'devstack: lib/keystone, lib/glance, lib/nova; published notes of operators'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [ERROR] /opt/stack/devstack/lib/placement:201 placement-api did not start'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: the job did not start'

  - id: devstack.rabbit-password
    severity: warning
    layer: service
    title: DevStack cannot set up RabbitMQ
    pattern: /:\d{1,5} Failed to set rabbitmq password/
    hints: [Failed to set rabbitmq password]
    says: DevStack cannot set up RabbitMQ
    symptom: stack.sh stops.
    meaning: 'RabbitMQ does not run: the name of the host does not resolve, or has changed since it was installed. Or /etc/hosts still has an old address for it, or the machine is out of memory.'
    now:
      - Put the output of `hostname -s` into /etc/hosts; `sudo systemctl restart rabbitmq-server`; `sudo rabbitmqctl status`
    prevent: Set the name of the host first.
    source: 'devstack: lib/rpc_backend'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] /opt/stack/devstack/lib/rpc_backend:93 Failed to set rabbitmq password
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] functions-common:600 stable/queens is neither branch nor tag

  - id: devstack.no-token
    severity: warning
    layer: service
    title: DevStack gets no token from its Keystone
    pattern: /:\d{1,5} Keystone fail to get token/
    hints: [Keystone fail to get token]
    says: DevStack gets no token from its Keystone
    symptom: stack.sh stops.
    meaning: '`OS_*` variables of an openrc are set in this shell, `http_proxy` catches the request, or the password has characters that the shell changes.'
    now:
      - In a new shell, with `HOST_IP` in `no_proxy` and passwords of letters and digits, run it again
    prevent: Do not read an openrc in the shell of stack.sh.
    source: 'devstack of 2015: stack.sh'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] stack.sh:1100 Keystone fail to get token
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] bash: ./rejoin-stack.sh: No such file or directory'

  - id: devstack.network-not-made
    vague: true
    severity: warning
    layer: service
    title: DevStack cannot create its first networks
    pattern: /:\d{1,5} Failure (?:creating|retrieving) (?<what>(?:EXT_)?NET_ID|(?:IPV6_)?(?:SUBNET_ID|ROUTER_GW_IP)|router|(?:private|public) IPv[46] subnet)/
    hints: ['Failure creating ', 'Failure retrieving ']
    says: DevStack fails at {what}
    symptom: stack.sh ends near its end.
    meaning: 'The answer of Neutron stands a few lines above. Usual: the ranges in local.conf overlap or `PUBLIC_NETWORK_GATEWAY` lies outside `FLOATING_RANGE`; the physical network or the tenant network type is not set up; `http_proxy` catches the request; or Neutron has ended.'
    now:
      - destructive: <<risk.cluster>>
        do: '`journalctl -u "devstack@q-*" -u "devstack@neutron*" -p warning`; correct local.conf; `./unstack.sh; ./stack.sh`, which deletes the data of this DevStack'
    prevent: Begin with the smallest local.conf.
    source: 'devstack: lib/neutron_plugins/services/l3'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [ERROR] /opt/stack/devstack/functions-common:540 Failure creating NET_ID for private'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: die_if_not_set 540 NET_ID 'Failure creating NET_ID for private'"

  - id: devstack.ovn
    severity: warning
    layer: service
    title: DevStack cannot set up OVN
    pattern: /service must be disabled with OVN\.(?!')|needs to be enabled in .?Q_ML2_PLUGIN_|:\d{1,5} Socket \S{1,80}\.sock not found/
    hints: [must be disabled with OVN, Q_ML2_PLUGIN_, .sock not found]
    says: DevStack stops at OVN
    symptom: The installation stops here.
    meaning: 'OVN is the default now, and local.conf enables agents of Open vSwitch from an older guide. A missing socket: an earlier run left files or links behind.'
    now:
      - 'Take q-agt and q-l3 out of local.conf; or stay with Open vSwitch: `Q_AGENT=openvswitch`, and disable the services of OVN'
      - destructive: <<risk.cluster>>
        do: 'Socket: `./unstack.sh; ./clean.sh`, remove /var/run/ovn, `./stack.sh`. This deletes all data of this DevStack'
    prevent: A local.conf from the guide of this branch.
    source: 'devstack: lib/neutron_plugins/ovn_agent; published notes of operators'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [ERROR] /opt/stack/devstack/lib/neutron_plugins/ovn_agent:360 The q-l3/neutron-l3 service must be disabled with OVN.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Q_ML2_PLUGIN_TYPE_DRIVERS=geneve'

  - id: devstack.still-running
    severity: warning
    layer: service
    title: An earlier DevStack still runs
    pattern: /You are already running a stack\.sh session/
    hints: [You are already running a stack.sh session]
    says: an earlier DevStack still runs
    symptom: stack.sh stops at once.
    meaning: The screen session of the run before is still there.
    now:
      - destructive: <<risk.cluster>>
        do: '`screen -x stack` shows it. To begin anew: `./unstack.sh; ./stack.sh`, which deletes all data of this DevStack'
    prevent: Run unstack.sh before each new run.
    source: 'devstack 3a6ef48a: stack.sh'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You are already running a stack.sh session.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] /opt/stack/devstack/lib/rpc_backend:93 Failed to set rabbitmq password

  - id: devstack.after-reboot
    severity: info
    layer: service
    title: DevStack has no script to come back after a boot
    pattern: '/rejoin-stack\.sh: No such file|rejoin-stack\.sh: command not found/'
    hints: ['rejoin-stack.sh: No such file', 'rejoin-stack.sh: command not found']
    says: DevStack has no script to come back after a boot
    symptom: The services, or their network and volumes, are away after a boot.
    meaning: That script was removed. The services are units now, but the address of br-ex and the loop device of the volumes may be lost.
    now:
      - '`sudo systemctl restart "devstack@*"`'
      - 'Floating addresses: `sudo ip link set br-ex up; sudo ip addr add 172.24.4.1/24 dev br-ex` (with the default range)'
      - 'Volumes: `sudo losetup -f FILE` for the backing file in /opt/stack/data, if `losetup -a` lacks it; restart devstack@c-vol'
      - destructive: <<risk.cluster>>
        do: 'Last resort: `./unstack.sh; ./stack.sh` builds it anew, and deletes all its data'
    prevent: Suspend the machine instead, or use a deployer for clouds that last.
    source: 'devstack: doc/source/systemd.rst'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] bash: ./rejoin-stack.sh: No such file or directory'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] functions-common:400 Unable to determine DISTRO, can not continue.

  - id: devstack.real-error-above
    severity: info
    layer: service
    title: DevStack fails while it reports a failure
    pattern: '/generate-subunit: command not found|\/logs\/error\.log: No such file or directory/'
    hints: ['generate-subunit: command not found', '/logs/error.log: No such file or directory']
    says: DevStack fails while it reports a failure
    symptom: stack.sh has stopped.
    meaning: These tools and files do not exist yet when it fails early. The cause stands above.
    now:
      - Look for the first `[ERROR]` or `Call Trace` above it; mostly the distribution, git, pip or apt
    prevent: Set `LOGFILE` in local.conf.
    source: 'devstack: stack.sh'
    vague: true
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] /opt/stack/devstack/tools/worlddump.py: generate-subunit: command not found'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] etcd-v3.3.12-linux-amd64.tar.gz: FAILED sha256sum: WARNING: 1 computed checksum did NOT match'
