// Who hears of alerts, as the spec names them. Passwords are not in it: run/identity/identity.ts brings them.

export interface AlertMail {
  readonly to: readonly string[];
  readonly from: string;
  /** With its port. */
  readonly server: string;
  readonly user?: string;
  /** File of the operator that holds the password of `user`. */
  readonly password?: string;
  /** The server is spoken to encrypted, or not at all. */
  readonly tls: boolean;
}

export interface AlertReceivers {
  readonly mail?: AlertMail;
  /** URL that gets every alert as JSON. */
  readonly webhook?: string;
  /** URL that is called as long as all is well, and raises the alarm itself when it is not. */
  readonly heartbeat?: string;
}
