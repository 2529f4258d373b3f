# Ceph disks of libvirt and the secrets that open them.

signatures:
  - id: libvirt.no-rbd
    severity: warning
    layer: storage
    title: QEMU lacks a driver for storage, such as that for Ceph
    pattern: '/Unknown (?:protocol|driver) ''(?<driver>rbd|iscsi|gluster)''|could not open disk image rbd:\S{1,900}: No such file/'
    hints: ['could not open disk image rbd:', Unknown protocol ', Unknown driver ']
    says: QEMU has no driver {driver}
    symptom: Instances with such disks do not start; images are not converted.
    meaning: 'The block driver is a package of its own, and is missing or of another version than QEMU. An old QEMU without rbd says "No such file", as it does of a missing image: `qemu-img --help` lists its formats.'
    now:
      - Install qemu-block-extra (Debian, Ubuntu) or qemu-kvm-block-rbd (RHEL); `qemu-img --help | grep rbd`; running guests need a hard reboot
    prevent: Install it with QEMU on compute and volume hosts.
    source: 'QEMU 7.2: its messages'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-kvm: -drive file=rbd:volumes/a: could not open disk image rbd:volumes/a:id=cinder: No such file or directory'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] qemu-img: Could not open 'rbd:volumes/v1': Unknown protocol 'rbd'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Unknown protocol 'sctp'

  - id: libvirt.ceph-refuses
    severity: warning
    layer: service
    title: QEMU cannot open a disk in Ceph
    pattern: '/(?:(?:''blockdev-add''|"driver":"rbd"|file=rbd:)[^\n]{0,900}?: (?<what>error connecting|error reading header from [\w.-]+)): (?<why>[A-Z][\w /]{1,40})/'
    hints: [': error connecting: ', error reading header from]
    says: 'QEMU and Ceph: {what}: {why}'
    symptom: The instance does not start, or the volume is not attached.
    meaning: 'Denied or not permitted: the secret in libvirt is not the key of `rbd_user`, or that user may not use the pool. Timed out: the monitors are not reached, or the attachment still holds their old addresses. No such file: the image is gone.'
    now:
      - '`rbd --id USER info POOL/IMAGE` on this host'
      - '`virsh secret-get-value UUID` against `ceph auth get-key client.USER`'
      - '`virsh dumpxml INSTANCE | grep "host name"` against `ceph mon dump`; old ones: `openstack server migrate ID`'
    prevent: Change the secret on all hosts with the key; migrate instances when monitors move.
    source: 'QEMU: block/rbd.c'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: internal error: unable to execute QEMU command 'blockdev-add': error connecting: Permission denied"
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: -blockdev {"driver":"rbd","pool":"vms","image":"3f_disk"}: error reading header from 3f_disk: No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ssh-agent: error connecting: Connection refused'

  - id: libvirt.rbd-pool-refused
    severity: warning
    layer: storage
    title: A pool of libvirt does not get into Ceph
    pattern: /failed to connect to the RADOS monitor on/
    hints: [failed to connect to the RADOS monitor on]
    says: no connection to the monitors of Ceph
    symptom: The pool does not start.
    meaning: '"Not supported" or "denied": `<auth>` is missing, the user is written with client. before it, or the secret has a wrong value. Timed out: the monitors are not reached.'
    now:
      - "`rbd --id USER ls POOL` on this host; then `<auth type='ceph' username='USER'>` with the UUID of the secret"
    prevent: Define the same secret on all hosts.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: failed to connect to the RADOS monitor on: 10.0.0.1:6789,: Operation not supported'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Pool ceph started

  - id: libvirt.no-secret
    severity: warning
    layer: service
    title: libvirt lacks a secret, such as the key of Ceph
    pattern: "/no secret with matching uuid '(?<uuid>[^']+)'|Secret not found: (?:no secret|secret '|rbd no secret)/"
    hints: [no secret with matching uuid, Secret not found]
    says: libvirt has no secret {uuid}
    symptom: No instance whose disk or volume needs this secret starts on this host.
    meaning: 'Mostly the secret was never defined on this host, has no value, or has another id than the disk names (`rbd_secret_uuid`). For volumes of Cinder the id comes from cinder.conf, not from nova.conf, and attached volumes keep the id that they were attached with. For an encrypted volume it is the secret of that volume which is gone: a hard reboot by its owner makes it anew.'
    now:
      - '`virsh secret-list` here and on a host that works'
      - 'Define it: `virsh secret-define --file secret.xml`, `virsh secret-set-value --secret UUID --file KEY-FILE`'
    prevent: The same secret on every compute host; `rbd_secret_uuid` the same in nova.conf and cinder.conf.
    source: 'libvirt: src/secret/secret_driver.c; Ceph manual: Block devices and OpenStack'
    matches:
      - "2026-11-21 12:03:04.123+0000: 1234: error : virFunction:1791 : Secret not found: no secret with matching uuid '457eb676-33da-42ec-9a8c-9293d545c337'"
    nearMisses:
      - "2026-11-21 12:03:04.123+0000: 1234: error : virFunction:1791 : Domain not found: no domain with matching uuid '457eb676-33da-42ec-9a8c-9293d545c337'"

  - id: libvirt.secret-wrong
    severity: warning
    layer: storage
    title: A secret of libvirt is empty, doubled or badly named
    pattern: /secret '(?<secret>[^']{1,80})' does not have a value|a secret with UUID (?<other>\S{1,40}) (?:is )?already defined for use with|Unable to parse secret uuid|(?:invalid|malformed) secret uuid/
    hints: [does not have a value, already defined for use with, secret uuid]
    says: the secret of libvirt cannot be used ({secret}{other})
    symptom: Volumes in Ceph are not attached.
    meaning: It was defined and never given its key; an older one has the same usage name; or `rbd_secret_uuid` is no UUID, in cinder.conf or nova.conf.
    now:
      - destructive: <<risk.records>>
        do: '`virsh secret-list`; `virsh secret-undefine OLD` only if no guest names it (`grep -rl OLD /etc/libvirt/qemu`); else use that UUID in the files'
      - '`virsh secret-set-value UUID --file KEYFILE`, with the output of `ceph auth get-key client.cinder` in it'
    prevent: One UUID on all compute hosts and in cinder.conf.
    source: 'libvirt 9.0: its messages'
    audit: [OS33]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] libvirtError: Secret not found: secret '4b5f' does not have a value"
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] internal error: a secret with UUID 4b5f already defined for use with client.cinder secret'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Secret value set

  - id: libvirt.secret-private
    severity: warning
    layer: service
    title: A secret of libvirt cannot be read back
    pattern: /secret is private/
    hints: [secret is private]
    says: the secret is private
    symptom: '`virsh secret-get-value` is refused.'
    meaning: It was defined with `private='yes'`. Guests can use it all the same.
    now:
      - 'To be sure of its value set it again: `virsh secret-set-value UUID --file FILE`, with the key in base64'
    prevent: Keep the key where it was made.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Invalid secret: secret is private'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Secret value set

  - id: libvirt.secret-not-named
    severity: warning
    layer: service
    title: virsh is not given the UUID or the value of a secret
    pattern: '/uuidstr in virSecretLookupByUUIDString must be a valid UUID|expected syntax: --base64 <string>/'
    hints: [uuidstr in virSecretLookupByUUIDString, 'expected syntax: --base64']
    says: virsh is not given the UUID or the value of a secret
    symptom: The secret has no value, and disks in Ceph are not opened.
    meaning: A variable or `$(cat FILE)` was empty, so that the next word took its place. The secret is named by its UUID, not by the name of the client.
    now:
      - '`virsh secret-list`; `virsh secret-set-value --secret UUID --base64 KEY`, with only what `ceph auth get-key client.NAME` prints'
    prevent: Use `set -u` in scripts.
    source: 'libvirt: libvirt-secret.c, tools/vsh.c; seen with libvirt 11.3'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: uuidstr in virSecretLookupByUUIDString must be a valid UUID'
      - '2026-11-21T12:03:04.123456789Z error: expected syntax: --base64 <string>'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Secret value set

  - id: libvirt.secret-on-command-line
    severity: info
    layer: service
    title: virsh remarks on a secret in its arguments
    pattern: /Passing secret value as command-line argument is insecure/
    hints: [Passing secret value as command-line]
    says: virsh remarks on a secret in its arguments
    symptom: 'None: the value is set all the same.'
    meaning: 'It is marked as an error and is only advice: other users can see arguments.'
    now:
      - Nothing, if "Secret value set" follows
    prevent: Use `virsh secret-set-value UUID --file FILE`.
    source: 'libvirt: tools/virsh-secret.c; seen with libvirt 11.3'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Passing secret value as command-line argument is insecure!'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Secret value set
