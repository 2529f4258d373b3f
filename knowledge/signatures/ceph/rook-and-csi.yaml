# Ceph in Kubernetes: the Rook operator and the CSI driver.

signatures:
  - id: ceph.rook-no-device
    severity: warning
    layer: storage
    title: Rook finds no disk or no node for a new OSD
    pattern: '/skipping OSD configuration as no devices matched the storage settings(?: for this node "(?<peer>[\w.-]{1,100})")?|no valid nodes available to run osds|useAllNodes is set to false and no nodes/'
    hints:
      - no devices matched the storage
      - no valid nodes available to run osds
      - useAllNodes is set to false
    says: Rook makes no new OSD on {peer}
    symptom: None if this node has all its OSDs. Else OSDs are missing, and claims stay Pending.
    meaning: 'No disk is both empty and named in `storage` of the CephCluster: it has partitions, a file system, LVM or the label of an earlier OSD, or `deviceFilter` or `devices` does not match it. No valid nodes: the names in `nodes` are not the label kubernetes.io/hostname, or the nodes are tainted or not ready.'
    now:
      - '`kubectl -n rook-ceph logs POD provision` of the pod rook-ceph-osd-prepare-NODE: each "skipping device" says why'
      - '`lsblk -f` on the node; wipe a disk only if nobody needs it. Then restart the operator'
    prevent: Give Rook raw disks, by names that do not change.
    source: 'rook/rook: Documentation/Troubleshooting/ceph-common-issues.md; pkg/daemon/ceph/osd/daemon.go'
    matches:
      - '2026-11-21T12:03:04.123456789Z W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "n1"'
      - '2026-11-21T12:03:04.123456789Z W | op-osd: no valid nodes available to run osds on nodes in namespace "rook-ceph"'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z I | cephosd: device "sdb" is available.'

  - id: ceph.rook-skips-device
    severity: info
    layer: storage
    title: Rook leaves a disk out
    pattern: '/skipping device "?(?<disk>[\w/.-]{1,100})"?(?: because it (?<why>contains a filesystem)| that (?<how>is in use|does not match the device filter)|: \[?"?(?<reason>Has [\w ]{1,30}|Used by ceph-disk|LVM detected|locked|Insufficient space))/'
    hints: ['skipping device ']
    says: 'Rook leaves out {disk}: {why}{how}{reason}'
    symptom: None for the disk of the system, or one that is an OSD already. Any other gets no OSD.
    meaning: Rook takes only empty disks that its settings name. A BlueStore label or LVM of an earlier cluster outlives its deletion, and `wipefs` alone may not remove it.
    now:
      - '`lsblk -f`; compare with `storage` of the CephCluster'
      - destructive: <<risk.disk>>
        do: 'Only if nobody needs it, for this erases the disk for good: `ceph-volume lvm zap --destroy DISK`; then restart the operator'
    prevent: Wipe the disks when a cluster is taken down.
    source: 'rook/rook: Documentation/Troubleshooting/ceph-common-issues.md; weiyuanke/cluster-configs: clusters/myhome/apps/rook/note.md'
    matches:
      - '2026-11-21T12:03:04.123456789Z I | cephosd: skipping device "sdb" because it contains a filesystem "ext4"'
      - '2026-11-21T12:03:04.123456789Z W | cephosd: skipping device sda that is in use'
      - '2026-11-21T12:03:04.123456789Z I | cephosd: skipping device "sdb": ["Has BlueStore device label"].'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z I | cephosd: skipping device "sdb" with osd 1 already configured'

  - id: ceph.rook-earlier-cluster
    severity: warning
    layer: storage
    title: Rook finds the remains of another cluster
    pattern: '/osd\.?\d+: "[^"]{1,40}" (?:belonging to|running on) a different ceph cluster|The keyring does not match the existing keyring in|encrypted disk "[^"]{1,100}" is part of a different ceph cluster/'
    hints: [a different ceph cluster, does not match the existing keyring]
    says: a disk or directory is of another cluster of Ceph
    symptom: OSDs are not made, or a monitor does not start.
    meaning: 'Rook was installed anew, and the disks or `dataDirHostPath` (/var/lib/rook) still hold the earlier cluster. The same happens when the secret rook-ceph-mon was lost: the operator then makes a new cluster beside the data.'
    now:
      - 'The old data is needed: wipe nothing, and follow "Disaster Recovery" in the manual of Rook'
      - destructive: <<risk.disk>>
        do: 'It is not: wipe the disks of the old OSDs. Empty /var/lib/rook on all nodes only while no cluster that you need lives there'
    prevent: Follow the cleanup guide before installing again; keep a copy of the secret rook-ceph-mon.
    source: 'rook/rook: Documentation/Troubleshooting/ceph-common-issues.md; pkg/daemon/ceph/osd/volume.go'
    matches:
      - '2026-11-21T12:03:04.123456789Z I | cephosd: skipping osd.1: "5e1f" belonging to a different ceph cluster "77aa"'
      - '2026-11-21T12:03:04.123456789Z Message: The keyring does not match the existing keyring in /var/lib/rook/mon-a/data/keyring.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z I | cephosd: completed wiping device "sdb" belonging to a different ceph cluster'

  - id: ceph.rook-no-quorum
    severity: warning
    layer: storage
    title: The operator of Rook sees no quorum of monitors
    pattern: /exceeded max retry count waiting for monitors to reach quorum/
    hints: [waiting for monitors to reach quorum]
    says: the operator gave up waiting for a quorum of monitors
    symptom: In a new cluster only monitors run; no manager or OSD is made.
    meaning: The operator does not reach the monitors (the network plugin, a firewall on 3300 and 6789, an MTU that differs), or they run on what an earlier cluster left in /var/lib/rook, or their pods do not run.
    now:
      - '`kubectl -n rook-ceph get pod,svc -l app=rook-ceph-mon`; the log of a monitor'
      - From the pod of the operator `curl MONITOR:3300` must print "ceph v2"
    prevent: Test the network between pods before installing; clean the nodes after an earlier attempt.
    source: 'rook/rook: Documentation/Troubleshooting/ceph-common-issues.md'
    matches:
      - '2026-11-21T12:03:04.123456789Z E | ceph-cluster-controller: failed to start mon pods: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z I | op-mon: waiting for mon quorum with [a b c]'

  - id: ceph.rook-monitors-unplaced
    severity: warning
    layer: storage
    title: Rook finds no nodes for its monitors
    pattern: /cannot start (?<count>\d+) mons on \d+ node\(s\) when allowMultiplePerNode is false|failed to schedule mons|refusing to deploy \d+ monitors on the same host/
    hints: [when allowMultiplePerNode is false, failed to schedule mons, monitors on the same host]
    says: Rook cannot place all monitors
    symptom: Canary pods stay Pending, and the cluster is not made or lacks a monitor.
    meaning: Each monitor needs a node of its own. There are fewer than `mon.count`, or some are tainted (the control plane), cordoned or left out by `placement`.
    now:
      - '`kubectl -n rook-ceph describe pod` of a Pending rook-ceph-mon-X-canary says why'
      - Add a node or a toleration; to try things on one node use cluster-test.yaml
    prevent: Three nodes that take the pods of Rook.
    source: 'rook/rook: pkg/operator/ceph/cluster/cluster.go, mon/mon.go'
    matches:
      - '2026-11-21T12:03:04.123456789Z E | op-cluster: cannot start 3 mons on 1 node(s) when allowMultiplePerNode is false'
      - '2026-11-21T12:03:04.123456789Z E | op-cluster: failed to assign pods to mons: failed to schedule mons'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z D | op-mon: mons have been scheduled'

  - id: ceph.rook-version-refused
    severity: warning
    layer: storage
    title: Rook refuses a version of Ceph or an upgrade
    pattern: '/failed the ceph version check: [^\n]{0,200}?(?<why>does not meet the minimum version|allowUnsupported must be set|failed to complete ceph version job)|ceph status in namespace \S{1,100} is (?<state>not healthy), refusing to upgrade/'
    hints: [failed the ceph version check, refusing to upgrade]
    says: 'Rook does not go on with this image of Ceph: {why}{state}'
    symptom: The CephCluster stays in Progressing; daemons that run go on.
    meaning: '`cephVersion.image` is older or newer than this Rook supports. Version job: the pod rook-ceph-detect-version did not finish, as when its image cannot be pulled or no node takes it. Not healthy: Rook upgrades no cluster that has errors.'
    now:
      - '`kubectl -n rook-ceph describe cephcluster`; `kubectl -n rook-ceph describe job rook-ceph-detect-version`'
      - Use the image of the examples of your release of Rook; `ceph health detail`
    prevent: Upgrade Rook and Ceph in the order of its guide.
    source: 'rook/rook: pkg/operator/ceph/cluster/version.go'
    matches:
      - '2026-11-21T12:03:04.123456789Z E | ceph-cluster-controller: failed the ceph version check: the version does not meet the minimum version "18.2.0-0 reef"'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z I | ceph-spec: detected ceph image version: "18.2.4-0 reef"'

  - id: ceph.rook-deletion-blocked
    severity: warning
    layer: storage
    title: Rook does not delete what others depend on
    pattern: /(?<kind>Ceph\w{1,40}) \\?"[^"\\]{1,200}\\?" will not be deleted until all dependents are removed/
    hints: [until all dependents are removed]
    says: a {kind} is kept while others depend on it
    symptom: The resource or its namespace stays in Terminating.
    meaning: Pools, file systems, object stores, images or buckets still exist; the line lists them.
    now:
      - 'If the deletion is meant: delete those first, claims before pools. If not: "Disaster Recovery" in the manual of Rook; leave the finalizers alone'
    prevent: Take a cluster down in the order of the cleanup guide.
    source: 'rook/rook: pkg/operator/ceph/reporting; Documentation/Storage-Configuration/ceph-teardown.md'
    matches:
      - '2026-11-21T12:03:04.123456789Z I | ceph-cluster-controller: CephCluster "rook-ceph/rook-ceph" will not be deleted until all dependents are removed: CephBlockPool: [replicapool]'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z I | ceph-cluster-controller: CephCluster "rook-ceph/rook-ceph" can be deleted safely'

  - id: ceph.csi-call-hangs
    severity: warning
    layer: storage
    title: An earlier call of the CSI driver has not ended
    pattern: /an operation with the given (?:Volume|Snapshot) ID\b/
    hints: ['an operation with the given ']
    says: the CSI driver is still busy with an earlier call for this volume
    symptom: A claim stays Pending, or a pod in ContainerCreating. Once or twice it is ordinary.
    meaning: 'Nothing exists twice: the first call hangs, and each retry is turned away. With Ceph the pod of the driver does not reach the monitors or OSDs (firewall, MTU, network policy, old addresses), or Ceph does not answer: no OSDs, placement groups that are not active, slow requests, no metadata server.'
    now:
      - '`ceph -s`; from the pod of the provisioner or of the plugin on that node `curl MONITOR:3300` must print "ceph v2"'
      - 'On the node: `dmesg -T | tail`, and a `rbd map`, `mkfs` or `mount` that hangs'
      - When that is mended, restart the pod of the provisioner (claims) or of the plugin (mounts)
    prevent: Open 3300, 6789 and the ports of the OSDs to all nodes.
    source: 'rook/rook: Documentation/Troubleshooting/ceph-csi-common-issues.md'
    matches:
      - '2026-11-21T12:03:04.123456789Z GRPC error: rpc error: code = Aborted desc = an operation with the given Volume ID pvc-1 already exists'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z GRPC call: /csi.v1.Controller/CreateVolume'

  - id: ceph.csi-image-in-use
    severity: warning
    layer: storage
    title: An image of RBD is still open elsewhere
    pattern: /\brbd (?:image )?(?<image>[\w./-]{1,200}) is still being used/
    hints: [' is still being used']
    says: image {image} is still open on a node
    symptom: A pod that has moved stays in ContainerCreating, or a volume is not deleted.
    meaning: 'A client still watches the image: the node of the earlier pod did not unmap it, or was lost.'
    now:
      - '`rbd status POOL/IMAGE` has its address; there `rbd showmapped`, unmount and `rbd unmap`'
      - 'That node is surely off: `ceph osd blocklist add ADDRESS`. Two writers destroy the file system'
    prevent: Drain a node before it is rebooted.
    source: 'shacklescn/Work-Notes: Ceph/README.md; ceph/ceph-csi: internal/rbd'
    matches:
      - '2026-11-21T12:03:04.123456789Z MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = rbd image kube/csi-vol-9b is still being used'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z rbd image kube/csi-vol-9b is not being used

  - id: ceph.csi-settings
    severity: warning
    layer: storage
    title: The CSI driver lacks the monitors or the key of a cluster
    pattern: /failed to fetch monitor list using clusterID|missing configuration for cluster ID|empty monitor list for cluster ID|missing (?:ID|key) field '(?<field>(?:user|admin)(?:ID|Key))' in secrets|desc = provided secret is empty/
    hints:
      - monitor list using clusterID
      - missing configuration for cluster ID
      - empty monitor list for
      - "' in secrets"
      - provided secret is empty
    says: the CSI driver finds no monitors or no key for the storage class ({field})
    symptom: Claims stay Pending, or volumes are not mounted.
    meaning: '`clusterID` of the storage class is not in the config map of the driver; under Rook it is the namespace of the CephCluster. Secret: the class names none for this step (provisioner, node-stage, controller-expand), or it lacks that field.'
    now:
      - '`kubectl get storageclass NAME -o yaml`; compare with the config map ceph-csi-config (Rook: rook-ceph-csi-config) and with the secrets that it names'
    prevent: Start from the example class of your release.
    source: 'ceph/ceph-csi: internal/util/csiconfig.go, credentials.go'
    matches:
      - '2026-11-21T12:03:04.123456789Z rpc error: code = InvalidArgument desc = failed to fetch monitor list using clusterID (a): missing configuration for cluster ID "a"'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Req-ID: pvc-1 setting disableInUseChecks: false'

  - id: ceph.csi-refused
    severity: warning
    layer: storage
    title: Ceph refuses a client in Go, such as the CSI driver
    pattern: '/\b(?:rados|rbd): ret=-(?:1|13), (?<why>Operation not permitted|Permission denied)/'
    hints: [': ret=-1']
    says: 'Ceph answers a client: {why}'
    symptom: Claims stay Pending, or volumes are not mounted.
    meaning: 'Permission denied at connecting: name or key in the secret is wrong; the name is written without "client.", and a key under `data` must be encoded once more. Not permitted: its caps do not cover this pool or file system.'
    now:
      - '`ceph auth get client.NAME` against `userID` and `userKey` of the secret that the storage class names'
    prevent: Write the key under `stringData`.
    source: 'ceph/ceph-csi: internal/util/conn_pool.go; rook/rook: Documentation/Troubleshooting/ceph-csi-common-issues.md'
    matches:
      - '2026-11-21T12:03:04.123456789Z rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-13, Permission denied'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rados: ret=-110, Connection timed out'
