// Installs the workaround in ssl-error-queue.py for Debian's Python. A service loads it at its next start.
// Manual: Python, "site: Site-specific configuration hook"
import program from '#programs/base/ssl-error-queue.py';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';

const MODULE = 'hastack_ssl_error_queue';
const PATH = `/usr/lib/python3/dist-packages/${MODULE}`;

export function sslErrorQueueFix(): readonly Resource[] {
  return [file({ path: `${PATH}.py`, content: program }), file({ path: `${PATH}.pth`, content: `import ${MODULE}\n` })];
}
