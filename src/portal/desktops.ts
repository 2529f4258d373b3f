// A user's desktops as the page shows them: those of every project in which she has a role.
// The portal knows no teachers. Whoever is a member of other students' projects gets the class view.
import { limiter } from '../lib/limit.ts';
import { DESKTOP_METADATA, isNamedAfter } from '../model/portal.ts';
import type { Desktop, DesktopList } from '../model/portal.ts';
import { byName, projectsOf } from './keystone.ts';
import { listDesktops, stateOf, stopAfterOf } from './nova.ts';
import type { Server } from './nova.ts';
import { viewersOf } from './peers.ts';
import type { Login, Portal } from './portal.ts';
import { projectSession } from './project-session.ts';
import { refusalFor } from './refusal.ts';
import { pinOf } from '../model/pinned.ts';

const PROJECTS_AT_ONCE = 4;

export async function desktopsOf(portal: Portal, login: Login, hasLeft: () => boolean): Promise<DesktopList> {
  const limit = limiter(PROJECTS_AT_ONCE);
  const read = async (project: string): Promise<readonly Desktop[]> =>
    hasLeft() ? [] : desktopsInProject(portal, login, { project, hasLeft });
  const projects = await projectsOf(portal, login);
  const results = await Promise.allSettled(projects.map(async ({ id }) => limit(async () => read(id))));
  const failures = results.flatMap((result) => (result.status === 'rejected' ? [refusalFor(result.reason)] : []));
  const [first] = failures;
  if (first !== undefined && failures.length === projects.length) throw first;
  const desktops = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  return { desktops, unread: failures.length };
}

export async function desktopsInProject(
  portal: Portal,
  login: Login,
  { project, hasLeft }: { readonly project: string; readonly hasLeft: () => boolean },
): Promise<readonly Desktop[]> {
  try {
    const session = await projectSession(portal, login, project);
    const place = { projectName: session.projectName, userName: login.user.name };
    const inTurn = portal.listReads[isNamedAfter(place.projectName, place.userName) ? 'own' : 'others'];
    const servers = await inTurn(login.user.id, hasLeft, async () => listDesktops(session));
    return servers.map((server) => describe(portal, server, place)).toSorted(byName);
  } catch (error) {
    // Her role there does not allow reading instances, or has just been revoked.
    if (['forbidden', 'not-found'].includes(refusalFor(error).code)) return [];
    throw error;
  }
}

export function describe(
  portal: Portal,
  server: Server,
  { projectName, userName }: { readonly projectName: string; readonly userName: string },
): Desktop {
  const course = server.metadata[DESKTOP_METADATA.course];
  const student = course === undefined ? undefined : otherStudent(course, projectName, userName);
  const stopAfterSeconds = stopAfterOf(server);
  return {
    project: server.tenant_id,
    id: server.id,
    name: server.name,
    projectName,
    ...(course !== undefined && { course }),
    ...(student !== undefined && { student }),
    state: stateOf(server),
    processors: server.flavor.vcpus,
    memoryMiB: server.flavor.ram,
    ...(stopAfterSeconds !== undefined && { stopAfterSeconds }),
    ...(pinOf(server.metadata, server.flavor.extra_specs) === 'tpm' && { hasTpm: true as const }),
    viewers: viewersOf(portal, server.id),
  };
}

/** A course names a student's project `COURSE-USER`, or `COURSE-01` like its numbered user. */
function otherStudent(course: string, projectName: string, userName: string): string | undefined {
  const short = projectName.startsWith(`${course}-`) ? projectName.slice(course.length + 1) : projectName;
  return [projectName, short].some((name) => name.toLowerCase() === userName.toLowerCase()) ? undefined : short;
}
