// Installs the workarounds in python-fixes.py for Debian's Python. A service loads them at its next start.
// Manual: Python, "site: Site-specific configuration hook"
import program from '#programs/base/python-fixes.py';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';

const MODULE = 'hastack_python_fixes';

export function pythonFixes(): readonly Resource[] {
  return importedAtStart(MODULE, program);
}

/** A module that every Python process imports. */
export function importedAtStart(name: string, content: string, notifies?: readonly string[]): readonly Resource[] {
  const path = `/usr/lib/python3/dist-packages/${name}`;
  return [
    file({ path: `${path}.py`, content, ...(notifies && { notifies }) }),
    file({ path: `${path}.pth`, content: `import ${name}\n`, ...(notifies && { notifies }) }),
  ];
}
