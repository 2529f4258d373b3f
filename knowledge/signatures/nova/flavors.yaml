# Flavors of Nova and the properties of flavors and images.

signatures:
  - id: nova.flavor-unknown
    severity: info
    layer: service
    title: The flavor does not exist, or not for this project
    pattern: /\bFlavor (?:with name )?(?<flavor>[\w.-]{1,80}) could not be found\. {0,3}(?:\(HTTP 400|")/
    hints: [could not be found. (HTTP 400, could not be found."]
    says: there is no flavor {flavor}
    symptom: The instance is not made.
    meaning: A new cloud has no flavors since Newton. Else the flavor is private, was made anew with another id, or its name stands where the id belongs.
    now:
      - '`openstack flavor list --all`; `openstack flavor create --vcpus 1 --ram 512 --disk 1 m1.tiny`'
      - 'Private: `openstack flavor set --project PROJECT FLAVOR`'
    prevent: Make the flavors with the cloud.
    source: 'nova: exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Flavor 1 could not be found. (HTTP 400)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Flavor 1 could be found.

  - id: nova.flavor-public
    severity: warning
    layer: service
    title: Access is given to a flavor that is public
    pattern: /Can not add access to a public flavor|Access list not available for public flavors/
    hints: [Can not add access to a public flavor, Access list not available for public flavors]
    says: the flavor is public
    symptom: The request is refused.
    meaning: Only private flavors have a list of projects, and a flavor cannot be made private afterwards.
    now:
      - '`openstack flavor create --private --project PROJECT …` under a new name'
    prevent: Decide it when the flavor is made.
    source: 'nova: nova/api/openstack/compute/flavor_access.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Can not add access to a public flavor.
      - 2026-11-21T12:03:04.123456789Z Access list not available for public flavors.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z os-flavor-access:is_public True

  - id: nova.flavor-too-small
    severity: info
    layer: service
    title: A flavor is smaller than the image needs
    pattern: /Flavor's (?<what>disk|memory) is too small for requested image|size \d+ exceeded (?:instance_type|flavor) allowed size|Flavor\w*SmallerThan\w+|disk is smaller than the minimum size specified in image metadata|type's disk is too small for requested image|Image is larger than instance type allows/
    hints:
      - larger than instance type allows
      - too small for requested image
      - Flavor's disk is too small
      - Flavor's memory is too small
      - SmallerThan
      - ' allowed size'
      - smaller than the minimum size
    says: the flavor has too little {what} for the image
    symptom: The instance ends in ERROR.
    meaning: The image (unpacked, `virtual size`) or its min_disk and min_ram are larger than the flavor.
    now:
      - '`openstack image show IMAGE -c min_disk -c min_ram -c size`; take a bigger flavor'
    prevent: '`--min-disk` and `--min-ram` at each image, so that dashboards offer only flavors that fit.'
    source: 'nova: nova/exception.py, https://opendev.org/openstack/nova'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] ImageTooLarge: Image is larger than instance type allows'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Instance type's disk is too small for requested image
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Flavor's disk is too small for requested image. Flavor disk is 1 bytes
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.

  - id: nova.zero-disk
    severity: warning
    layer: service
    title: A flavor without a disk is used with an image
    pattern: /Only volume-backed servers are allowed for flavors with zero disk/
    hints: [flavors with zero disk]
    says: a flavor with disk 0 is for volumes only
    symptom: Users are refused with 403; for an administrator it works.
    meaning: With disk 0 the disk would be as big as the image and counted nowhere. Since Stein `os_compute_api:servers:create:zero_disk_flavor` allows that to administrators only.
    now:
      - '`openstack server create --boot-from-volume SIZE --image IMAGE --flavor FLAVOR NAME`'
      - Or take a flavor with a disk
    prevent: Name such flavors so that users see what they are for.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Only volume-backed servers are allowed for flavors with zero disk.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Backup is not supported for volume-backed instances.'

  - id: nova.property-refused
    severity: warning
    layer: service
    title: A property of a flavor or image has a wrong name or value
    pattern: '/extra spec ''(?<name>[^'']{1,80})'' does not appear to be a valid|Invalid image metadata\. Error: |Architecture name ''(?<arch>[^'']{1,30})'' is not (?:recognised|valid)/'
    hints:
      - Architecture name '
      - to be a valid extra spec
      - Invalid image metadata. Error
      - 'Architecture name '
    says: Nova refuses a property ({name}{arch})
    symptom: The property is not set, or no instance starts from the image.
    meaning: It is misspelt, or has the value of another one. Flavors write `hw:name`, images `hw_name`. virtio-scsi is `hw_disk_bus=scsi` with `hw_scsi_model=virtio-scsi`; the architecture is `x86_64` or `aarch64`.
    now:
      - '`openstack image show IMAGE -c properties`; `openstack image unset --property NAME IMAGE`'
      - 'A volume keeps its own copy: `openstack volume set --image-property NAME=VALUE VOLUME`'
    prevent: Boot one instance after each change of properties.
    source: 'nova: api/validation/extra_specs/validators.py, compute/api.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Architecture name 'x86' is not valid
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid image metadata. Error: Field value virtio-scsi is invalid'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Valid image metadata

  - id: nova.image-word-unknown
    severity: warning
    layer: service
    title: A property of the image has a value that Nova does not know
    pattern: /Hypervisor virtualization type '[^']{1,200}' is not recognised|Virtual machine mode '[^']{1,200}' is not recognised/
    hints: [Hypervisor virtualization type ', Virtual machine mode ']
    says: the image names an unknown kind of machine
    symptom: Instances from it are refused.
    meaning: '`hypervisor_type` takes one word such as qemu, and `vm_mode` hvm.'
    now:
      - '`openstack image show IMAGE -c properties`; mend the value or `openstack image unset --property NAME IMAGE`'
    prevent: Set these only in clouds with several hypervisors.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Hypervisor virtualization type 'kvm,qemu' is not recognised
      - 2026-11-21T12:03:04.123456789Z Virtual machine mode 'hvmx' is not recognised
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z hypervisor_type='qemu'

  - id: nova.image-against-flavor
    severity: warning
    layer: service
    title: The image asks for what the flavor forbids
    pattern: /' is not permitted to override|Image vCPU topology [^\n]{1,200}? exceeds/
    hints: ["' is not permitted to override", Image vCPU topology]
    says: properties of image and flavor contradict each other
    symptom: The instance, its resize or its rebuild is refused.
    meaning: Both say something about pinning, NUMA or topology, and the image may not overrule the flavor. A volume keeps the properties of the image that it was made from.
    now:
      - Compare `openstack image show IMAGE -c properties` with the flavor; `openstack image unset --property NAME IMAGE`, or take another flavor
    prevent: Keep such settings in flavors.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Image property 'hw_cpu_policy' is not permitted to override CPU pinning policy set against the flavor
      - 2026-11-21T12:03:04.123456789Z Image vCPU topology (sockets=4, cores=1, threads=1) exceeds the limits of the flavor
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Flavor limits 0:0:0

  - id: nova.flavor-half
    severity: warning
    layer: service
    title: A property of the flavor needs another one
    pattern: /in a non dedicated cpu pinning policy|CPU and memory allocation must be provided for all NUMA nodes|is forbidden when mem_page_size is not set|Mixed instance must have at least 1 pinned vCPU|Realtime policy needs vCPU|CPU number \S{1,12} is (?:larger than max|assigned to two nodes)|CPU number [^\n]{1,60} is not assigned to any node|MB of memory assigned, but expected/
    hints:
      - Realtime policy needs vCPU
      - 'CPU number '
      - MB of memory assigned
      - in a non dedicated cpu pinning policy
      - CPU and memory allocation must be provided for all NUMA nodes
      - is forbidden when mem_page_size is not set
      - Mixed instance must have at least 1 pinned vCPU
    says: the properties of the flavor are not complete or do not add up
    symptom: The instance is refused.
    meaning: Thread policy, real time and isolated emulator threads need `hw:cpu_policy=dedicated`. Uneven NUMA nodes need `hw:numa_cpus.N` and `hw:numa_mem.N` for every node, which together give exactly the processors and memory of the flavor; real time needs `hw:cpu_realtime_mask`; locked memory needs `hw:mem_page_size`.
    now:
      - '`openstack flavor show FLAVOR -c properties`; add what is missing, or unset the property'
    prevent: Boot one instance with each new flavor.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Cannot set cpu thread pinning policy in a non dedicated cpu pinning policy
      - 2026-11-21T12:03:04.123456789Z CPU and memory allocation must be provided for all NUMA nodes
      - 2026-11-21T12:03:04.123456789Z locked_memory value in image or flavor is forbidden when mem_page_size is not set.
      - 2026-11-21T12:03:04.123456789Z Mixed instance must have at least 1 pinned vCPU and 1 unpinned vCPU.
      - 2026-11-21T12:03:04.123456789Z Realtime policy needs vCPU(s) mask configured with at least 1 RT vCPU and 1 ordinary vCPU.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z hw:cpu_policy='dedicated'

  - id: nova.video-memory
    severity: warning
    layer: service
    title: The image asks for more video memory than the flavor allows
    pattern: /requested amount of video memory (?<wanted>\d+) is higher than the maximum allowed by flavor/
    hints: [amount of video memory]
    says: the flavor does not allow {wanted} MB of video memory
    symptom: The instance ends in ERROR.
    meaning: The image has `hw_video_ram`. Without `hw_video:ram_max_mb` a flavor allows 0.
    now:
      - '`openstack flavor set --property hw_video:ram_max_mb=MB FLAVOR`, or take the property from the image'
    prevent: Set both together.
    source: 'nova: virt/libvirt/driver.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] The requested amount of video memory 64 is higher than the maximum allowed by flavor 0.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [-] hw_video_ram=64
