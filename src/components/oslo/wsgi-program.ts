// API programs that are ready when they take their first request. Keystone and Cinder read their rules when a request first asks
// for them, and refuse what the other threads of the process ask meanwhile: "You are not authorized to perform
// identity:validate_token", of which others make a 503, or "Policy context_is_admin has not been registered", a 500.
// Seen after every start under load. Source: keystone.common.rbac_enforcer.enforcer, cinder.policy (2025.1)
//
// And they do not work for clients that have gone: docs/design/0030-no-more-requests-than-threads.md. Manual: tcp(7), TCP_INFO
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';

export interface WsgiProgram {
  readonly path: string;
  /** Python: its modules, and what reads the rules. */
  readonly imports: readonly string[];
  readonly application: string;
  readonly readRules: string;
}

export function wsgiProgram({ path, imports, application, readRules }: WsgiProgram, unit: string): Resource {
  return file({
    path,
    content: `# Written by hastack; local changes are overwritten.
import socket

import uwsgi
${imports.join('\n')}

ESTABLISHED = 1

service = ${application}
# Before the first request: others at the same time would be refused.
${readRules}


def application(environ, start_response):
    with socket.fromfd(uwsgi.connection_fd(), socket.AF_INET, socket.SOCK_STREAM) as connection:
        state = connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 1)[0]
    if state == ESTABLISHED:
        return service(environ, start_response)
    start_response("499 Client Closed Request", [("Content-Length", "0")])
    return []
`,
    notifies: [unit],
  });
}
