# Names and node records of Nova's compute hosts.

signatures:
  - id: nova.host-unknown
    severity: warning
    layer: service
    title: Nova does not know a compute host by this name
    pattern: /^(?!.*(?:Cannot update service status|If this is the first time)).*?(?:Compute host (?<peer>\S+) could not be found|ComputeHostNotFound)|No service record for host/
    hints: [No service record for host, 'Compute host ', ComputeHostNotFound]
    says: Nova does not know compute host {peer}
    symptom: None at the first start of a host; later its instances cannot be managed.
    meaning: 'A new host says so once before it registers itself. Again and again: its name changed, or it writes to another cell. In the answer to a command: the name is not written as Nova has it, short or full.'
    now:
      - '`openstack compute service list; openstack hypervisor list`: under which name'
      - '`nova-manage cell_v2 discover_hosts --verbose`'
    prevent: '`[DEFAULT] host` in nova.conf, the same for ever.'
    source: 'nova: nova/exception.py, https://opendev.org/openstack/nova'
    atLeast: 2
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No service record for host cmp4
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] ComputeHostNotFound: Compute host cmp1 could not be found.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] No compute node record found for host cmp2. If this is the first time this service is starting on this host, then you can ignore this warning.: ComputeHostNotFound_Remote'

  - id: nova.hypervisor-name
    severity: warning
    layer: service
    title: No hypervisor has this name
    pattern: /No hypervisor matching '|Hypervisor with ID '/
    hints: [No hypervisor matching ', Hypervisor with ID ']
    says: the hypervisor is not found
    symptom: The command is refused with 404.
    meaning: The name of the hypervisor is often the full name, and that of the service the short one. Or the host is not mapped to a cell yet.
    now:
      - '`openstack hypervisor list`; missing there: `nova-manage cell_v2 discover_hosts --verbose`'
      - '"with ID": from microversion 2.53 the id is a UUID, before it a number. List and show with the same `--os-compute-api-version`'
    prevent: Keep short and full names the same everywhere.
    source: 'nova: nova/api/openstack/compute/hypervisors.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z No hypervisor matching 'cmp1' could be found.
      - 2026-11-21T12:03:04.123456789Z Hypervisor with ID 'cmp1' could not be found.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Hypervisor/Node resource view: name=cmp1'

  - id: nova.no-node-record
    severity: warning
    layer: service
    title: A compute host is not in the list of hypervisors
    pattern: /No compute node record for (?:host (?<peer>[\w.-]{1,120})(?![\w.-]{0,120}\. If))|Deleting orphan compute node \d|Unable to find record for source node/
    hints: [No compute node record for host, Deleting orphan compute node, record for source node]
    says: the record of the hypervisor is missing or was dropped ({peer})
    symptom: The host gets no instances, and those on it cannot be moved.
    meaning: 'Once, at the first start, that is ordinary. "Orphan": the host name changed, often between short and full, and Nova drops the record of the old one. Again and again: nova-compute cannot report, mostly for an error of Placement or libvirt.'
    now:
      - '`openstack hypervisor list` against `hostname -f` and `virsh hostname`: give the host its old name back, and set `host = OLD` in nova.conf'
      - Else the first error after the start in nova-compute.log
    prevent: A fixed `host` in nova.conf, and a host name that DHCP does not change.
    source: 'nova: compute/manager.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Unable to find record for source node cmp2 on cmp2
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No compute node record for host cmp2
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Deleting orphan compute node 7
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No compute node record found for host cmp2. If this is the first time this service is starting on this host, then you can ignore this warning.

  - id: nova.records-twice
    severity: warning
    layer: service
    title: A host has several records as a compute node
    pattern: /Multiple nodes found in the database for host|Unexpected number of compute node records/
    hints: [Multiple nodes found in the database for host, Unexpected number of compute node records]
    says: the host has more than one compute node
    symptom: nova-compute or nova-manage stops at this host.
    meaning: The name of the hypervisor changed once, often between short and full, and the old record stayed.
    now:
      - '`openstack hypervisor list`; `openstack resource provider list`. Give the host the name that its instances have; else move them away, delete its service, and start it anew'
    prevent: Keep the names of compute hosts fixed.
    source: 'nova: nova/compute/manager.py; nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Multiple nodes found in the database for host cmp1; unable to persist local node identity automatically
      - 2026-11-21T12:03:04.123456789Z Unexpected number of compute node records (2) found for host cmp1.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Compute node record created for cmp1:cmp1

  - id: nova.renamed
    severity: critical
    layer: service
    title: A compute host has another name than Nova has on record
    pattern: /Possible rename detected, refusing to start|My compute node \S+ has hypervisor_hostname (?<peer>\S+)/
    hints: [Possible rename detected, 'My compute node ']
    says: a compute host has another name than Nova has on record ({peer})
    symptom: No new instances here; those that run cannot be managed.
    meaning: The host name changed, often from short to fully qualified, by DHCP, cloud-init or /etc/hosts; instances belong to the old one.
    now:
      - '`virsh hostname` and `hostname -f` against `openstack hypervisor list`'
      - '`hostnamectl set-hostname OLD-NAME`, mend /etc/hosts and `host` in nova.conf; then restart libvirtd and nova-compute'
      - 'The host was cloned: it has the /var/lib/nova/compute_id of another one. Move that file away on the clone only'
    prevent: Set `[DEFAULT] host` in nova.conf; never rename a host with instances.
    source: 'nova: nova/compute/manager.py; nova manual: Compute node identification'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.service [None req-0f0f1e1e admin] nova.exception.InvalidConfiguration: My compute node 3fa8 has hypervisor_hostname cmp2 but virt driver reports it should be cmp2.example.org. Possible rename detected, refusing to start!'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.resource_tracker [None req-0f0f1e1e admin] Compute node record created for cmp2:cmp2

  - id: nova.host-name-changed
    severity: warning
    layer: service
    title: The name of a compute host changed while nova-compute runs
    pattern: /Hostname has changed from (?<old>\S{1,120}) to (?<name>\S{1,120})\. A restart is required/
    hints: [Hostname has changed from]
    says: the host {old} now calls itself {name}
    symptom: None yet. After its next start nova-compute refuses to run, or no longer knows its instances.
    meaning: The host name changed, often from short to fully qualified, by DHCP, cloud-init, DNS or /etc/hosts. Instances belong to the old one, which nova-compute keeps until it is restarted.
    now:
      - 'Do not restart it yet: `virsh hostname` and `hostname -f` against `openstack hypervisor list`'
      - '`hostnamectl set-hostname OLD-NAME`, and mend /etc/hosts'
    prevent: Set `host` in nova.conf, and the name in /etc/hosts.
    source: 'nova: nova/virt/libvirt/host.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Hostname has changed from cmp1 to cmp1.example.org. A restart is required to take effect.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Hostname has changed from a to b

  - id: nova.identity-lost
    severity: critical
    layer: service
    title: nova-compute cannot use the file that says who its host is
    pattern: '/No local node identity found, but this is not our first startup|Invalid node identity configuration: (?<why>[^\n:]{1,120})|Duplicate compute node record found for host/'
    hints: [No local node identity found, Invalid node identity config, Duplicate compute node record]
    says: compute_id is missing, cannot be written or does not fit ({why})
    symptom: nova-compute does not start, often after the host or its container was set up anew.
    meaning: 'Since 2023.1 the id of the node is kept in /var/lib/nova/compute_id. The file is gone, cannot be written, holds another id than the database, or differs from /etc/nova/compute_id. A path among the Python packages: `state_path` is not set.'
    now:
      - '`openstack --os-compute-api-version 2.53 hypervisor list`: the id of this host'
      - '`echo ID > /var/lib/nova/compute_id; chown nova: /var/lib/nova/compute_id`; start nova-compute'
    prevent: Keep the file over a reinstallation; never share it or put it into an image.
    source: 'nova: nova/compute/manager.py, nova/virt/node.py, nova/compute/resource_tracker.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.InvalidConfiguration: No local node identity found, but this is not our first startup on this host. Refusing to start after potentially having lost that state!'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.InvalidConfiguration: Duplicate compute node record found for host cmp1 node cmp1'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Determined node identity 3fa85f64-5717-4562-b3fc-2c963f66afa6 from /var/lib/nova/compute_id

  - id: nova.new-with-guests
    severity: critical
    layer: service
    title: A host that is new to the database has guests already
    pattern: /My hypervisor has existing instances, but I appear to be a new service/
    hints: [My hypervisor has existing instances]
    says: 'nova-compute refuses to start: it is new here, but libvirt has guests'
    symptom: nova-compute does not start.
    meaning: 'libvirt holds guests of an earlier installation, or made by hand. If they are instances of this cloud: the host name changed, or `transport_url` leads to another cell.'
    now:
      - '`virsh list --all`; `openstack compute service list`'
      - 'They are of this cloud: put back the old `[DEFAULT] host` or `transport_url`'
      - destructive: <<risk.memory>>
        do: 'They are surely left over: `virsh destroy NAME; virsh undefine --nvram NAME`'
    prevent: Clean a host before it joins; run nothing else in its libvirt.
    source: 'nova: nova/compute/manager.py, _sanity_check_new_host()'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.InvalidConfiguration: My hypervisor has existing instances, but I appear to be a new service in this database. Possible database configuration error, refusing to start!'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 WARNING nova.compute.manager [req-0f0f1e1e admin] Virt driver is not ready. If this is the first time this service is starting on this host, then you can ignore this warning.

  - id: nova.no-machine-id
    severity: warning
    layer: host
    title: A compute host has no machine id
    pattern: '/Unable to get host UUID: \/etc\/machine-id/'
    hints: [Unable to get host UUID]
    says: /etc/machine-id is missing or empty
    symptom: No instance starts on this host.
    meaning: The host or container comes from an image whose id was emptied.
    now:
      - '`systemd-machine-id-setup`; in a container mount the file of the host'
    prevent: Or `[libvirt] sysinfo_serial = unique`.
    source: 'nova: virt/libvirt/driver.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] InternalError: Unable to get host UUID: /etc/machine-id is empty'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Host UUID is 3f

  - id: nova.same-machine
    severity: warning
    layer: service
    title: Two compute hosts say that they are the same machine
    pattern: /Attempt to migrate guest to the same host (?<uuid>\S*)/
    hints: [Attempt to migrate guest to the same host]
    says: two compute hosts have one identity ({uuid})
    symptom: Live migration between them never works.
    meaning: libvirt tells hosts apart by name and by the UUID of the board. Cheap boards and cloned machines share the UUID. Or both have one name, or the name of the target resolves to this host.
    now:
      - '`virsh hostname; virsh capabilities | grep uuid` on both; `getent hosts TARGET`'
      - '`host_uuid = "$(uuidgen)"`, written out, in /etc/libvirt/libvirtd.conf (or virtqemud.conf) of one; restart it'
    prevent: Delete /etc/machine-id in images from which hosts are cloned.
    source: 'libvirt: src/qemu/qemu_migration.c; libvirtd.conf: host_uuid'
    audit: [HN07]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Live Migration failure: internal error: Attempt to migrate guest to the same host 4c4c4544'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Migrating instance to cmp2 finished successfully.
