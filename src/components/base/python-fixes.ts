// Installs the workarounds in python-fixes.py for Debian's Python. A service loads them at its next start.
import program from '#programs/base/python-fixes.py';
import type { Resource } from '../../model/resource.ts';
import { importedAtStart } from '../shared/python-module.ts';

const MODULE = 'hastack_python_fixes';

export function pythonFixes(): readonly Resource[] {
  return importedAtStart(MODULE, program);
}
