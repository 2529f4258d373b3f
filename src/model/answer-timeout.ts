// How long a service may take to answer an HTTP probe.

/** Seconds. `status` and `plan` share it, so that they agree on a member of a busy host. */
export const ANSWER_TIMEOUT = 10;
