// A server's baseboard controller by Redfish. Trust is explicit: the certificate's fingerprint, or an authority.
// Some boards list several systems, in no promised order: one of them is taken only by name.
// Upstream: https://www.dmtf.org/standards/redfish (DSP0266; schema ComputerSystem, ActionInfo)
import { bmcSystemName } from '../model/cluster.ts';
import { BoardError, boardWith } from './board.ts';
import type { Board, PowerOrder, PowerState } from './board.ts';
import { field, redfish } from './redfish-http.ts';
import type { Redfish, RedfishAccess } from './redfish-http.ts';
import { redfishRight } from './redfish-right.ts';

export interface RedfishOptions extends RedfishAccess {
  /** Which of several: the last part of its path, or all of it. */
  readonly system?: string;
}

const SYSTEMS = '/redfish/v1/Systems';
const POWER_STATES: readonly PowerState[] = ['On', 'Off', 'PoweringOn', 'PoweringOff'];

/** The first that the system offers. Never the button: it switches off what it should switch on. */
const RESET_TYPES: Readonly<Record<PowerOrder, readonly [string, ...string[]]>> = {
  on: ['On', 'ForceOn'],
  off: ['ForceOff'],
  'shut down': ['GracefulShutdown'],
};

export function redfishBoard(options: RedfishOptions): Board {
  const service = redfish(options);
  let path = options.system?.startsWith('/') === true ? options.system : undefined;
  /** As it was last read: with the orders that it takes in this state. */
  let system: unknown;
  return boardWith(
    {
      powerState: async (signal) => {
        path ??= await findSystem(options, service, signal);
        system = await service.get(path, signal);
        const state = field(system, 'PowerState');
        return POWER_STATES.find((each) => each === state) ?? 'Unknown';
      },
      identity: async (signal) => {
        path ??= await findSystem(options, service, signal);
        system ??= await service.get(path, signal);
        const values = (...names: readonly string[]): readonly string[] =>
          stringsIn(names.map((name) => field(system, name))) ?? [];
        // iDRAC reports the service tag, which is the host's serial number, as SKU.
        const isDell = values('Manufacturer').some((name) => name.startsWith('Dell'));
        return { uuids: values('UUID'), serials: values('SerialNumber', ...(isDell ? ['SKU'] : [])) };
      },
      order: async (order, signal) => {
        const reset = field(field(system, 'Actions'), '#ComputerSystem.Reset');
        const target = field(reset, 'target');
        const type = resetType(options, order, await offeredTypes(service, reset, signal));
        await service.post(
          typeof target === 'string' ? target : `${path}/Actions/ComputerSystem.Reset`,
          { ResetType: type },
          signal,
        );
      },
      powerRight: (signal) => redfishRight(service, options.user, signal),
      close: () => service.close(),
    },
    options,
    options.clock,
  );
}

async function findSystem(options: RedfishOptions, service: Redfish, signal?: AbortSignal): Promise<string> {
  const members = field(await service.get(SYSTEMS, signal), 'Members');
  const paths = (Array.isArray(members) ? members : []).flatMap((member: unknown) => {
    const path = field(member, '@odata.id');
    return typeof path === 'string' ? [path] : [];
  });
  // Seen on boards that still start.
  if (paths.length === 0) throw new BoardError('not-yet', options, { message: 'shows no system' });
  const { host, system } = options;
  const found = system === undefined ? paths : paths.filter((path) => bmcSystemName(path) === system);
  const [first] = found;
  if (first !== undefined && found.length === 1) return first;
  const names = paths.map(bmcSystemName).join(', ');
  throw new BoardError('final', options, {
    message: system === undefined ? `has several systems: ${names}` : `has no system ${system}; it has: ${names}`,
    hint: `Write into hosts.${host}.bmc which of them is ${host}: system: ${bmcSystemName(paths[0] ?? '')}, for example.`,
  });
}

/** Undefined when the system does not tell. It may offer other types when it is on than when it is off. */
async function offeredTypes(
  service: Redfish,
  reset: unknown,
  signal?: AbortSignal,
): Promise<readonly string[] | undefined> {
  const listed = stringsIn(field(reset, 'ResetType@Redfish.AllowableValues'));
  const info = field(reset, '@Redfish.ActionInfo');
  if (listed !== undefined || typeof info !== 'string' || info === '') return listed;
  const parameters = field(await service.get(info, signal), 'Parameters');
  const type: unknown = Array.isArray(parameters)
    ? parameters.find((each: unknown) => field(each, 'Name') === 'ResetType')
    : undefined;
  return stringsIn(field(type, 'AllowableValues'));
}

function stringsIn(value: unknown): readonly string[] | undefined {
  const texts = Array.isArray(value) ? value.filter((each): each is string => typeof each === 'string') : [];
  return texts.length === 0 ? undefined : texts;
}

function resetType(options: RedfishOptions, order: PowerOrder, offered: readonly string[] | undefined): string {
  const types = RESET_TYPES[order];
  const type = offered === undefined ? types[0] : types.find((each) => offered.includes(each));
  if (type !== undefined) return type;
  // On is tried to the end: a host must not stay off because its board was confused for a moment.
  throw new BoardError(order === 'on' ? 'not-yet' : 'final', options, {
    message: `offers ${offered?.join(', ')}, and not ${types.join(' or ')}`,
    hint: 'Look for a newer firmware of the board, or for the way it allows this on its own pages.',
  });
}
