# Guests on a host that do not match the database of Nova.

signatures:
  - id: nova.count-differs
    severity: info
    layer: service
    title: A host has other guests than the database says
    pattern: /[Ff]ound (?<known>\d+) (?:instances )?in the database and (?<real>\d+) (?:instances )?on the hypervisor/
    hints: [' in the database and ', While synchronizing instance power]
    says: '{known} instances in the database, {real} in libvirt'
    symptom: None at first; an instance may be missing, or run twice.
    meaning: 'Ordinary while instances are made or moved. If it stays: a guest was left by a failed migration or an evacuation, was made by hand, or an instance in error never got one.'
    now:
      - '`virsh list --all --uuid` against `openstack server list --all-projects --host HOST`'
      - 'A guest too many: `openstack server show UUID` says where it belongs, before you remove anything'
    prevent: Compare the two after failed migrations.
    source: 'nova: nova/compute/manager.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING nova.compute.manager [-] Found 3 in the database and 4 on the hypervisor.
      - 2026-11-21 12:03:04.123 4711 WARNING nova.compute.manager [req-0f0f1e1e admin] While synchronizing instance power states, found 7 instances in the database and 8 instances on the hypervisor.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] During sync_power_state the instance has a pending task (spawning). Skip.

  - id: nova.guest-not-on-host
    severity: info
    layer: service
    title: libvirt does not have an instance that Nova puts on this host
    pattern: '/Instance is unexpectedly not found\. Ignore|libvirtError: Domain not found: no domain with matching/'
    hints: [is unexpectedly not found, 'libvirtError: Domain not found']
    says: the guest of an instance is not defined here
    symptom: The instance has no power state, and cannot be started.
    meaning: It was undefined by hand, the host or the container of libvirt was installed anew, or a migration left it on another host. While an instance is deleted the line is ordinary.
    now:
      - '`virsh list --all` on all hosts: does it run elsewhere?'
      - 'It runs nowhere: `openstack server reboot --hard ID` defines it again. Check first that its disk is still there; a missing local one is made anew from the image'
    prevent: Change instances through Nova only.
    source: 'nova: compute/manager.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Instance is unexpectedly not found. Ignore.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Instance destroyed successfully.

  - id: nova.owned-elsewhere
    severity: warning
    layer: service
    title: A host has a guest that Nova has on another host
    pattern: /appears to not be owned by this host, but by (?<host>\S{1,200})\. Startup/
    hints: ['appears to not be owned by this host, but by']
    says: a guest here belongs to {host}
    symptom: It is not managed here, and may run twice.
    meaning: It is left from an evacuation or a broken migration, or the name of this host changed.
    now:
      - Compare `hostname` and `host` in nova.conf with `openstack server show ID`; a changed name must be changed back
      - '`virsh list` on both hosts: it must not run on two. Remove no files that lie on shared storage'
    prevent: Set `host` in nova.conf, so that DNS cannot change it.
    source: 'nova: nova/compute/manager.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Instance 5c1d appears to not be owned by this host, but by cmp2. Startup processing is being skipped.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Took 3.1 seconds to spawn the instance on the hypervisor.

  - id: nova.deleted-as-foreign
    severity: warning
    layer: service
    title: nova-compute deletes guests that it takes for those of another host
    pattern: /Deleting instance as its host \((?<host>\S{1,200})\) is not equal to our host/
    hints: [Deleting instance as its host (]
    says: a guest is deleted because its host is {host}
    symptom: After an evacuation none; after a change of name the instances are gone.
    meaning: Old releases remove at their start every guest whose record names another host, with its local disks.
    now:
      - 'If no evacuation took place: stop nova-compute at once, and set `host` in nova.conf to the old name. Restore lost disks from a backup'
    prevent: Set `host` in nova.conf, and never rename a host with instances.
    source: 'nova (Icehouse): nova/compute/manager.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Deleting instance as its host (cmp1) is not equal to our host (cmp1.example.org).
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Terminating instance

  - id: nova.deleted-in-database
    severity: info
    layer: service
    title: An instance was deleted while its host was down
    pattern: /instance's host (?<peer>[\w.-]{1,120}) is down, deleting from database/
    hints: ['is down, deleting from database']
    says: '{peer} is down, and only the record is deleted'
    symptom: The guest may run on, and keep its disks.
    meaning: Nova took nova-compute there for down. It removes the guest when it is back, by default within half an hour.
    now:
      - '`openstack compute service list`; start nova-compute on that host'
    prevent: An alert on `openstack compute service list`.
    source: 'nova: compute/api.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] instance's host cmp2 is down, deleting from database
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] deleting from database

  - id: nova.deleted-still-here
    severity: warning
    layer: service
    title: A deleted instance is still on its host
    pattern: /Detected instance with name label '(?<name>[^']{1,200})' which is marked as DELETED/
    hints: [Detected instance with name label ']
    says: '{name} is deleted in Nova and still defined'
    symptom: It uses memory and perhaps an address, and is in no list.
    meaning: It was deleted while nova-compute was down, and `running_deleted_instance_action` is log or shutdown.
    now:
      - Be sure that nobody needs its disks. Then set that option to reap, which removes guest and disks
    prevent: Delete instances only while their host is up.
    source: 'nova: nova/compute/manager.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Detected instance with name label 'instance-00000001' which is marked as DELETED but still present on host.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Instance destroyed successfully.
