// Installs the workarounds in python-fixes.py for Debian's Python. A service loads them at its next start.
// Manual: Python, "site: Site-specific configuration hook"
import program from '#programs/base/python-fixes.py';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';

const MODULE = 'hastack_python_fixes';
const PATH = `/usr/lib/python3/dist-packages/${MODULE}`;

export function pythonFixes(): readonly Resource[] {
  return [file({ path: `${PATH}.py`, content: program }), file({ path: `${PATH}.pth`, content: `import ${MODULE}\n` })];
}
