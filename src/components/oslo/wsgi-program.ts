// API programs that are ready when they take their first request. Keystone and Cinder read their rules when a request first asks
// for them, and refuse what the other threads of the process ask meanwhile: "You are not authorized to perform
// identity:validate_token", of which others make a 503, or "Policy context_is_admin has not been registered", a 500.
// Seen after every start under load. Source: keystone.common.rbac_enforcer.enforcer, cinder.policy (2025.1)
//
// And they do not work for clients that have gone: docs/design/0030-no-more-requests-than-threads.md. Manual: tcp(7), TCP_INFO
import template from '#programs/oslo/wsgi-program.py';
import { fill } from '../../lib/fill.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';

export interface WsgiProgram {
  readonly path: string;
  /** Python: its modules, and what reads the rules. */
  readonly imports: readonly string[];
  readonly application: string;
  readonly readRules: string;
  /** Python at its end, which may replace `application`. */
  readonly last?: string;
}

export function wsgiProgram({ path, imports, application, readRules, last }: WsgiProgram, unit: string): Resource {
  return file({
    path,
    content:
      fill(template, { IMPORTS: imports.join('\n'), APPLICATION: application, READ_RULES: readRules }) +
      (last === undefined ? '' : `\n\n${last}\n`),
    notifies: [unit],
  });
}
