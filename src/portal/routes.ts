// The HTTP routes of both listeners. Whatever is not a GET needs the portal's own origin.
import type { IncomingMessage } from 'node:http';
import { DESKTOP_ACTIONS, PORTAL_ROUTES } from '../model/portal.ts';
import type { DesktopRef } from '../model/portal.ts';
import { json } from './answer.ts';
import type { Answer } from './answer.ts';
import type { Assets } from './assets.ts';
import { describe, desktopsInProject, desktopsOf } from './desktops.ts';
import { projectsOf } from './keystone.ts';
import { logIn, logInWithToken, logOut, loginOf, requireLogin, sessionDocument } from './login.ts';
import { act, readDesktop } from './nova.ts';
import { PEER_PATH, answerPeer } from './peers.ts';
import type { Portal } from './portal.ts';
import { projectSession } from './project-session.ts';
import { Refusal } from './refusal.ts';
import { bodyOf, clientAddress, desktopRoute, pathOf, projectRoute, requireOwnOrigin } from './request.ts';
import { viewerFile } from './ticket.ts';

const HEALTHY: Answer = { status: 200, headers: { 'content-type': 'text/plain' }, body: 'ok\n' };

export async function answerUser(portal: Portal, assets: Assets, request: IncomingMessage): Promise<Answer> {
  const path = pathOf(request);
  const route = desktopRoute(request);
  if (request.method === 'GET' || request.method === 'HEAD') {
    if (path === PORTAL_ROUTES.health) return HEALTHY;
    if (path === PORTAL_ROUTES.session) return json(200, sessionDocument(portal, loginOf(portal, request)));
    if (path === PORTAL_ROUTES.projects)
      return json(200, { projects: await projectsOf(portal, requireLogin(portal, request)) });
    if (path === PORTAL_ROUTES.desktops || projectRoute(request) !== undefined) return showDesktops(portal, request);
    if (route !== undefined && route.part === undefined) return showDesktop(portal, request, route);
    return assets(request);
  }
  if (request.method !== 'POST') throw new Refusal('bad-request');
  requireOwnOrigin(portal, request);
  if (path === PORTAL_ROUTES.logIn) return logIn(portal, request);
  if (path === PORTAL_ROUTES.singleSignOn) return logInWithToken(portal, request);
  if (path === PORTAL_ROUTES.logOut) return logOut(portal, request);
  if (route?.part === undefined) throw new Refusal('not-found');
  return useDesktop(portal, request, { ...route, part: route.part });
}

export async function answerInternal(portal: Portal, request: IncomingMessage): Promise<Answer> {
  const path = pathOf(request);
  if (path === PORTAL_ROUTES.health) return HEALTHY;
  if (path === PEER_PATH) return { status: 200, body: answerPeer(portal, await bodyOf(request, 8192)) };
  if (path !== '/metrics') throw new Refusal('not-found');
  const body = portal.metrics.text((protocol) => portal.screens.open(protocol).length);
  return { status: 200, headers: { 'content-type': 'text/plain; version=0.0.4' }, body };
}

async function showDesktops(portal: Portal, request: IncomingMessage): Promise<Answer> {
  const [login, project] = [requireLogin(portal, request), projectRoute(request)];
  const hasLeft = (): boolean => request.socket.destroyed;
  if (project === undefined) return json(200, await desktopsOf(portal, login, hasLeft));
  return json(200, { desktops: await desktopsInProject(portal, login, { project, hasLeft }), unread: 0 });
}

async function showDesktop(portal: Portal, request: IncomingMessage, { project, id }: DesktopRef): Promise<Answer> {
  const login = requireLogin(portal, request);
  const read = async (): Promise<Answer> => {
    const session = await projectSession(portal, login, project);
    const server = await readDesktop(session, id);
    return json(200, describe(portal, server, { projectName: session.projectName, userName: login.user.name }));
  };
  return portal.stateReads(login.user.id, () => request.socket.destroyed, read);
}

async function useDesktop(
  portal: Portal,
  request: IncomingMessage,
  route: DesktopRef & { readonly part: string },
): Promise<Answer> {
  const login = requireLogin(portal, request);
  const action = route.part === 'viewer' ? route.part : DESKTOP_ACTIONS.find((each) => each === route.part);
  if (action === undefined) throw new Refusal('not-found');
  const session = await projectSession(portal, login, route.project);
  const server = await readDesktop(session, route.id);
  const done = (): void =>
    portal.journal(action, {
      user: login.user.name,
      client: clientAddress(request),
      project: session.projectName,
      desktop: server.id,
    });
  if (action === 'viewer') {
    const body = await viewerFile(portal, { user: login.user, session, server });
    done();
    return { status: 200, headers: { 'content-type': 'application/x-virt-viewer' }, body };
  }
  await act(session, server, action);
  done();
  return json(202, {});
}
