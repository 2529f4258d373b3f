// What is inside the guest image, besides kernel, busybox and dropbear: four shell scripts. Constant texts.
//   init         devices, DHCP on every card, a shell on the serial console (ttyS0), power button
//   udhcpc.sh    address, MTU and routes (also classless ones, RFC 3442) of a lease
//   metadata.sh  keys, name and user data, from the config drive or from 169.254.169.254; asked until it answers; then ssh
//   screen.sh    on the screen (tty1): counts keys and changes colour with each; net/guest-screen.ts reads it
// The image grows nothing and stores nothing: all of it runs from memory. Every step says a line on the console.
// Manuals: busybox(1), dropbear(8); OpenStack Compute user guide, "Metadata".
import guestInit from '#programs/lab/guest-init.sh';
import guestUdhcpc from '#programs/lab/guest-udhcpc.sh';
import guestMetadata from '#programs/lab/guest-metadata.sh';

export const INIT = guestInit;

export const UDHCPC_SCRIPT = guestUdhcpc;

export const METADATA_SCRIPT = guestMetadata;

/** The top row has 16 cells for the count, lowest bit first: white is 1, blue is 0. Manual: console_codes(4). */
export const SCREEN_SCRIPT = String.raw`#!/bin/sh
stty -icanon -echo -isig -ixon
keys=0 code=0
while :; do
  cells=
  for bit in 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15; do cells="$cells\033[4$((4 + 3 * (keys >> bit & 1)))m "; done
  printf "\033[?25l\033[H$cells\033[30;4$((1 + code % 3))m\033[J\033[3;1H$keys keys"
  IFS= read -r -n 1 key || sleep 1
  keys=$((keys + 1)) code=$(printf %d "'$key")
done
`;
