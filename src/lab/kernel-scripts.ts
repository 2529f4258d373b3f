// How the kernel of twins is made: user-mode Linux, from Debian's source package, in an overlay over the twins' base image, so
// that nothing is installed on this machine. Constant texts; what varies are positional parameters. What a kill leaves
// compiled is used by the next try. Manuals: kbuild's Documentation/kbuild/kconfig.rst, depmod(8).
// From backports: since 6.16 user-mode Linux catches system calls by seccomp, which makes it twice as fast as the kernel of
// Debian 13 and its package `user-mode-linux`; that one also lacks nftables for IPv4 and IPv6.
import kernelCableDriver from '#programs/lab/kernel-cable-driver.c';
import kernelBuild from '#programs/lab/kernel-build.sh';

/** Parameters: final directory, building directory, root of the base, options, then additions to the driver of network cards. */
export const KERNEL_SCRIPT = kernelBuild;

/**
 * A cable that is pulled takes the carrier away, as on a server: the lab takes its end of it down, and such a tap takes no
 * frames. Upstream's driver does not look.
 */
export const CABLE_DRIVER = kernelCableDriver;

export const CABLE_HELPER = `
#include <poll.h>

int uml_vector_plugged(int fd)
{
	struct pollfd tap = { .fd = fd, .events = POLLOUT };

	return poll(&tap, 1, 0) == 1 && (tap.revents & POLLOUT) != 0;
}
`;
