// The lint rule house/deletes: code that can reach an OpenStack API names no destructive request itself. It calls
// src/openstack/owned.ts, which checks the owner first.

/** The method, and the actions that destroy or detach something with PUT or POST. */
export const DESTRUCTIVE =
  /\bDELETE\b|\b(?:remove_(?:router_interface|external_gateways|extraroutes)|forceDelete|os-(?:force_delete|force_detach|detach|unmanage))\b/;

/** Other APIs than OpenStack's, and texts about logs and configuration. */
const UNCHECKED = [
  'openstack/owned.ts',
  'portal/keystone.ts', // Log-out revokes the caller's own token.
  'audit/',
  'doctor/',
  'drills/queue-account.ts',
  'lab/redfish.ts',
  'net/',
  'operations/monitoring/host-silence.ts',
  'operations/restore/corrections/', // SQL on restored records: see "Who deletes cloud objects" in ARCHITECTURE.md.
  'resources/',
];

/** @param {string} file Path below src/. */
export function mayDelete(file) {
  return UNCHECKED.some((prefix) => file.startsWith(prefix));
}
