# How Nova reaches into a guest: metadata, config drive, injection and agent.

signatures:
  - id: nova.metadata-asked-directly
    severity: warning
    layer: service
    title: The metadata service is asked without Neutron's proxy
    pattern: /X-Instance-ID header is missing from request|X-Tenant-ID header is missing from request/
    hints: [X-Instance-ID header is missing from request, X-Tenant-ID header is missing from request]
    says: the request lacks the headers of the proxy
    symptom: The answer is 400.
    meaning: "With `service_metadata_proxy = true` Nova serves only requests that Neutron's agent passed on. This one came straight to port 8775: a test with curl, a health check or an old NAT rule."
    now:
      - Ask from inside an instance. Let health checks ask for `/`; remove a DNAT rule for port 8775 that nova-network left
    prevent: Leave the way to the metadata to Neutron.
    source: 'nova: nova/api/metadata/handler.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z X-Instance-ID header is missing from request.
      - 2026-11-21T12:03:04.123456789Z X-Tenant-ID header is missing from request.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z GET /openstack/latest/meta_data.json status: 200'

  - id: nova.metadata-proxy-off
    severity: warning
    layer: service
    title: Nova does not take metadata requests from Neutron
    pattern: /The 'service_metadata_proxy' option must be enabled/
    hints: ["'service_metadata_proxy' option must"]
    says: 'Nova ignores who asks for metadata: service_metadata_proxy is off'
    symptom: Instances get 404 from 169.254.169.254 and boot without their keys.
    meaning: '`[neutron] service_metadata_proxy` is missing in the nova.conf that the metadata API reads, or stands in another section.'
    now:
      - '`service_metadata_proxy = true` and `metadata_proxy_shared_secret` in `[neutron]` of nova.conf; restart the metadata API'
    prevent: The same secret there and in the file of the metadata agent.
    source: 'nova: nova/api/metadata/handler.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING nova.api.openstack.wsgi [req-0f0f1e1e admin] X-Instance-ID present in request headers. The 'service_metadata_proxy' option must be enabled to process this header.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.api.openstack.wsgi [req-0f0f1e1e admin] neutron.service_metadata_proxy = True log_opt_values

  - id: nova.drive-not-made
    severity: warning
    layer: service
    title: Nova cannot make the config drive
    pattern: '/Creating config drive failed with error|No such file or directory: ''(?:genisoimage|mkisofs)''|Command: (?:genisoimage|mkisofs) -o \S{1,200}disk\.config/'
    hints:
      - Creating config drive failed with error
      - "directory: 'genisoimage'"
      - "directory: 'mkisofs'"
      - 'Command: genisoimage'
      - 'Command: mkisofs'
    says: the config drive is not made
    symptom: Instances with a config drive fail.
    meaning: The program in `mkisofs_cmd` is not installed on the compute host. By default it is genisoimage, which newer systems lack.
    now:
      - Install genisoimage, or xorriso with `mkisofs_cmd = xorrisofs`; restart nova-compute. Else look at the free space
    prevent: Boot one instance with a config drive on each new host.
    source: 'nova: nova/virt/vmwareapi/vmops.py'
    instead: [exception.command-failed, system.program-missing]
    matches:
      - '2026-11-21T12:03:04.123456789Z Creating config drive failed with error: Unexpected error while running command.'
      - "2026-11-21T12:03:04.123456789Z FileNotFoundError: [Errno 2] No such file or directory: 'genisoimage'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Creating config drive at /var/lib/nova/instances/a/disk.config

  - id: nova.injection-failed
    severity: warning
    layer: service
    title: Nova cannot write into the disk of an instance
    pattern: /Error mounting \S{1,300}[^\n]{0,400} with libguestfs|libguestfs (?:is not installed|installed but not usable)/
    hints: [with libguestfs, libguestfs is not installed, libguestfs installed but]
    says: libguestfs cannot open a disk
    symptom: The instance fails, or lacks its password or key.
    meaning: Injection is on, and python3-guestfs is missing, nova may not read the kernel in /boot (Ubuntu), or the image has no such partition. Or `user` and `group` in qemu.conf leave the disk with another owner.
    now:
      - 'Without injection: `[libvirt] inject_partition = -2`; cloud-init sets keys and passwords'
      - Else `libguestfs-test-tool` as the user nova
    prevent: Metadata or a config drive.
    source: 'nova: virt/disk/vfs/guestfs.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] NovaException: libguestfs installed but not usable (cannot find any suitable libguestfs supermin)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Using primary VFSGuestFS

  - id: nova.password-not-set
    severity: warning
    layer: service
    title: Nova cannot set the password in an instance
    pattern: /Failed to set admin password on|Unable to set password on instance|Error from libvirt while set password for username|Guest agent is not enabled for the instance/
    hints:
      - Failed to set admin password on
      - Unable to set password on instance
      - Error from libvirt while set password for username
      - Guest agent is not enabled for the instance
    says: the password is not changed
    symptom: The old password, or none, still holds.
    meaning: With KVM that goes through qemu-guest-agent. It must run in the guest, the image needs `hw_qemu_guest_agent=yes`, and the user (`os_admin_user`, else root) must exist.
    now:
      - Log in with the key and use passwd; or `openstack server rescue ID`
      - For new instances set the property, or give the password in the user data
    prevent: Put the agent into the images.
    source: 'nova: nova/exception.py; nova: nova/api/openstack/compute/admin_password.py; nova: nova/virt/libvirt/driver.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Failed to set admin password on 5c1d because error setting admin password (HTTP 409)
      - 2026-11-21T12:03:04.123456789Z Unable to set password on instance (HTTP 501)
      - 2026-11-21T12:03:04.123456789Z Error from libvirt while set password for username "root"
      - 2026-11-21T12:03:04.123456789Z Guest agent is not enabled for the instance
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Admin password set

  - id: nova.guest-agent
    severity: info
    layer: service
    title: The agent inside an instance is missing or silent
    pattern: /QEMU guest agent is not (?:enabled|connected|available)|Guest agent is not responding|QEMU guest agent is not configured/
    hints: [QEMU guest agent is not, Guest agent is not responding]
    says: the guest agent of an instance does not answer
    symptom: Setting a password fails; so do snapshots that freeze the file systems.
    meaning: qemu-guest-agent does not run in the guest, or the image lacked `hw_qemu_guest_agent=yes` when the instance was made.
    now:
      - '`virsh qemu-agent-command INSTANCE ''{"execute":"guest-ping"}''`'
      - 'In the guest: install qemu-guest-agent and start it'
      - '`openstack image set --property hw_qemu_guest_agent=yes IMAGE` for new instances'
      - 'Without Nova: the guest needs the channel org.qemu.guest_agent.0 (Proxmox: the option QEMU Guest Agent, then stop and start). Windows needs the virtio serial driver too'
    prevent: Set the property only on images that hold the agent.
    source: 'nova: nova/exception.py; libvirt: src/qemu/qemu_domain.c, src/util/virerror.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: Guest agent is not responding: QEMU guest agent is not connected'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] Qemu guest agent is enabled through image metadata

  - id: nova.freeze-required
    severity: warning
    layer: service
    title: A snapshot needs the guest agent, and it does not answer
    pattern: /Quiescing instance failed but image property/
    hints: [Quiescing instance failed but image property]
    says: the file systems cannot be frozen
    symptom: The snapshot fails.
    meaning: The image has `os_require_quiesce=yes`, and qemu-guest-agent does not run in the guest or cannot freeze a mount.
    now:
      - Start the agent in the guest; or stop the instance for the snapshot
    prevent: Set the property only on images with the agent.
    source: 'nova: nova/virt/libvirt/driver.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Quiescing instance failed but image property "os_require_quiesce" is set: guest agent is not responding.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Skipping quiescing instance
