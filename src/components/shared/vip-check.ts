// How often the holder of a VIP is asked whether it still answers there. Keepalived renders it; what a service costs whose
// members hold their own VIP is reckoned from it.
// Manual: keepalived.conf(5), "VRRP script(s)"
import { timer } from './timers.ts';
import type { TimerContext } from './timers.ts';

/** Seconds, and numbers of checks. */
export const VIP_CHECK = { interval: 0.5, timeout: 1, fall: 2, rise: 2 } as const;

/** Of one `vrrp_script`, with what the spec changes in it or in all of them. */
export function vipCheckTimers(
  ctx: TimerContext,
  script: string,
): Omit<Record<keyof typeof VIP_CHECK, number>, 'rise'> {
  const read = (option: 'interval' | 'timeout' | 'fall'): number =>
    ['vrrp_script', `vrrp_script ${script}`].reduce<number>(
      (value, section) => timer(ctx, { file: 'keepalived.conf', section, option }, value),
      VIP_CHECK[option],
    );
  return { interval: read('interval'), timeout: read('timeout'), fall: read('fall') };
}
