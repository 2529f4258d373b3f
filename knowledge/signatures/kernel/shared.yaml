# What signatures of several files here have in common.

shared:
  firmware: Keep BIOS and the firmware of cards and disks up to date.
