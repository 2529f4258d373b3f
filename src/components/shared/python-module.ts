// Installs a module that every Python process imports, by a .pth file.
// Manual: Python, "site: Site-specific configuration hook"
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';

export function importedAtStart(name: string, content: string, notifies?: readonly string[]): readonly Resource[] {
  const path = `/usr/lib/python3/dist-packages/${name}`;
  return [
    file({ path: `${path}.py`, content, ...(notifies && { notifies }) }),
    file({ path: `${path}.pth`, content: `import ${name}\n`, ...(notifies && { notifies }) }),
  ];
}
