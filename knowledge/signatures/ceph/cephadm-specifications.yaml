# Service specifications and placements of cephadm.

signatures:
  - id: ceph.specification-refused
    severity: warning
    layer: storage
    title: cephadm does not take a specification
    pattern: '/Spec: (?:\w{1,40}Spec\.)?__init__\(\) got an unexpected keyword argument ''(?<key>\w{1,60})''/'
    hints: ['Spec: __init__() got an unexpected', Spec.__init__() got an unexpected]
    says: a specification has no key `{key}`
    symptom: '`ceph orch apply` changes nothing.'
    meaning: 'The key is misspelt, is of a newer release, or is indented wrongly: options of a service stand below `spec:`, hosts below `placement:`.'
    now:
      - '`ceph orch ls --export` shows the right form; `ceph orch apply -i FILE --dry-run`'
    prevent: Take examples from the manual of your release.
    source: 'Ceph: src/python-common/ceph/deployment/service_spec.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: ServiceSpec: __init__() got an unexpected keyword argument 'data_device'"
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: ServiceSpec: RGWSpec.__init__() got an unexpected keyword argument 'port'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z TypeError: __init__() got an unexpected keyword argument 'region'"

  - id: ceph.specification-value-wrong
    severity: warning
    layer: storage
    title: A specification for cephadm has a wrong option or network
    pattern: /Invalid config option (?<option>\S{1,80}) in spec|Ignoring invalid \S{1,100} config option (?<ignored>\S{1,80})|Cannot set config option (?<managed>\S{1,80}) in spec|Cannot parse network (?<network>\S{1,60}):|Invalid YAML received/
    hints:
      - 'Invalid config option '
      - 'Ignoring invalid '
      - 'in spec: it is managed'
      - 'Cannot parse network '
      - Invalid YAML received
    says: 'cephadm does not take a part of a specification: {option}{ignored}{managed}{network}'
    symptom: The specification is refused, or the option is left out.
    meaning: '`config:` takes options that `ceph config ls` has, except those that cephadm sets itself. `networks:` takes subnets without host bits, as 10.0.0.0/24. YAML takes no tabs.'
    now:
      - Mend it; `ceph orch apply -i FILE --dry-run`
    prevent: Start from `ceph orch ls --export`.
    source: 'Ceph: src/python-common/ceph/deployment/service_spec.py, src/pybind/mgr/cephadm/serve.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Invalid config option rgw_port in spec'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Cannot parse network 10.0.0.1/24: 10.0.0.1/24 has host bits set'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Ignoring invalid line 4

  - id: ceph.specification-incomplete
    severity: warning
    layer: storage
    title: A specification of a service lacks a key, or has a wrong name
    pattern: '/Spec needs a "service_type" key|Cannot add Service: (?:id|type) required|Cannot add ingress: No \w+ (?:specified|provided)|Cannot add (?:ISCSI|NVMEOF): No Pool specified|MDS service id cannot start with a numeric|Service id contains invalid characters|should not contain a service id|Cannot add RGW: (?:Realm|Zone) specified but|Service Spec is not an \(JSON or YAML\) object/'
    hints:
      - Spec needs a "service_type" key
      - 'Cannot add Service: '
      - 'Cannot add ingress: No '
      - ': No Pool specified'
      - MDS service id cannot start
      - Service id contains invalid
      - should not contain a service id
      - 'Cannot add RGW: '
      - Service Spec is not an
    says: a specification of a service lacks a key, or has a wrong name
    symptom: The specification is not applied.
    meaning: Each document needs `service_type`; osd, mds, rgw, nfs and ingress need a `service_id` too, mon and mgr have none. Settings of the service stand indented under `spec:`, and `---` parts the documents.
    now:
      - Add or correct what the message names; `ceph orch apply -i FILE --dry-run`
      - Ingress needs `backend_service`, `virtual_ip`, `frontend_port` and `monitor_port`
    prevent: Start from `ceph orch ls --export`.
    source: 'Ceph 18.2: ceph/deployment/service_spec.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Spec needs a "service_type" key.'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Cannot add Service: id required'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Cannot add ingress: No monitor_port specified'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: MDS service id cannot start with a numeric digit'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Scheduled ingress.rgw.site update...

  - id: ceph.drive-group-refused
    severity: warning
    layer: storage
    title: A specification of OSDs chooses its disks wrongly
    pattern: /`data_devices` element is required|`all` is only allowed for data_devices|and other parameters are mutually exclusive|device selection cannot be empty|Device lists are not disjoint/
    hints:
      - '`data_devices` element is required'
      - '`all` is only allowed for data_devices'
      - and other parameters are mutually exclusive
      - device selection cannot be empty
      - Device lists are not disjoint
    says: a specification of OSDs chooses its disks wrongly
    symptom: No OSD is made.
    meaning: '`data_devices` must be there, under `spec:`. `all` and `paths` each stand alone, without filters, and no disk may fit both the data and the database.'
    now:
      - Choose by `rotational`, `size` or `model`; see with `ceph orch apply -i FILE --dry-run` which disks would be overwritten
    prevent: Always the dry run first.
    source: 'Ceph 18.2: ceph/deployment/drive_group.py; Ceph 18.2: ceph_volume/devices/lvm/batch.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Failed to validate OSD spec "hdd": `data_devices` element is required.'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Failed to validate OSD spec "hdd.db_devices": `all` is only allowed for data_devices'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Scheduled osd.hdd update...

  - id: ceph.device-not-listed
    severity: warning
    layer: storage
    title: The orchestrator does not know this disk
    pattern: /Device path '\S{1,200}' not found on host|Invalid 'host:device' spec|hasn't been scanned yet to determine/
    hints: ["' not found on host", Invalid 'host:device' spec, hasn't been scanned yet to determine]
    says: the orchestrator does not know this disk
    symptom: No OSD is made, or nothing is erased.
    meaning: It takes HOST:DEVICE, and knows whole disks and logical volumes from its last scan.
    now:
      - '`ceph orch device ls HOST --refresh`; `ceph orch daemon add osd HOST:/dev/DISK` writes over that disk'
      - destructive: <<risk.disk>>
        do: 'Not in the list: partitions and loop devices are often left out. Make a logical volume on it, which overwrites it, and give `HOST:GROUP/VOLUME`'
    prevent: Take the names from that list.
    source: 'Ceph 16.2: mgr/cephadm/module.py; Ceph 18.2: mgr/orchestrator/module.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: Device path '/dev/sdb1' not found on host 'ceph2'"
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: Invalid 'host:device' spec: '/dev/sdb': not enough values to unpack"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Created osd(s) 3 on host 'ceph2'

  - id: ceph.service-not-placed
    severity: warning
    layer: storage
    title: cephadm cannot carry out the specification of a service
    pattern: '/Failed to apply \d+ service\(s\): (?<service>[\w.,-]+)|Failed to place \d+ daemon\(s\)|Cannot place .{1,300}?: (?<why>Unknown hosts|No matching hosts)|Failed while placing \S{1,100} ?on \S|The maximum number of \S{1,40} daemons allowed with \d/'
    hints:
      - 'Failed while placing '
      - ' daemons allowed with '
      - ' service(s): '
      - 'Failed to place '
      - 'Cannot place '
    says: cephadm cannot place a service ({service}{why})
    symptom: Daemons that were asked for do not appear.
    meaning: The placement names a host or label that cephadm does not have (removed, or short name against full name); or the port of the daemon is taken there. Or `count` asks for more daemons than these hosts may have.
    now:
      - '`ceph health detail`; `ceph orch host ls`'
      - '`ceph orch ls --export > spec.yml`, mend the placement, `ceph orch apply -i spec.yml --dry-run`, then without it'
    prevent: Place by labels, not by names.
    source: 'Ceph 16.2.15: mgr/cephadm/serve.py, schedule.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Failed while placing rgw.a.ceph1.abcdef on ceph1: cephadm exited with an error code: 1'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: Failed to apply 1 service(s): osd.all (CEPHADM_APPLY_SPEC_FAIL)'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Cannot place <ServiceSpec for service_name=mon> on ceph4: Unknown hosts'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Scheduled mon update...

  - id: ceph.placement-finds-no-host
    severity: warning
    layer: storage
    title: The placement of a service names no host of the cluster
    pattern: /Found invalid host\(s\) in placement section|No host\(s\) matched placement spec/
    hints: [invalid host(s) in placement, No host(s) matched placement]
    says: a placement names an unknown host, or fits none
    symptom: The command is refused; nothing has changed.
    meaning: The host is not added yet, has its short name in one place and its full name in the other, lacks the label, or is being drained.
    now:
      - '`ceph orch host ls`; `ceph orch host add NAME ADDRESS`; `ceph orch host label add NAME LABEL`'
    prevent: Add hosts and labels before the services.
    source: 'Ceph: src/pybind/mgr/cephadm/module.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: Found invalid host(s) in placement section: ['ceph4']. Please check 'ceph orch host ls' for available hosts."
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Invalid placement specification. No host(s) matched placement spec.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Scheduled mon update...

  - id: ceph.placement-contradicts
    severity: warning
    layer: storage
    title: The placement of a service contradicts itself or is empty
    pattern: /Host and label are mutually exclusive|cannot combine count and count-per-host|count-per-host must be combined with|placement spec is empty|cannot combine host patterns and hosts|more than one label provided|Cannot place more than one \S{1,200} per host|more than one host pattern provided/
    hints:
      - more than one host pattern
      - Host and label are mutually exclusive
      - cannot combine count and count-per-host
      - count-per-host must be combined with
      - placement spec is empty
      - cannot combine host patterns and hosts
      - more than one label provided
      - 'Cannot place more than one '
    says: the placement of a service contradicts itself or is empty
    symptom: The specification is not applied.
    meaning: 'A placement chooses hosts in one way: `hosts`, one `label` or `host_pattern`. It may add `count` or `count_per_host`, not both.'
    now:
      - Keep one of them; try with `ceph orch apply -i FILE --dry-run`. A new placement replaces the old one, and daemons outside it are removed
    prevent: Start from `ceph orch ls --export`.
    source: 'Ceph 18.2: ceph/deployment/service_spec.py; Ceph 16.2: mgr/cephadm/schedule.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: more than one host pattern provided: ['a*', 'b*']"
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Host and label are mutually exclusive'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: cannot combine count and count-per-host'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: placement spec is empty: no hosts, no label, no pattern, no count'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Scheduled rgw.site update...

  - id: ceph.ingress-without-interface
    severity: warning
    layer: storage
    title: No interface of the host is in the network of the virtual address
    pattern: /Unable to identify interface for (?<address>[\w./@:+-]{1,120}) on/
    hints: ['Unable to identify interface for ']
    says: 'no interface of the host is in the network of the virtual address: {address}'
    symptom: keepalived of the ingress service is not deployed.
    meaning: cephadm puts the virtual address on the interface that already has an address in its subnet.
    now:
      - Choose a `virtual_ip` in a subnet of the hosts, or name the subnet of the right interface in `virtual_interface_networks`
    prevent: The virtual address from the network of the gateways.
    source: 'Ceph 16.2: mgr/cephadm/services/ingress.py'
    instead: [ceph.service-not-placed]
    matches:
      - '2026-11-21T12:03:04.123456789Z Failed to apply ingress.rgw spec: Unable to identify interface for 10.0.9.10/24 on ceph1'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Deploying daemon keepalived.rgw.ceph1 on ceph1
