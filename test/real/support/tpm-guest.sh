#!/bin/sh
# A recipe for scripts/debian-guest.sh: Debian's signed boot loaders, and the tools for a TPM.
set -eu
export DEBIAN_FRONTEND=noninteractive
apt-get update
apt-get install -y --no-install-recommends shim-signed grub-efi-amd64-signed tpm2-tools libtss2-tcti-device0t64
apt-get clean
