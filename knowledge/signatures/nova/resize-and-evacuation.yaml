# Resize, cold migration and evacuation in Nova.

signatures:
  - id: nova.resize-ssh
    severity: warning
    layer: service
    title: Compute hosts cannot log in to each other
    pattern: '/not able to execute ssh command|Command: ssh (?:-o BatchMode=yes )?\S{1,100} mkdir -p \S{1,200}instances\/|Command: (?:scp|rsync) [^\n]{1,200}_resize\//'
    hints: ['Command: ssh ', not able to execute ssh command, 'Command: scp ', 'Command: rsync ']
    says: 'resize or cold migration fails: no ssh to the target'
    symptom: Resize and cold migration fail; the instance stays as it was.
    meaning: The user nova copies the disks by ssh. Its key is not in authorized_keys on the target, the host key of the target is not known, or its shell is nologin; or ssh_config has a setting that works only for root, such as a ControlPath in /run. The address is `my_ip` of the target.
    now:
      - 'On the source: `sudo -u nova ssh TARGET-ADDRESS true`, with the address from the line'
      - '`usermod -s /bin/bash nova` on both; the public key into `~nova/.ssh/authorized_keys` of the target'
      - Check the fingerprint and add the host key to `~nova/.ssh/known_hosts`
      - '"unix_listener: cannot bind": limit ControlMaster to root, or give nova a ControlPath that it can write'
    prevent: Hand out key and host keys to all compute hosts whenever one is added.
    source: 'nova: nova/virt/libvirt/driver.py, migrate_disk_and_power_off()'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] nova.exception.ResizeError: Resize error: not able to execute ssh command: Unexpected error while running command.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Command: scp -r 192.0.2.5:/var/lib/nova/instances/7d1e_resize/disk /var/lib/nova/instances/7d1e/disk'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Running cmd (subprocess): ssh -o BatchMode=yes 192.0.2.5 mkdir -p /var/lib/nova/instances/7d1e'

  - id: nova.account-without-shell
    severity: warning
    layer: service
    title: An account has no login shell, or its shell prints text
    pattern: '/(?:^|Std(?:out|err): u?[''"]?)This account is currently not available|protocol error: mtime\.sec not present/'
    hints: [mtime.sec not present, This account is currently not available]
    says: an account has the shell nologin, or its shell prints text
    symptom: su, ssh or scp fails; with Nova, resize and migration over ssh.
    meaning: Packages give service users such as nova the shell nologin, so the key is taken and no command runs. scp takes the refusal, or any text that a start file of the shell prints, for a protocol error.
    now:
      - 'On the target: `getent passwd nova`; `usermod -s /bin/bash nova`'
      - 'For one command the shell can stay: `su -s /bin/sh -c COMMAND USER`'
    prevent: Set the shell where the key is handed out.
    source: 'nova: doc/source/admin/ssh-configuration.rst'
    matches:
      - "2026-11-21T12:03:04.123456789Z Stdout: 'This account is currently not available.'"
      - '2026-11-21T12:03:04.123456789Z protocol error: mtime.sec not present'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Accepted publickey for nova

  - id: nova.resize-smaller
    severity: warning
    layer: service
    title: A resize would make a disk smaller
    pattern: /Unable to resize disk down|Resize to zero disk flavor is not allowed/
    hints: [Unable to resize disk down, Resize to zero disk flavor]
    says: 'resize refused: the new flavor has a smaller disk'
    symptom: 'The resize seems to do nothing: the instance keeps its flavor.'
    meaning: The root or ephemeral disk of the new flavor is smaller than that of the old. Nova never shrinks a disk.
    now:
      - '`openstack flavor show FLAVOR -c disk -c OS-FLV-EXT-DATA:ephemeral` for both'
      - Take a flavor whose disks are at least as big
    prevent: Flavors with one disk size, or boot from volumes.
    source: 'nova: nova/virt/libvirt/driver.py, nova/compute/api.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.ResizeError: Resize error: Unable to resize disk down.'
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Server disk was unable to be resized because: Resize to zero disk flavor is not allowed.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] Cannot resize image /var/lib/nova/instances/3f/disk to a smaller size.

  - id: nova.same-flavor
    severity: info
    layer: service
    title: A resize names the flavor that the instance has
    pattern: /When resizing, instances must change flavor/
    hints: [instances must change flavor]
    says: the flavor is the same
    symptom: The instance is not resized.
    meaning: 'An instance keeps a copy of its flavor: later changes of the flavor reach it only by a resize to another one.'
    now:
      - 'Make a flavor with the new properties and resize to it; to move only: `openstack server migrate ID`'
    prevent: A new flavor for each change.
    source: 'nova: exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] When resizing, instances must change flavor!
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Resizing instance

  - id: nova.nothing-to-confirm
    severity: warning
    layer: service
    title: There is no resize or migration in that state
    pattern: /Instance has not been resized|while the migration is in this state/
    hints: [Instance has not been resized, while the migration is in this state]
    says: the move is over, or never began
    symptom: Confirm, revert or abort is refused.
    meaning: The resize failed in the background, or was confirmed already, perhaps by `resize_confirm_window`. Only a live migration that runs can be aborted.
    now:
      - '`openstack server migration list --server ID`; `openstack server event list ID` says why it failed'
      - 'A resize that fails at once: with one compute host set `allow_resize_to_same_host = true` for nova-api and nova-compute; with several the user nova needs ssh between them'
    prevent: Wait for VERIFY_RESIZE before confirming.
    source: 'nova: nova/api/openstack/compute/servers.py; nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Instance has not been resized. (HTTP 400)
      - 2026-11-21T12:03:04.123456789Z Cannot abort live migration while the migration is in this state.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Confirming migration 12

  - id: nova.lvm-migration
    severity: warning
    layer: service
    title: Instances on local LVM cannot be moved or resized
    pattern: /Migration is not supported for LVM backed instances/
    hints: [not supported for LVM backed]
    says: no migration or resize for disks on local LVM
    symptom: Resize and cold migration fail at once.
    meaning: With `[libvirt] images_type = lvm` Nova does neither, unless the instance boots from a volume.
    now:
      - '`openstack server image create --name COPY ID`, and boot a new instance from it'
    prevent: '`images_type = qcow2` or `rbd` on new hosts, or boot from volumes.'
    source: 'nova: nova/virt/libvirt/driver.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Migration pre-check error: Migration is not supported for LVM backed instances'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] libvirt.images_type = lvm log_opt_values

  - id: nova.target-is-source
    severity: warning
    layer: service
    title: An instance is sent to the host that it is on
    pattern: /The target host can't be the same one|Cannot migrate to the host where the server exists/
    hints: [The target host can't be the same one, Cannot migrate to the host where the server exists]
    says: the target is the present host
    symptom: Evacuation or migration is refused.
    meaning: The named host is where Nova has the instance.
    now:
      - '`openstack server show ID -c OS-EXT-SRV-ATTR:host`; name another host, or none'
    prevent: Let the scheduler choose.
    source: 'nova: nova/api/openstack/compute/evacuate.py; nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z The target host can't be the same one. (HTTP 400)
      - 2026-11-21T12:03:04.123456789Z Cannot migrate to the host where the server exists.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Evacuating instance

  - id: nova.move-to-itself
    severity: warning
    layer: service
    title: An instance was to move to the host where it is
    pattern: /Unable to migrate instance \([\w-]+\) to current host \((?<peer>[^)]+)\)/
    hints: [Unable to migrate instance (]
    says: an instance is on {peer} already
    symptom: The migration fails, or is tried again on another host.
    meaning: The source was named as target. Or `allow_resize_to_same_host = true` let the scheduler choose it for a cold migration, which libvirt hosts refuse.
    now:
      - '`openstack server show ID -c OS-EXT-SRV-ATTR:host`'
      - '`openstack --os-compute-api-version 2.56 server migrate --host OTHER ID`'
    prevent: Disable the service of a host before it is emptied.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.UnableToMigrateToSelf: Unable to migrate instance (3fa85f64-5717-4562-b3fc-2c963f66afa6) to current host (cmp1).'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Migrating instance to cmp2 finished successfully.

  - id: nova.evacuate-in-use
    severity: warning
    layer: service
    title: 'Evacuation refused: the host counts as up'
    pattern: /Compute service of (?<peer>\S+) is still in use|ComputeServiceInUse/
    hints: [ComputeServiceInUse, is still in use]
    says: evacuation of {peer} refused, it counts as up
    symptom: Instances of a dead host stay down.
    meaning: Nova evacuates only from a host that it takes for down. nova-compute there still runs, or service_down_time (60 s) has not passed since its last report. From a living host instances are migrated.
    now:
      - destructive: <<risk.evacuation>>
        do: 'Be sure that the host is off, then `openstack compute service set --down HOST nova-compute` and evacuate again. Local disks are made anew from the image: their data is lost'
      - 'The host is alive: `openstack server migrate --live-migration ID`'
    prevent: force-down after fencing instead of waiting.
    source: 'nova: nova/exception.py; CubeCOS PR 1274'
    audit: [IH02]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] nova.exception.ComputeServiceInUse
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [None req-0f0f1e1e admin] HTTP exception thrown: Compute service of cmp2 is still in use.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] volume is in use

  - id: nova.evacuate-storage
    severity: warning
    layer: service
    title: An evacuation was told the wrong thing about the disks
    pattern: /Invalid state of instance files on shared storage/
    hints: [Invalid state of instance files]
    says: 'evacuation fails: the disks are not where the request says'
    symptom: The evacuated instance ends in error.
    meaning: 'A request before API 2.14 says whether storage is shared, and the target sees otherwise: the flag is wrong, or the share is not mounted there.'
    now:
      - '`findmnt -T /var/lib/nova/instances` on the target; mount the share first, or the disk is made anew from the image'
      - destructive: <<risk.evacuation>>
        do: '`openstack --os-compute-api-version 2.14 server evacuate ID`: Nova finds out by itself'
    prevent: '`RequiresMountsFor=/var/lib/nova/instances` in the unit of nova-compute.'
    source: 'nova: nova/compute/manager.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.InvalidSharedStorage: Invalid state of instance files on shared storage'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] disk on shared storage, evacuating using existing disk

  - id: nova.done-evacuations
    severity: info
    layer: service
    title: A host cannot be taken back before its nova-compute ran
    pattern: /Unable to force up host (?<peer>\S{1,120}) as/
    hints: [Unable to force up host]
    says: '{peer} still has records of evacuations'
    symptom: The host stays forced down.
    meaning: Its nova-compute has to start once, to remove what is left of the evacuated instances.
    now:
      - Start nova-compute there, wait a minute, and repeat the command
    prevent: Start the service first, then take `--down` back.
    source: 'nova: api/openstack/compute/services.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to force up host cmp2 as `done` evacuation migration records remain associated with the host.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Forcing up host cmp2
