// From outside to the first instance through its floating address; through it to the second one, on its other host;
// from the second one, which has no floating address, out again through the router's SNAT.
import type { GuestResult } from '../../../remote/guest-ssh.ts';
import { sh } from '../../../remote/shell.ts';
import { awaitState, need } from '../bench.ts';
import type { Bench } from '../bench.ts';
import { notHere } from '../step.ts';
import type { VerifyStep } from '../step.ts';

/** Emulated processors boot slowly, and several instances share them. */
const BOOT_SECONDS = 240;
const COMMAND_SECONDS = 20;
/** A distributed router does SNAT on a network host, which may be configured later than the host of the floating IP. */
const SNAT_SECONDS = 180;

export const BOOT_ID = 'cat /proc/sys/kernel/random/boot_id';

export const floatingAddressStep: VerifyStep = {
  name: 'floating-address',
  services: ['nova', 'neutron'],
  after: ['instances', 'router'],
  deadlineSeconds: 60,
  act: async (bench, signal) => {
    bench.made.floatingAddress = await floatingAddressFor(bench, instance(bench, 0).portId, signal);
    return bench.made.floatingAddress;
  },
};

export async function floatingAddressFor(bench: Bench, portId: string, signal: AbortSignal): Promise<string> {
  const { floatingip } = await need(bench, 'user').request<{
    readonly floatingip: { readonly floating_ip_address: string };
  }>('network', {
    method: 'POST',
    path: '/floatingips',
    body: {
      floatingip: {
        floating_network_id: need(bench, 'externalNetworkId'),
        port_id: portId,
        description: bench.name('floating'),
      },
    },
    signal,
  });
  return floatingip.floating_ip_address;
}

export const outsideStep: VerifyStep = {
  name: 'from-outside',
  services: ['nova', 'neutron'],
  after: ['floating-address'],
  deadlineSeconds: BOOT_SECONDS + 30,
  act: async (bench, signal) => {
    const answer = await untilItAnswers(bench, { index: 0, text: 'hostname' }, signal).catch(async (error: unknown) => {
      const why = error instanceof Error ? error.message : String(error);
      throw new Error(`${why}${await lastWords(bench)}`, { cause: error });
    });
    return `ssh with the key of this run; the instance says it is ${answer.trim()}`;
  },
};

export const betweenStep: VerifyStep = {
  name: 'between-instances',
  services: ['nova', 'neutron'],
  after: ['from-outside'],
  deadlineSeconds: BOOT_SECONDS + 60,
  act: async (bench, signal) => {
    const second = instance(bench, 1);
    const first = instance(bench, 0);
    await untilItAnswers(bench, { index: 1, text: 'hostname' }, signal);
    await onInstance(bench, { index: 0, text: sh`ping -c 3 -W 5 ${second.fixedAddress}` }, signal);
    const how = 'ssh through the first, and ping';
    return first.host === second.host ? `${how}; both on ${first.host}` : `${how}, ${first.host} to ${second.host}`;
  },
};

export const outwardStep: VerifyStep = {
  name: 'out-through-snat',
  services: ['nova', 'neutron'],
  after: ['between-instances'],
  deadlineSeconds: SNAT_SECONDS + 30,
  act: async (bench, signal) => {
    const gateway = bench.made.externalGateway;
    if (gateway === undefined) return notHere('the external network has no gateway to ping');
    await awaitState(bench, {
      what: `${instance(bench, 1).name} to ping ${gateway} through SNAT`,
      seconds: SNAT_SECONDS,
      signal,
      look: async () => runOn(bench, { index: 1, text: sh`ping -c 3 -W 5 ${gateway}` }, signal),
      until: (result) => result.code === 0 || said(result),
    });
    return `an instance without a floating address pings ${gateway}`;
  },
};

/** Whether it booted, and got its address, is on its console. */
async function lastWords(bench: Bench): Promise<string> {
  try {
    const { output } = await need(bench, 'user').request<{ readonly output: string }>('compute', {
      method: 'POST',
      path: `/servers/${instance(bench, 0).id}/action`,
      body: { 'os-getConsoleOutput': { length: 10 } },
      deadlineMs: 10_000,
    });
    const lines = output.split('\n').map((line) => line.trim());
    return `; its console ends with: ${lines.filter((line) => line !== '').join(' | ') || 'nothing'}`;
  } catch (error) {
    return `; its console cannot be read: ${error instanceof Error ? error.message : String(error)}`;
  }
}

interface OnInstance {
  /** 0: the one with the floating address. */
  readonly index: 0 | 1;
  readonly text: string;
  readonly seconds?: number;
}

/** What a command printed; throws with its words when it failed. */
export async function onInstance(bench: Bench, command: OnInstance, signal: AbortSignal): Promise<string> {
  const result = await runOn(bench, command, signal);
  if (result.code === 0) return result.stdout;
  throw new Error(`on the instance: ${command.text}: ${said(result)}`);
}

/** `seconds`: how long it may take until ssh answers at all. */
export async function untilItAnswers(bench: Bench, command: OnInstance, signal: AbortSignal): Promise<string> {
  const { stdout } = await awaitState(bench, {
    what: `ssh to ${instance(bench, command.index).name}`,
    seconds: command.seconds ?? BOOT_SECONDS,
    signal,
    look: async () => runOn(bench, { index: command.index, text: command.text }, signal),
    until: (result) => result.code === 0 || said(result),
  });
  return stdout;
}

/** An argument vector that runs a command on the instance with this floating address, as root. */
export function commandAt(bench: Bench, address: string, text: string): readonly [string, ...string[]] {
  const user = userOf(bench);
  return bench.tools.guests.argv({ address, user }, asRoot(user, text));
}

export function userOf({ settings }: Bench): string {
  return settings.image?.user ?? 'root';
}

function asRoot(user: string, text: string): string {
  return user === 'root' ? text : sh`sudo -n sh -c ${text}`;
}

async function runOn(bench: Bench, { index, text, seconds }: OnInstance, signal: AbortSignal) {
  const floating = need(bench, 'floatingAddress');
  const user = userOf(bench);
  const target =
    index === 0 ? { address: floating, user } : { address: instance(bench, 1).fixedAddress, user, through: floating };
  return bench.tools.guests.run(target, {
    text: asRoot(user, text),
    timeoutSeconds: seconds ?? COMMAND_SECONDS,
    signal,
  });
}

export function said({ code, stdout, stderr }: GuestResult): string {
  const words = (stderr.trim() || stdout.trim()).split('\n').slice(-2).join(' ');
  return `${words === '' ? 'nothing was said' : words} (${code === 124 ? 'its time was up' : `exit status ${code}`})`;
}

export function instance(bench: Bench, index: 0 | 1) {
  const found = need(bench, 'instances')[index];
  if (found === undefined) throw new Error(`there is no instance ${index + 1}`);
  return found;
}
