# Pulling images and running containers with Docker.

signatures:
  - id: docker.registry-silent
    severity: warning
    layer: network
    title: A host does not reach the registry of its images
    pattern: '/Get \\{0,4}"?https?:\/\/(?<peer>[\w.:-]{1,80})\/v[12]\/(?:repositories\/\S{1,160}?)?\\{0,4}"?: (?:net\/http: |dial tcp|context deadline)/'
    hints: ['/v2/": ', /v2/\, '/v2/: ', /v1/repositories/]
    says: the registry {peer} does not answer
    symptom: Images cannot be fetched; the deployment stops.
    meaning: '`docker_registry` names one that does not run, or the way out needs a proxy: Docker does not take that of the shell. Kolla also cuts the way when `neutron_external_interface` is the interface that leads out.'
    now:
      - '`curl -i https://REGISTRY/v2/` on that host; start the registry, or correct or remove `docker_registry` in globals.yml'
      - '"lookup": the name does not resolve; check /etc/resolv.conf of that host'
      - A proxy or mirror belongs into the settings of Docker; `kolla-ansible pull` before `deploy`
    prevent: A registry of your own.
    source: published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error response from daemon: Get "https://10.0.0.9:4000/v2/": dial tcp 10.0.0.9:4000: i/o timeout'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: GET /v2/: 200'

  - id: docker.image-missing
    severity: warning
    layer: service
    title: An image of a container is not in the registry
    pattern: /manifest (?:for (?<image>\S+) not found|unknown)|pull access denied for (?<denied>[^\s,]+)|repository (?!')\S+ not found|Tag [\w.-]{1,60} not found in repository/
    hints: [not found in repository, 'manifest for ', manifest unknown, pull access denied, 'repository ']
    says: the registry has no image {image}{denied}
    symptom: The deployment stops.
    meaning: 'The tag does not exist: a release that was removed, another distribution, or another registry (Kolla moved to quay.io/openstack.kolla). "pull access denied" is a wrong name, or a private registry without `docker login`.'
    now:
      - '`docker_registry`, `docker_namespace`, `openstack_release`, `kolla_base_distro` in globals.yml'
      - 'An old release: build the images, `kolla-build`'
      - '`openstack_release` is the name of a release, such as 2024.1, not the version of Kolla; best leave it unset. An own registry must be filled first: `kolla-build --registry HOST:PORT --push`'
    prevent: A registry of your own with the images that you use.
    source: 'Kolla Ansible manual: Quickstart, images'
    matches:
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "manifest for kolla/nova-api:train not found: manifest unknown"}'
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "Unknown error message: Tag 5.0.9 not found in repository docker.io/kolla/centos-binary-cron"}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ok: [ctl1] => {"changed": false}'

  - id: docker.registry-limit
    severity: warning
    layer: network
    title: The registry gives no more images for now
    pattern: /toomanyrequests|reached your (?:unauthenticated )?pull rate limit/
    hints: [toomanyrequests, pull rate limit]
    says: the registry limits downloads
    symptom: The deployment stops.
    meaning: Docker Hub counts downloads for each address; all hosts behind one share it.
    now:
      - '`docker login`, or wait some hours'
      - '`docker_registry: quay.io`, or a mirror: `registry-mirrors` in /etc/docker/daemon.json'
    prevent: A registry of your own.
    source: 'Docker manual: Pull usage and limits'
    matches:
      - '2026-11-21T12:03:04.123456789Z toomanyrequests: You have reached your pull rate limit.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Pull complete

  - id: docker.registry-without-tls
    severity: warning
    layer: network
    title: A registry speaks HTTP, and Docker wants HTTPS
    pattern: /server gave HTTP response to HTTPS client/
    hints: [HTTP response to HTTPS client]
    instead: [tls.plain-http]
    says: the registry speaks no TLS
    symptom: No image comes from it.
    meaning: Docker trusts registries without TLS only when they are listed.
    now:
      - '`{"insecure-registries": ["HOST:PORT"]}` in /etc/docker/daemon.json on all hosts (Kolla: `docker_registry_insecure: yes`); restart Docker'
    prevent: A certificate for the registry.
    source: 'Docker manual: dockerd, insecure registries'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error response from daemon: http: server gave HTTP response to HTTPS client'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Pull complete

  - id: docker.other-architecture
    severity: warning
    layer: host
    title: An image is not there for this processor
    pattern: /no matching manifest for (?<platform>\S{1,40}) in the manifest list/
    hints: [no matching manifest for]
    says: the image is not built for {platform}
    symptom: Containers do not start.
    meaning: This tag is published for other architectures only.
    now:
      - '`docker manifest inspect IMAGE`; take a tag for this architecture, or build it'
    prevent: Try a change of Docker or the kernel on one host first.
    source: 'moby 20.10 and 24: daemon, libnetwork, distribution'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: no matching manifest for linux/arm64/v8 in the manifest list entries'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Status: Downloaded newer image'

  - id: docker.port-taken
    severity: warning
    layer: host
    title: The port of a container is taken
    pattern: '/Bind for (?<address>\S{1,60}) failed: port is already allocated/'
    hints: [port is already allocated]
    says: another container has {address}
    symptom: The container does not start.
    meaning: 'Another container publishes this port: one of an earlier run, or a second member on the same host.'
    now:
      - '`docker ps --filter publish=PORT`; stop it, or give each member another port of the host'
      - 'None is shown: a docker-proxy is left over (`ss -ltnp`). `systemctl restart docker` frees the port, and stops all containers unless live-restore is on'
    prevent: One port of the host for each container.
    source: the messages of the Docker daemon, as public notes quote them
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error response from daemon: Bind for 0.0.0.0:5672 failed: port is already allocated.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Listening on 0.0.0.0:5672'

  - id: docker.name-taken
    severity: warning
    layer: host
    title: A container of this name is left over
    pattern: /[Tt]he container name \\{0,2}"\/?(?<name>[\w.-]{1,80})\\{0,2}" is already in use/
    hints: ['" is already in use']
    says: there is a container {name} already
    symptom: The new container is not made.
    meaning: A stopped container keeps its name.
    now:
      - destructive: <<risk.deletion>>
        do: '`docker start NAME` runs the old one; `docker rm NAME` removes it, with the data that are not in a volume'
    prevent: Let one tool manage the containers.
    source: the messages of the Docker daemon, as public notes quote them
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error response from daemon: Conflict. The container name "/rabbitmq" is already in use by container "3f2a".'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: port "5672" is already in use'

  - id: docker.file-became-directory
    severity: warning
    layer: host
    title: A directory stands where a file should be
    pattern: '/Are you trying to mount a directory onto a file|\[Errno 21\] Is a directory: ''(?<path>\/[^'']{1,200}\.(?:conf|cfg|cnf|ini|json|ya?ml|pem|crt|key|keyring))''/'
    hints: [mount a directory onto a file, '[Errno 21] Is a directory']
    says: a directory stands in the place of a file ({path})
    symptom: The container does not start, or runs without its configuration.
    meaning: The file was not on the host when it was mounted with `-v`, so Docker made an empty directory of that name.
    now:
      - 'On the host: `rmdir PATH`, put the file there, and make the container anew. Give the whole path'
    prevent: Mount with `--mount type=bind`, which refuses a missing file.
    source: the messages of the Docker daemon, as public notes quote them
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: not a directory: unknown: Are you trying to mount a directory onto a file (or vice-versa)?'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: IsADirectoryError: [Errno 21] Is a directory: '/var/lib/nova'"

  - id: docker.mount-not-shared
    severity: warning
    layer: host
    title: A mount of the host is not shared with containers
    pattern: /is mounted on \S{1,200} but it is not a shared (?:or slave )?mount/
    hints: [but it is not a shared]
    says: a volume needs a shared mount
    symptom: Containers with `:shared` volumes, such as those of Neutron and Nova, do not start.
    meaning: The mount is private on the host, or the unit of Docker has `MountFlags=slave`.
    now:
      - '`findmnt -o TARGET,PROPAGATION PATH`; `mount --make-rshared PATH`; take MountFlags out of `systemctl cat docker`'
    prevent: Keep the unit of the package.
    source: the messages of the Docker daemon, as public notes quote them
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error response from daemon: path /run is mounted on /run but it is not a shared mount'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /run is mounted on tmpfs'

  - id: docker.volume-unbound
    severity: warning
    layer: storage
    title: A pod waits for a volume that nobody provides
    pattern: /pod has unbound (?:immediate )?PersistentVolumeClaims/
    hints: ['pod has unbound ']
    says: a pod has no volume
    symptom: The pod of the database or broker stays Pending.
    meaning: The claim names a storage class that does not exist, there is no default class, or its provisioner fails. For some seconds after a pod is made this is normal.
    now:
      - '`kubectl get storageclass`; `kubectl describe pvc NAME`'
    prevent: Set up storage before the charts are installed.
    source: the messages of the scheduler of Kubernetes, as public notes quote them
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Warning  FailedScheduling  0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Normal  Scheduled  Successfully assigned openstack/rabbitmq-0'

  - id: docker.restarting
    vague: true
    severity: warning
    layer: host
    title: A container ends again and again
    pattern: /Container \w{1,64} is restarting, wait until the container is running/
    hints: ['is restarting, wait until']
    says: a container is in a loop of restarts
    symptom: Commands in it fail, and its service is down.
    meaning: Its program fails at the start. This message does not say why.
    now:
      - '`docker logs --tail 50 NAME`; Kolla: /var/log/kolla/SERVICE/. Run `hastack doctor` on that'
    prevent: Nothing.
    source: the messages of the Docker daemon, as public notes quote them
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error response from daemon: Container 3f2a9c is restarting, wait until the container is running'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Container 3f2a9c is running'

  - id: docker.memory-limit
    severity: warning
    layer: host
    title: A container was killed at its limit of memory
    pattern: '/^\s*[Rr]eason: {1,20}OOMKilled|"OOMKilled": true/'
    hints: [OOMKilled]
    says: a container was killed for its memory
    symptom: It restarts without a word in its log, with exit code 137.
    meaning: Its limit is below what the program takes. RabbitMQ and MariaDB may size themselves by the memory of the host, and OpenStack starts workers by the number of its processors.
    now:
      - Raise the limit, or set `vm_memory_high_watermark.absolute`, `innodb_buffer_pool_size` or `workers` to fit
      - 'If it is killed right at its start: lower the limit of open files, `--ulimit nofile=65536:65536`'
    prevent: Set sizes from the limit of the container.
    source: '`kubectl describe pod`, as public notes quote it'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Reason:       OOMKilled'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: "OOMKilled": false,'
