// Aodh's alarms. Without `limit`, Aodh answers with all of them on one page.
// Manual: https://docs.openstack.org/aodh/2025.1/contributor/webapi/v2.html
import type { Session } from './session.ts';

/** None without Aodh. Only an administrator may ask for another project than the session's. */
export async function listAlarms(
  { session, signal }: { readonly session: Session; readonly signal?: AbortSignal | undefined },
  project: string,
): Promise<readonly { readonly id: string; readonly name: string }[]> {
  if (!session.has('alarming')) return [];
  // Without a type, Aodh reads an id such as 1234e56 as a number.
  const path = `/v2/alarms?q.field=project_id&q.op=eq&q.type=string&q.value=${project}`;
  const all = await session.request<readonly { readonly alarm_id: string; readonly name: string }[]>('alarming', {
    path,
    signal,
  });
  return all.map(({ alarm_id: id, name }) => ({ id, name }));
}
