// The far side of a connection: a small Perl program that runs scripts for us (docs/design/0014-perl-driver.md).
//
// It is sent over stdin and never stored. Frames in:  `R id milliseconds length\n` + script, `K id\n` (abort), `P\n`
// (still here). Frames out: the hello line, then `O id code lengthOut lengthErr\n` + both texts.
// Every script is read by `sh` from a pipe, as one compound command: a script that arrived torn is a syntax error and
// does nothing. A script has a session of its own and a mark in its environment, by which its processes are found
// even when they left the group. When stdin ends, or nothing was heard for some time, everything is ended within 2 s.
// Manual: perlipc(1), sh(1), signal(7).
import program from '#programs/remote/driver.pl';

export const DRIVER_HELLO = 'HASTACK-DRIVER-1';

export interface DriverLimits {
  /** Ends everything when no frame came for this long: a cut network does not close the connection. */
  readonly silenceSeconds: number;
  /** Bytes kept of stdout and of stderr of a script; the rest is read and dropped. */
  readonly outputBytes: number;
}

export const DRIVER_LIMITS: DriverLimits = { silenceSeconds: 30, outputBytes: 8 * 1024 * 1024 };

/** Reads the driver from stdin and becomes it: keeps the process list short and the text out of argv. */
export function bootstrap(driver: string): string {
  const bytes = Buffer.byteLength(driver);
  return (
    `my ($s, $n) = ("", ${bytes}); ` +
    'while (length($s) < $n) { my $r = sysread(STDIN, $s, $n - length($s), length($s)); exit 97 unless $r } ' +
    'eval $s; die $@ if $@'
  );
}

export function driverSource(limits: DriverLimits = DRIVER_LIMITS): string {
  return `my ($SILENCE, $CAP, $HELLO) = (${limits.silenceSeconds}, ${limits.outputBytes}, '${DRIVER_HELLO}');\n${DRIVER}`;
}

const DRIVER = program;
