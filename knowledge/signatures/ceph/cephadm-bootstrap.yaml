# Bootstrap and adoption by cephadm, and its packages and container images.

signatures:
  - id: ceph.bootstrap-words-wrong
    severity: warning
    layer: storage
    title: An option of cephadm lacks its partner or has the wrong form
    pattern: /(?<why>--mon-addrv value \S{1,200} must (?:use square brackets|include port number)|--ssh-private-key must be passed with|please supply a --release, --version|either --release or --version but not both)/
    hints:
      - '--mon-addrv value '
      - --ssh-private-key must be passed
      - please supply a --release
      - --release or --version but not
    says: 'cephadm: {why}'
    symptom: The command is refused; nothing has changed.
    meaning: '`--mon-addrv` takes `[v2:ADDRESS:3300,v1:ADDRESS:6789]`. A private key needs `--ssh-public-key` beside it. `add-repo` takes one of `--release NAME` and `--version X.Y.Z`.'
    now:
      - Repeat it so; `--mon-ip ADDRESS` is mostly enough
    prevent: '`cephadm COMMAND --help`.'
    source: 'Ceph: src/cephadm/cephadm.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: --mon-addrv value 10.0.0.1 must use square brackets'
      - '2026-11-21T12:03:04.123456789Z ERROR: please supply a --release, --version, --dev or --dev-commit argument'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Bootstrap complete.

  - id: ceph.cluster-not-named
    severity: warning
    layer: storage
    title: cephadm needs the fsid of the cluster, or is given another
    pattern: '/must pass --fsid to specify cluster|must select the cluster to delete by passing --fsid|ERROR: fsid does not match ceph\.conf/'
    hints: [must pass --fsid to specify, select the cluster to delete, fsid does not match ceph.conf]
    says: the fsid is missing, or is not that of ceph.conf
    symptom: The command is refused; nothing has changed.
    meaning: '`--fsid` is missing; or /etc/ceph/ceph.conf is of an earlier cluster on this host.'
    now:
      - destructive: <<risk.cluster>>
        do: '`cephadm ls | grep fsid`; `grep fsid /etc/ceph/ceph.conf`; name the one that is meant. `rm-cluster` destroys it'
    prevent: Clear /etc/ceph before a new bootstrap.
    source: 'Ceph: src/cephadm/cephadm.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: must pass --fsid to specify cluster'
      - '2026-11-21T12:03:04.123456789Z ERROR: fsid does not match ceph.conf'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Inferring fsid 4b5c8c0a-ff60-454b-a1b4-9747aa737d19

  - id: ceph.earlier-cluster
    severity: warning
    layer: storage
    title: cephadm finds what an earlier cluster left
    pattern: '/(?<file>\/etc\/ceph\/\S{1,100}) already exists; delete or pass --allow-overwrite|Cannot infer an fsid, one must be specified|Cannot bind to IP \S{1,60} port (?<port>3300|6789): \[Errno 98\]/'
    hints: [pass --allow-overwrite, Cannot infer an fsid, 'Cannot bind to IP ']
    says: remains of another cluster are on this host ({file}{port})
    symptom: The bootstrap or the shell of cephadm fails.
    meaning: Each bootstrap makes a new cluster. One that failed left its files, its directory in /var/lib/ceph, and perhaps a running monitor.
    now:
      - '`cephadm ls`; `ls /var/lib/ceph`; name the right one with `--fsid`'
      - destructive: <<risk.cluster>>
        do: 'A cluster that holds nothing: `cephadm rm-cluster --force --fsid FSID` destroys it on this host'
    prevent: Remove a failed bootstrap before the next.
    source: 'Ceph: src/cephadm/cephadm.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: /etc/ceph/ceph.conf already exists; delete or pass --allow-overwrite to overwrite'
      - "2026-11-21T12:03:04.123456789Z ERROR: Cannot infer an fsid, one must be specified (using --fsid): ['1a', '2b']"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Inferring fsid 1a2b

  - id: ceph.bootstrap-address
    severity: warning
    layer: storage
    title: The address of the monitor and the public network do not fit
    pattern: /must specify --mon-ip or --mon-addrv|does not belong to any public_network\(s\)|None of the public CIDR network\(s\)|public_network is set but does not look like a CIDR|Invalid --cluster-network parameter/
    hints:
      - must specify --mon-ip or --mon-addrv
      - does not belong to any public_network(s)
      - None of the public CIDR network(s)
      - public_network is set but does not look like a CIDR
      - Invalid --cluster-network parameter
    says: the address of the monitor and the public network do not fit
    symptom: The bootstrap stops, or no monitor is added.
    meaning: '`--mon-ip` takes an address of this host, and it must lie in `public_network`. Networks are written with their first address and length, as 10.0.0.0/24.'
    now:
      - '`ip -br address`; correct `--mon-ip`, or `public_network` in the file given with `-c`'
      - 'In a running cluster: `ceph config set mon public_network NETWORK/BITS`'
    prevent: One public network that all monitors are in.
    source: 'Ceph 16.2: cephadm; Ceph 16.2: mgr/cephadm/services/cephadmservice.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: must specify --mon-ip or --mon-addrv'
      - '2026-11-21T12:03:04.123456789Z ERROR: The provided --mon-ip 10.0.0.5 does not belong to any public_network(s) 10.1.0.0/24'
      - '2026-11-21T12:03:04.123456789Z ERROR: None of the public CIDR network(s) 10.1.0.0/24 (from -c conf file) is configured locally.'
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: public_network is set but does not look like a CIDR network: '10.0.0.5'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Mon IP `10.0.0.5` is in CIDR network `10.0.0.0/24`

  - id: ceph.monitor-network-unknown
    severity: warning
    layer: storage
    title: cephadm finds no network for a monitor
    pattern: '/Must set public_network config option|Filtered out host (?<peer>[\w.-]+): does not belong to mon public_network|Cannot infer CIDR network\. Pass|(?:Cannot|Failed to) infer CIDR network for mon (?:IP|ip)|no public_addr or public_network specified/'
    hints:
      - Must set public_network
      - does not belong to mon public_network
      - Cannot infer CIDR network.
      - infer CIDR network for
      - no public_addr or public_network
    says: no address for a monitor on {peer}
    symptom: Fewer monitors than asked for, or bootstrap stops.
    meaning: '`public_network` is not set for the monitors or lacks the subnet of this host. At bootstrap: `--mon-ip` is no address of this host.'
    now:
      - '`ip -br address` on the host; `ceph config get mon public_network`'
      - '`ceph config set mon public_network CIDR,CIDR`'
    prevent: List every subnet that may have monitors.
    source: 'Ceph 16.2.15: cephadm, mgr/cephadm/serve.py, services/cephadmservice.py; SUSE/doc-ses: xml/bp_troubleshooting_cephadm.xml'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Failed to infer CIDR network for mon ip 10.0.0.1; pass --skip-mon-network to configure it later'
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 no public_addr or public_network specified, and mon.ctl2 not present in monmap or ceph.conf
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Must set public_network config option or specify a CIDR network, ceph addrvec, or plain IP'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] Filtered out host ceph3: does not belong to mon public_network(s):  10.0.0.0/24, host network(s): 10.0.1.0/24'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Mon IP `10.0.0.1` is in CIDR network `10.0.0.0/24`

  - id: ceph.bootstrap-waits
    vague: true
    severity: warning
    layer: storage
    title: The first monitor or manager of cephadm does not come up
    pattern: /\b(?<daemon>mon|mgr) not available after \d+ tries|\b(?<other>mon|mgr) not available, waiting \((?:9|1\d)\/\d+\)/
    hints: [' not available after ', ' not available, waiting (']
    says: the first {daemon}{other} does not answer
    symptom: The bootstrap fails.
    meaning: 'Its container ends at once or is not reached: cephadm and the image are of different releases, a daemon of an earlier attempt has the port, or `--mon-ip` is not reachable from this host.'
    now:
      - '`cephadm ls`; `cephadm logs --name DAEMON` has the reason'
    prevent: Take cephadm of the release of the image; remove a failed bootstrap before the next.
    source: 'Ceph: src/cephadm/cephadm.py; https://github.com/ceph/ceph-container/issues/1975'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: mgr not available after 15 tries'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z mgr not available, waiting (2/15)...

  - id: ceph.adoption-refused
    severity: warning
    layer: storage
    title: cephadm cannot adopt this daemon
    pattern: /FileStore is not supported by cephadm|Incorrect ID specified, or daemon already adopted|could not detect legacy fsid/
    hints:
      - FileStore is not supported by cephadm
      - Incorrect ID specified, or daemon already adopted
      - could not detect legacy fsid
    says: cephadm cannot adopt this daemon
    symptom: '`cephadm adopt` stops.'
    meaning: It adopts daemons from packages, by their name, on their own host, with `fsid` in /etc/ceph/ceph.conf. OSDs must be BlueStore.
    now:
      - '`cephadm ls`: "legacy" are those still to adopt; take the name from there'
      - destructive: <<risk.osd>>
        do: 'FileStore: make the OSD anew, which erases it. One at a time, and only after `ceph osd safe-to-destroy ID` agrees'
    prevent: Move to BlueStore before the change to cephadm.
    source: 'Ceph 16.2: cephadm'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: FileStore is not supported by cephadm'
      - "2026-11-21T12:03:04.123456789Z ERROR: osd.3 data directory '/var/lib/ceph/osd/ceph-3' does not exist.  Incorrect ID specified, or daemon already adopted?"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Converting osd.3 to cephadm...

  - id: ceph.no-packages-for-release
    severity: warning
    layer: storage
    title: Ceph has no packages of this release for this distribution
    pattern: '/ERROR: Distro \S{1,200} version \S{1,200} not supported|and therefore cannot add a repo for it|failed to fetch repository metadata\. please check/'
    hints:
      - 'ERROR: Distro '
      - and therefore cannot add a repo for it
      - failed to fetch repository metadata. please check
    says: Ceph has no packages of this release for this distribution
    symptom: '`cephadm add-repo` or `cephadm install` fails.'
    meaning: download.ceph.com builds each release for a few distributions only. Or the release is misspelt, or the host reaches the site only through a proxy.
    now:
      - 'Take `cephadm` and `ceph-common` from the distribution, and leave out `add-repo`: the daemons run in containers'
      - '`cephadm rm-repo` removes the package source that does not work'
    prevent: Choose the distribution from the list of the Ceph release.
    source: 'Ceph 16.2: cephadm'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Distro linuxmint version 21 not supported'
      - '2026-11-21T12:03:04.123456789Z ERROR: Ceph does not support pacific or later for this version of this linux distro and therefore cannot add a repo for it'
      - '2026-11-21T12:03:04.123456789Z ERROR: failed to fetch repository metadata. please check the provided parameters are correct and try again'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Writing repo to /etc/yum.repos.d/ceph.repo...

  - id: ceph.podman-too-old
    severity: warning
    layer: storage
    title: Podman is too old for cephadm
    pattern: /podman version [\d.]{3,12} or later is required/
    hints: [' or later is required']
    says: podman is too old for cephadm
    symptom: The host cannot be added.
    meaning: The distribution ships a Podman from before this release of Ceph.
    now:
      - '`podman --version`; upgrade it. On a host without containers of Podman, Docker can take its place'
    prevent: Look up the versions of Podman that the release supports.
    source: 'Ceph 16.2: cephadm'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: podman version 2.0.2 or later is required'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z podman (/usr/bin/podman) version 4.9.3 is present

  - id: ceph.image-not-pulled
    severity: warning
    layer: storage
    title: cephadm cannot pull the image of Ceph
    pattern: '/Failed command: \S{0,40}(?:podman|docker) pull (?<image>\S{0,100}ceph\S{0,100})/'
    hints: ['podman pull ', 'docker pull ']
    says: the image {image} cannot be pulled
    symptom: The bootstrap, a new host or an upgrade stops.
    meaning: 'The host does not reach the registry (proxy, DNS), or the tag does not exist: new releases are on quay.io, not on docker.io.'
    now:
      - Run the pull by hand on that host; `cephadm --image REGISTRY/ceph/ceph:TAG bootstrap ...` takes another image
    prevent: A registry of your own; the proxy in the settings of Podman or Docker.
    source: 'Ceph: src/cephadm/cephadm.py; manual: Deployment in an isolated environment'
    matches:
      - '2026-11-21T12:03:04.123456789Z RuntimeError: Failed command: /usr/bin/podman pull quay.io/ceph/ceph:v18'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Pulling container image quay.io/ceph/ceph:v18...

  - id: ceph.registry-login
    severity: warning
    layer: storage
    title: cephadm cannot log in to the registry or pull the image
    pattern: /Failed to login to custom registry|Failed to pull container image\.|Invalid custom registry arguments received/
    hints:
      - Failed to login to custom registry
      - Failed to pull container image.
      - Invalid custom registry arguments received
    says: cephadm cannot log in to the registry or pull the image
    symptom: No daemon is deployed on this host.
    meaning: The account is wrong or was not given, the host does not trust the certificate of the registry, or it has no way to it. A tag that does not exist gives the same words.
    now:
      - 'On that host: `podman login REGISTRY`, `podman pull IMAGE` (or docker)'
      - 'For all hosts: `ceph cephadm registry-login -i FILE`, a JSON file with url, username and password'
    prevent: The account and the certificate of the registry on every host.
    source: 'Ceph 16.2: cephadm'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Failed to login to custom registry @ reg.example.org as ops with given password'
      - '2026-11-21T12:03:04.123456789Z ERROR: Failed to pull container image. Check that host(s) are logged into the registry'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Pulling container image quay.io/ceph/ceph:v18...

  - id: ceph.image-not-run
    severity: warning
    layer: storage
    title: cephadm cannot run a container from the image
    pattern: /Failed to extract uid\/gid for path/
    hints: [Failed to extract uid/gid for path]
    says: cephadm cannot run a container from the image
    symptom: The bootstrap or a new daemon fails at its first step.
    meaning: cephadm starts the image once to learn the number of the user ceph. The image cannot be pulled, the container engine does not work here, or the processor lacks instructions that the image needs.
    now:
      - 'By hand, for the real error: `podman run --rm --entrypoint stat IMAGE /var/lib/ceph` (or docker)'
      - 'If it says "x86-64-v2" in a virtual machine: set its CPU model to that of the host (host-passthrough)'
    prevent: Try the container engine before the bootstrap.
    source: 'Ceph 16.2: cephadm'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Failed to extract uid/gid for path /var/lib/ceph: Failed command: /usr/bin/docker run --rm --entrypoint stat quay.io/ceph/ceph:v18'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Extracting ceph user uid/gid from container image...

  - id: ceph.image-of-another-release
    severity: warning
    layer: storage
    title: cephadm and the image are of different releases
    pattern: /Container release \S{1,200} != cephadm release/
    hints: [' != cephadm release']
    says: cephadm and the image are of different releases
    symptom: The bootstrap stops.
    meaning: The package of the distribution is older or newer than the image that `--image` names, or than the tag `latest`.
    now:
      - '`cephadm version`; install the cephadm of the release of the image, or name its own image: `cephadm --image IMAGE bootstrap …`'
    prevent: Name images with their version.
    source: 'Ceph 16.2: cephadm'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Container release quincy != cephadm release pacific; please use matching version of cephadm (pass --allow-mismatched-release to continue anyway)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Ceph version: ceph version 18.2.4 reef (stable)'
