// The position of a stopped member's copy. Asked of InnoDB, because after a power cut grastate.dat says -1 on every member; once,
// because it takes a while, and two that ask at the same time lock each other out of the files. Kept until MariaDB starts
// (units.ts), or other files are in place.
import positionFunction from '#programs/galera/position.sh';

/** InnoDB's crash recovery of a large database takes minutes. */
export const RECOVERY_SECONDS = 600;

/** In /run: gone with a reboot. `UUID:SEQNO`, then which file it was read from. */
export const POSITION = '/run/hastack/galera-position';

/** Keeps the members from starting the cluster by themselves until MariaDB starts: their data are about to be replaced. */
export const HANDS_OFF = '/run/hastack/galera-hands-off';
export const HANDS_OFF_SCRIPT = `install -d -m 755 /run/hastack && touch ${HANDS_OFF}`;

/** A shell function that prints `UUID:SEQNO`, and fails when that cannot be told. For a host on which no mariadbd runs. */
export const READ_POSITION = `DATA=/var/lib/mysql POSITION=${POSITION} RECOVERY_SECONDS=${RECOVERY_SECONDS}
${positionFunction}`;
