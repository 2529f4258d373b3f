# shellcheck shell=sh
# A host's PCI devices, and what the host itself uses each for. Reads only. Parsed by pci.ts.
# Manual: Linux, Documentation/ABI/testing/sysfs-bus-pci
sys=/sys

# The innermost PCI device above a device of another class.
owner_of() {
  readlink -f "$1" | grep -oE '[0-9a-f]{4,}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]' | tail -n 1
}

for table in DMAR IVRS IORT; do
  [ ! -e "$sys/firmware/acpi/tables/$table" ] || echo "firmware $table"
done
for device in "$sys"/bus/pci/devices/*; do
  [ -e "$device/vendor" ] || continue
  read -r vendor <"$device/vendor"
  read -r product <"$device/device"
  read -r class <"$device/class"
  group=$(readlink "$device/iommu_group") || group=-
  functions=$(cat "$device/sriov_totalvfs" 2>/dev/null) || functions=0
  echo "device ${device##*/} ${vendor#0x}:${product#0x} ${class#0x} ${group##*/} $functions"
  [ "$(cat "$device/boot_vga" 2>/dev/null)" != 1 ] || echo "use ${device##*/} its console"
done
for nic in "$sys"/class/net/*; do
  [ -e "$nic/device" ] || continue
  echo "nic $(owner_of "$nic") ${nic##*/}"
  [ $(($(cat "$nic/flags") & 1)) = 0 ] || echo "use $(owner_of "$nic") the interface ${nic##*/}"
done
for disk in "$sys"/block/*; do
  # With NVMe multipath, a namespace is below its subsystem, which links to the controllers.
  for path in "$disk" "$disk"/device/nvme[0-9]*; do
    owner=$(owner_of "$path")
    [ -z "$owner" ] || [ ! -e "$path" ] || [ "$(cat "$disk/size")" = 0 ] || echo "use $owner the disk ${disk##*/}"
  done
done
