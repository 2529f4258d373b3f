// Read-only shell for what both `apply` and the checks ask a compute host.
// Manual: virsh(1), https://libvirt.org/formatdomaincaps.html

/** Written by `apply`; nova-compute reads them before nova-compute.conf, so that `config:` wins. */
export const VIRT_TYPE_CONF = '/etc/nova/hastack-virt-type.conf';
export const RESERVED_MEMORY_CONF = '/etc/nova/hastack-reserved-memory.conf';

/** Prints the MiB of all defined guests. From libvirt's files, which always count in KiB: libvirtd may be down. */
export const GUESTS_MIB = `cat /etc/libvirt/qemu/*.xml 2>/dev/null | awk -F '[<>]' '/^  <memory / { sum += $3 } END { printf "%d\\n", sum / 1024 }'`;

/** Prints the CPU models that guests of the virtualisation type `$type` can have, one a line; none without libvirtd. */
export const USABLE_MODELS = `timeout 20 virsh -c qemu:///system domcapabilities --virttype "$type" 2>/dev/null | sed -n "s/.*<model usable='yes'[^>]*>\\([^<]*\\)<.*/\\1/p"`;
