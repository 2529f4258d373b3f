// Whether a BMC belongs to the host that the spec assigns it to. Firmware is unreliable here: UUIDs come in three byte orders,
// servers of one series may share a UUID or serial number, and some report placeholders. Only a contradiction is a mismatch.
// Sources: DMTF DSP0134 (SMBIOS) 7.2.1; IPMI 2.0, 20.8 and 22.14; Redfish ComputerSystem, UUID
export interface SystemIdentity {
  readonly uuids: readonly string[];
  readonly serials: readonly string[];
}

export interface HostIdentity extends SystemIdentity {
  /** systemd takes it from the UUID of a virtual machine or container. It can match, and never contradicts. */
  readonly machineId: string;
}

export type IdentityVerdict =
  | { readonly result: 'match' }
  | { readonly result: 'mismatch' | 'unknown'; readonly reason: string };

const PLACEHOLDER_UUID = /^(?:0+|f+|03000200040005000006000700080009|00020003000400050006000700080009)$/;
const PLACEHOLDER_SERIAL = /^(?:\D*|0+|0?1234567\d*)$/;

export function compareIdentity(
  host: string,
  bmc: SystemIdentity,
  hosts: ReadonlyMap<string, HostIdentity>,
): IdentityVerdict {
  const own = hosts.get(host);
  if (own === undefined) return { result: 'unknown', reason: 'the host could not be read' };
  const uuids = validUuids(bmc.uuids).flatMap(byteOrders);
  const serials = validSerials(bmc.serials);
  const owners = (reported: readonly string[], of: (identity: HostIdentity) => readonly string[]): readonly string[] =>
    [...hosts].filter(([, each]) => of(each).some((value) => reported.includes(value))).map(([name]) => name);
  const evidence = [
    { what: 'UUID', names: owners(uuids, (each) => validUuids([...each.uuids, each.machineId])) },
    { what: 'serial number', names: owners(serials, (each) => validSerials(each.serials)) },
  ];
  const unique = evidence.find(({ names }) => names.length === 1);
  if (unique?.names[0] === host) return { result: 'match' };
  if (unique !== undefined)
    return { result: 'mismatch', reason: `it reports the ${unique.what} of ${unique.names[0]}` };
  if (evidence.some(({ names }) => names.includes(host)))
    return { result: 'unknown', reason: 'several hosts share the identity that it reports' };
  if (uuids.length + serials.length === 0) return { result: 'unknown', reason: 'it reports no UUID or serial number' };
  const bothDiffer = [uuids, serials, validUuids(own.uuids), validSerials(own.serials)].every(
    ({ length }) => length > 0,
  );
  return { result: bothDiffer ? 'mismatch' : 'unknown', reason: `it reports ${shown(bmc)}, the host ${shown(own)}` };
}

export function identityFix(host: string): string {
  return `Correct address or system in hosts.${host}.bmc and run hastack state bmc. If the firmware is wrong, set verifyIdentity: false there.`;
}

function validUuids(values: readonly string[]): readonly string[] {
  return values
    .map((value) => value.toLowerCase().replaceAll(/[\s-]/g, ''))
    .filter((hex) => /^[\da-f]{32}$/.test(hex) && !PLACEHOLDER_UUID.test(hex));
}

function validSerials(values: readonly string[]): readonly string[] {
  return values.map((value) => value.trim().toUpperCase()).filter((value) => !PLACEHOLDER_SERIAL.test(value));
}

/** RFC 4122, SMBIOS (the first three fields little-endian) and IPMI (all reversed). */
function byteOrders(hex: string): readonly string[] {
  const reversed = (from: number, to: number): string => (hex.slice(from, to).match(/../g) ?? []).toReversed().join('');
  return [hex, reversed(0, 8) + reversed(8, 12) + reversed(12, 16) + hex.slice(16), reversed(0, 32)];
}

function shown({ uuids, serials }: SystemIdentity): string {
  return [...validUuids(uuids), ...validSerials(serials)].map((value) => JSON.stringify(value)).join(' ') || 'nothing';
}
