# Hosts, interfaces, ports and Docker as Kolla Ansible checks them.

signatures:
  - id: kolla.host-refused
    severity: warning
    layer: host
    title: A check of Kolla Ansible refuses a host
    pattern: /(?<why>No host NTP daemon is running|timedatectl sees the system clock as unsynchronized|Service nscd is running|Host OS distribution \S{1,30} is not supported|version \S{1,12} is not supported\. Supported releases|but cinder_cluster_name is (?:not )?set|haproxy certificate file is not found)|\/etc\/localtime is not found/
    hints:
      - /etc/localtime is not found
      - No host NTP daemon
      - system clock as unsynchronized
      - Service nscd is running
      - 'Host OS distribution '
      - Supported releases are
      - but cinder_cluster_name is
      - haproxy certificate file is not
    says: 'prechecks: {why}'
    symptom: The installation stops here.
    meaning: The host or globals.yml lacks what this release takes for granted.
    now:
      - 'Time: install chrony and wait for `chronyc tracking`. nscd: disable it. Distribution: the branch of Kolla Ansible that supports it'
      - 'Several cinder-volume: `cinder_cluster_name` in globals.yml. Certificate: `kolla-ansible certificates`, or yours at the path named'
      - '/etc/localtime: install tzdata, then `timedatectl set-timezone UTC`'
    prevent: Read the support matrix of the release.
    source: 'kolla-ansible: ansible/roles/prechecks, loadbalancer and cinder'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "/etc/localtime is not found."}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl1]: FAILED! => {"msg": "No host NTP daemon is running. Please install and configure a host NTP daemon."}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: TASK [prechecks : Checking for a running host NTP daemon]'

  - id: ansible.no-interface
    severity: warning
    layer: network
    title: A host lacks the interface that the deployment names
    pattern: /has no attribute u?'ansible_(?!facts')(?<nic>[\w-]+)'|check the (?<option>\w+_interface) property|Interface '(?<absent>[\w.-]{1,30})' not present on host|Address family 'ipv[46]' undefined on interface|'dict object' has no attribute u?'ipv4'/
    hints:
      - "' not present on host"
      - undefined on interface
      - attribute 'ipv4'
      - attribute u'ipv4'
      - "'ansible_"
      - _interface property
    says: a host has no interface {nic}{option}, or it has no address
    symptom: The deployment stops here.
    meaning: Interfaces are called differently on this host, or the one that is meant has no IPv4 address.
    now:
      - '`ip -br addr` on all hosts; `network_interface`, `api_interface`, `neutron_external_interface` in globals.yml'
      - 'Other names on one host: set them for that host in the inventory. `-` in a name becomes `_` in facts'
      - 'The address has moved to a bridge, or `network_interface` is also `neutron_external_interface`, which loses its address: take two interfaces'
    prevent: 'The same names on all hosts: netplan `set-name`, systemd.link(5).'
    source: 'Kolla Ansible manual: Troubleshooting; kolla-ansible: ansible/roles/prechecks'
    matches:
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "The error was: ''dict object'' has no attribute ''ansible_eth1''"}'
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "Address family ''ipv4'' undefined on interface ''ens4'' for host: ''ctl2''"}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ok: [ctl1] => {"changed": false}'

  - id: kolla.interface-down
    severity: warning
    layer: service
    title: An interface of globals.yml is down or has no address
    pattern: /settings - interface (?<name>[^\s"',)]{1,160}) is not active|settings - interface .{0,200}? ip address problem/
    hints: ['settings - interface ']
    says: the interface {name} is not ready
    symptom: The prechecks stop.
    meaning: It exists, but is not up or has no address. `network_interface` is the one with the address of the host. If it has become a port of a bridge or bond, the address is on that one.
    now:
      - '`ip -br addr`; bring it up in the network settings of the host, or name the right one'
      - '`neutron_external_interface` must be another interface: Kolla puts it into br-ex, and its address stops working'
    prevent: Name interfaces for each host in the inventory.
    source: 'kolla-ansible: ansible/roles/prechecks/tasks/port_checks.yml'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Please check the api_interface settings - interface eth1 is not active"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Please enable valkey or etcd when using Cinder Ceph backend"'

  - id: ansible.own-name
    severity: warning
    layer: network
    title: The name of a host leads to another address than its own
    pattern: '/Hostname has to resolve (?:uniquely )?to (?:the )?IP address of (?<nic>\w+)|"cmd": \["getent", "a?hosts(?:v[46])?", "[\w.-]{1,80}"\].{0,400}"rc": 2\b/'
    hints: ['["getent", "', Hostname has to resolve]
    says: the name of a host does not lead to its address on {nic}
    symptom: The deployment stops before RabbitMQ.
    meaning: RabbitMQ finds its members by name; Debian writes the own name at 127.0.1.1 into /etc/hosts. Every controller must resolve the short names of all, each to one address.
    now:
      - '`getent ahostsv4 $(hostname)` on each: it must give one address only, that of `api_interface`'
      - Remove the line with 127.0.1.1 (and `manage_etc_hosts` of cloud-init), add one with the right address
    prevent: All hosts with their addresses in /etc/hosts of all.
    source: 'Kolla Ansible manual: Troubleshooting; kolla-ansible: ansible/roles/prechecks'
    audit: [HN01]
    matches:
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "Hostname has to resolve uniquely to the IP address of api_interface"}'
      - '2026-11-21T12:03:04.123456789Z failed: [ctl2] (item=ctl3) => {"cmd": ["getent", "ahostsv4", "ctl3"], "rc": 2}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ok: [ctl1] => {"changed": false}'

  - id: kolla.address-unfit
    severity: warning
    layer: service
    title: Kolla refuses the floating address
    pattern: '/"cmd": \["(?:ping", "-c", "3", "(?<address>[\w.:]{1,45})"|ip", "-o", "addr", "show", "dev", "(?<nic>[\w.-]{1,20})")\].{0,300}"failed_when_result": true|vip_address must not be the same when only one network has TLS/'
    hints:
      - '["ping", "-c", "3"'
      - '["ip", "-o", "addr", "show"'
      - must not be the same when only one
    says: the floating address fails its check ({address}{nic})
    symptom: The prechecks stop in the role loadbalancer or haproxy.
    meaning: '`kolla_internal_vip_address` must be an unused address in the subnet of `network_interface`. If the failed command is `ping`, something answers on it, often the host itself; if it is `ip`, it lies in another subnet. TLS on one side only needs a second address, `kolla_external_vip_address`.'
    now:
      - '`ip -br addr`; write a free address of that subnet into globals.yml'
      - 'One host with its own address instead: `enable_haproxy: "no"` and `enable_proxysql: "no"`'
    prevent: Reserve the address, also in DHCP.
    source: 'kolla-ansible: ansible/roles/loadbalancer/tasks/precheck.yml, ansible/roles/prechecks'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: failed: [ctl2] (item=10.4.0.9) => {"changed": false, "cmd": ["ping", "-c", "3", "10.4.0.9"], "failed_when_result": true, "rc": 0}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"cmd": ["ip", "-o", "addr", "show", "dev", "ens3"], "failed_when_result": true}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ok: [ctl2] => {"cmd": ["ping", "-c", "3", "10.4.0.9"], "failed_when_result": false, "rc": 1}'

  - id: ansible.port-busy
    severity: warning
    layer: service
    title: A port that a deployment needs is taken
    pattern: /Timeout when waiting for (?<peer>[\w.:-]+:\d+) to stop/
    hints: [' to stop']
    programs: /(?!)/
    says: '{peer} is taken already'
    symptom: The deployment stops before it changes anything.
    meaning: A service of the distribution, or the rest of an earlier deployment, listens there. Or `kolla_internal_vip_address` is the address of the host itself, so that HAProxy and the service want the same port.
    now:
      - '`ss -ltnp | grep :PORT` on that host; `systemctl disable --now UNIT`, or remove the old containers'
      - 'Give `kolla_internal_vip_address` a free address; on a single host `enable_haproxy: "no"` works too'
    prevent: 'Bare hosts: no web server or database of their own.'
    source: 'Kolla Ansible manual: Troubleshooting; kolla-ansible: ansible/roles/prechecks'
    matches:
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "Timeout when waiting for 10.0.0.5:80 to stop."}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ok: [ctl1] => {"changed": false}'

  - id: kolla.docker-not-running
    severity: warning
    layer: service
    title: Docker does not run on a host, or may not be used
    pattern: '/Error while fetching server API version: \(''Connection aborted\.''/'
    hints: ["Error while fetching server API version: ('Connection aborted.'"]
    says: Docker does not run on a host, or may not be used
    symptom: Every task with a container fails.
    meaning: '"No such file": Docker is not installed or is stopped, often over a fault in daemon.json. "Permission denied": the task runs without root.'
    now:
      - '`systemctl status docker`; `journalctl -u docker -n 30` names a fault in /etc/docker/daemon.json'
      - 'Not installed: `kolla-ansible bootstrap-servers -i INVENTORY --limit HOST`. It may restart Docker, and with it all containers of that host'
      - '"Permission denied": `ansible_become=true` for the host in the inventory; outside Ansible, add the user to the group docker and log in anew'
    prevent: Run bootstrap-servers first.
    source: 'docker-py: docker/api/client.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] docker.errors.DockerException: Error while fetching server API version: ('Connection aborted.', FileNotFoundError(2, 'No such file or directory'))"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Fernet keys have not been populated, rechecking in 5 seconds'

  - id: kolla.library-missing
    severity: warning
    layer: host
    title: The Python that Ansible uses on a host lacks docker or dbus
    pattern: /No module named \\{0,2}'?(?<name>docker|dbus|podman)\b|DockerFactsWorker\\{0,2}' object has no attribute/
    hints: [No module named, DockerFactsWorker]
    says: the Python of a host lacks a library ({name})
    instead: [service.module-missing]
    symptom: The installation stops here.
    meaning: bootstrap-servers did not run there, or installed into the Python of the system while Ansible uses an environment, as it does on localhost.
    now:
      - 'With the Python that the message names: `PYTHON -m pip install docker dbus-python` (needs pkg-config, libdbus-1-dev, libglib2.0-dev)'
      - Or `kolla-ansible bootstrap-servers`, and `ansible_python_interpreter=/usr/bin/python3` in the inventory
    prevent: Name the interpreter in the inventory.
    source: https://github.com/docker/docker-py/issues/844; published notes of operators
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ModuleNotFoundError: No module named 'dbus'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ModuleNotFoundError: No module named 'dockerfile'"

  - id: kolla.mount-not-shared
    severity: warning
    layer: service
    title: Docker may not share a mount with a container
    pattern: /is mounted on "?(?<path>\/[\w/.-]{0,100})"? but it is not a shared mount/
    hints: [is not a shared mount]
    says: '{path} is not a shared mount'
    symptom: Containers of Neutron, Nova or Cinder do not start.
    meaning: The containers of Kolla mount /run as shared. The unit of Docker has `MountFlags=slave`, or the host is itself a container with private mounts.
    now:
      - '`systemctl cat docker`: remove `MountFlags=slave`; `mount --make-shared PATH`; restart Docker, which stops its containers unless `live-restore` is on'
    prevent: Deploy on real or virtual machines.
    source: the message of Docker, as quoted in public notes
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error response from daemon: path /run is mounted on /run but it is not a shared mount'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /run is a shared mount'

  - id: kolla.host-libvirt
    severity: warning
    layer: service
    title: libvirt of the host is in the way of Kolla
    pattern: '/"failed_when_result": true.{0,900}"path": "\/(?:var\/)?run\/libvirt\/libvirt-sock"/'
    hints: [/libvirt/libvirt-sock"]
    says: the host has a socket of libvirt
    symptom: The check "host libvirt is not running" fails.
    meaning: Kolla runs libvirt in a container. The check only looks for the socket, which stays behind when the libvirt of the host is stopped.
    now:
      - 'With no guests of its own on the host: `systemctl disable --now libvirtd.service libvirtd.socket libvirtd-ro.socket libvirtd-admin.socket`; `rm /var/run/libvirt/libvirt-sock`'
    prevent: Install no libvirt on hosts for Kolla.
    source: 'kolla-ansible: ansible/roles/nova-cell/tasks/precheck.yml'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"changed": false, "failed_when_result": true, "stat": {"exists": true, "path": "/var/run/libvirt/libvirt-sock"}}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ok: [ctl2] => {"failed_when_result": false, "stat": {"path": "/var/run/libvirt/libvirt-sock"}}'

  - id: kolla.guests-still-run
    severity: info
    layer: service
    title: Kolla removes nothing while instances run
    pattern: /will not be able to stop the nova_libvirt container/
    hints: [able to stop the nova_libvirt]
    says: QEMU processes keep Kolla from removing its containers
    symptom: '`kolla-ansible destroy` stops.'
    meaning: Instances, or other virtual machines of this host, still run.
    now:
      - destructive: <<risk.deletion>>
        do: '`pgrep -a qemu`; stop or delete the instances, then repeat'
    prevent: Empty the hosts first.
    source: 'kolla-ansible: tools/cleanup-containers'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Docker will not be able to stop the nova_libvirt container with those running.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Stopping nova_libvirt container'
