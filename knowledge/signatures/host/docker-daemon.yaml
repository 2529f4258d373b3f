# The Docker daemon, its network and its Python libraries.

signatures:
  - id: docker.not-running
    severity: warning
    layer: host
    title: The Docker daemon does not answer
    pattern: /Cannot connect to the Docker daemon|permission denied while trying to connect to the [Dd]ocker (?:daemon|API)/
    hints: [onnect to the Docker daemon, connect to the docker API]
    says: the Docker daemon is not reached
    symptom: No container can be started or listed.
    meaning: 'The daemon is stopped or failed at its start, often over /etc/docker/daemon.json. "permission denied": the user is not in the group docker.'
    now:
      - '`systemctl status docker; journalctl -u docker -n 30`; `systemctl enable --now docker`'
      - '"permission denied": use `sudo`, or `usermod -aG docker USER` and log in again; that group is as good as root'
      - 'It runs: `DOCKER_HOST` or `docker context ls` points elsewhere; in a container /var/run/docker.sock is not mounted'
    prevent: '`systemctl enable docker`.'
    source: the messages of the Docker client, as public notes quote them
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Docker daemon is ready'

  - id: docker.settings-refused
    severity: critical
    layer: host
    title: Docker refuses its settings
    pattern: /unable to configure the Docker daemon with file (?<file>[^\s:]{1,80})/
    hints: [unable to configure the Docker daemon]
    says: Docker refuses {file}
    symptom: No container starts on this host.
    meaning: A setting stands both in daemon.json and as a flag of the unit (mostly `hosts` and `-H`, or a registry); or the file is no valid JSON.
    now:
      - '`systemctl cat docker`: keep the setting in one place only; `python3 -m json.tool /etc/docker/daemon.json`'
      - '`systemctl daemon-reload; systemctl restart docker`'
    prevent: All settings in daemon.json.
    source: https://github.com/moby/moby/issues/34104; https://github.com/docker/for-linux/issues/165
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: unable to configure the Docker daemon with file /etc/docker/daemon.json: invalid character '}'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Docker daemon has completed initialization'

  - id: docker.old-pid-file
    severity: warning
    layer: host
    title: Docker finds the PID file of another daemon
    pattern: /pid file found, ensure docker is not running|ensure docker is not running or delete/
    hints: ['pid file found, ensure docker is not running', ensure docker is not running or delete]
    says: Docker finds the PID file of another daemon
    symptom: Containers do not start.
    meaning: A dockerd runs already (by hand, or from a snap), or the file is left over.
    now:
      - '`pgrep -a dockerd`; only if none runs, remove /var/run/docker.pid'
    prevent: Try a change of Docker or the kernel on one host first.
    source: 'moby 20.10 and 24: daemon, libnetwork, distribution'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: failed to start daemon: pid file found, ensure docker is not running or delete /var/run/docker.pid'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Daemon has completed initialization'

  - id: docker.storage-driver
    severity: warning
    layer: host
    title: Docker cannot use its storage driver
    pattern: /error initializing graphdriver|without d_type support/
    hints: [error initializing graphdriver, without d_type support]
    says: Docker cannot use its storage driver
    symptom: Containers do not start.
    meaning: The driver in daemon.json is gone from this release (aufs, devicemapper), the kernel lacks overlay, or /var/lib/docker is on NFS or on XFS without ftype=1. After an upgrade the directory may hold data of an older driver, or of two.
    now:
      - '`findmnt -T /var/lib/docker; grep overlay /proc/filesystems`; use overlay2 on ext4 or a new XFS'
      - 'With another driver the old images and containers are not seen. Do not delete /var/lib/docker: the volumes with the database are in it'
      - 'Data of two drivers: name the one that has your containers as `storage-driver` in daemon.json'
    prevent: Try a change of Docker or the kernel on one host first.
    source: 'moby 20.10 and 24: daemon, libnetwork, distribution'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: failed to start daemon: error initializing graphdriver: driver not supported'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [graphdriver] using prior storage driver: overlay2'

  - id: docker.cgroups-unfit
    severity: warning
    layer: host
    title: Docker does not find the control groups that it expects
    pattern: /Devices cgroup isn't mounted/
    hints: [Devices cgroup isn't mounted]
    says: Docker does not find the control groups that it expects
    symptom: Containers do not start.
    meaning: 'The host has cgroup v2 only and Docker is older than 20.10. Or no control groups are mounted: a host without systemd, or a container that is not privileged.'
    now:
      - '`stat -fc %T /sys/fs/cgroup`; cgroup2fs: upgrade Docker. Without systemd install cgroupfs-mount'
    prevent: Try a change of Docker or the kernel on one host first.
    source: 'moby 20.10 and 24: daemon, libnetwork, distribution'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: Error starting daemon: Devices cgroup isn't mounted"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Cgroup Version: 2'

  - id: docker.no-address-pool
    severity: warning
    layer: host
    title: Docker finds no free network
    pattern: /non-overlapping IPv4 address pool|Pool overlaps with other one/
    hints: [non-overlapping IPv4 address pool, Pool overlaps with other one]
    says: Docker finds no free network
    symptom: Containers do not start.
    meaning: Old networks use up its ranges, or routes of the host (a VPN) cover them.
    now:
      - '`docker network ls; ip route`; remove networks that nobody uses, or set `default-address-pools` in daemon.json'
    prevent: Try a change of Docker or the kernel on one host first.
    source: 'moby 20.10 and 24: daemon, libnetwork, distribution'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: could not find an available, non-overlapping IPv4 address pool among the defaults to assign to the network'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Default bridge (docker0) is assigned with an IP address 172.17.0.0/16'

  - id: docker.network-not-set-up
    severity: warning
    layer: host
    title: Docker cannot set up its bridge
    pattern: /Error initializing network controller/
    hints: [Error initializing network controller]
    says: Docker cannot set up its bridge
    symptom: Containers do not start.
    meaning: iptables does not work (modules of another kernel, or legacy against nft), firewalld has docker0 in another zone, or the routes of a VPN leave no range for the bridge. After a crash the stored networks may clash with docker0.
    now:
      - Read the end of the line; `iptables -t nat -L -n`; after an upgrade of the kernel restart the host
      - 'ZONE_CONFLICT: `firewall-cmd --permanent --zone=ZONE --remove-interface=docker0`, and reload. No free range: set `bip` in daemon.json'
      - 'Networks clash: stop Docker and move /var/lib/docker/network/files aside. Networks of your own must then be made again'
      - 'Kolla needs no bridge: `"bridge": "none"` and `"iptables": false` in daemon.json. Other containers on a bridge lose their network by that'
    prevent: Try a change of Docker or the kernel on one host first.
    source: 'moby 20.10 and 24: daemon, libnetwork, distribution'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: failed to start daemon: Error initializing network controller: error creating default "bridge" network'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Loading containers: done.'

  - id: docker.no-forwarding
    severity: warning
    layer: host
    title: The host does not forward packets of containers
    pattern: /IPv4 forwarding is disabled/
    hints: [IPv4 forwarding is disabled]
    says: the host does not forward packets of containers
    symptom: Containers reach nothing beyond the host.
    meaning: A file of sysctl set net.ipv4.ip_forward back to 0 after Docker had started.
    now:
      - Write `net.ipv4.ip_forward = 1` in /etc/sysctl.d, remove the line with 0, and run `sysctl --system`
    prevent: Try a change of Docker or the kernel on one host first.
    source: 'moby 20.10 and 24: daemon, libnetwork, distribution'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WARNING: IPv4 forwarding is disabled. Networking will not work.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: net.ipv4.ip_forward = 1'

  - id: docker.too-new
    severity: warning
    layer: host
    title: Docker is newer than the tool that drives it
    pattern: '/client version [\d.]{1,8} is too old\. Minimum supported API|KeyError: \\{0,4}''(?:KernelMemory|ContainerConfig)/'
    hints: [Minimum supported API version, KernelMemory, ContainerConfig]
    says: Docker no longer has what its client asks for
    symptom: Tasks with containers fail; running containers go on.
    meaning: 'An upgrade of Docker took away a field or an old API: KernelMemory went with 23, APIs below 1.44 with 29.'
    now:
      - Upgrade Kolla Ansible to the newest state of its branch, and the Python library docker
      - Or go back to the Docker before, and hold its package
    prevent: Pin Docker on all hosts.
    source: 'kolla-ansible: commit f253f99; https://github.com/ansible-collections/community.docker/issues/1191'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: KeyError: 'KernelMemory'"
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error response from daemon: client version 1.40 is too old. Minimum supported API version is 1.44'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: "KernelMemory": 0,'

  - id: docker.library-mixed
    severity: warning
    layer: service
    title: The Python libraries of Docker do not fit each other
    pattern: /Not supported URL scheme http\+docker|(?:Failed to import|cannot import).*\bdocker\b.*(?:Python|SDK)|Docker SDK for Python/
    hints: [URL scheme http+docker, docker, Docker SDK for Python]
    programs: /(?!)/
    says: the Python library of Docker is missing or too old for `requests`
    symptom: Every task with containers fails.
    meaning: 'The Python package docker is missing in the Python that Ansible uses on the host, often because it went into a virtual environment. "http+docker": requests 2.32 and later need docker 7.1 or later.'
    now:
      - '`pip install "docker>=7.1"` in the environment of the hosts, or `pip install "requests<2.32"`'
      - '`ansible_python_interpreter` leads to that environment'
    prevent: '`kolla-ansible bootstrap-servers` after each upgrade of Kolla.'
    source: docker-py 7.1 release notes; requests 2.32 release notes
    matches:
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "Error connecting: Not supported URL scheme http+docker"}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ok: [ctl1] => {"changed": false}'

  - id: docker.library-too-old
    severity: warning
    layer: service
    title: Ansible finds the Python library of Docker too old
    pattern: /docker-py version is (?<have>\d[\w.]{0,15}?)\. Minimum version required is (?<want>\d{1,3}(?:\.\d{1,3}){1,2})/
    hints: ['docker-py version is ']
    says: Ansible has docker-py {have} and asks for {want}
    symptom: Every task with containers fails.
    meaning: 'The library on the managed host is older than the module needs. If its number is in fact the higher one, as 1.10 against 1.7, the fault is in Ansible: before 2.1.3 it compares versions as text.'
    now:
      - 'The library is older: upgrade it in the Python that Ansible uses on that host'
      - 'It is newer: upgrade Ansible on the host that runs the playbook'
    prevent: Pin Ansible and the library together.
    source: 'Ansible 2.1.2 and 2.1.3: lib/ansible/module_utils/docker_common.py'
    matches:
      - 'Nov 21 12:03:04 ctl1 ansible-docker_login[7]: Error: docker-py version is 1.5.0. Minimum version required is 1.7.0.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 ansible-command[7]: docker-py version is 1.10.6'
