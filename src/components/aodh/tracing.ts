// Aodh 20 always hooks osprofiler into SQLAlchemy, and Debian's osprofiler raises AttributeError from that hook. A pooled
// connection that a database failover has closed is then answered with 500 instead of being replaced. No option turns it off.
import type { ConfigTree } from '../../formats/config-tree.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';

const DIRECTORY = '/usr/local/lib/hastack/aodh';

export function noTracing(units: readonly string[]): Resource {
  return file({
    path: `${DIRECTORY}/sitecustomize.py`,
    content: `${managedHeader('#')}import osprofiler.sqlalchemy\n\nosprofiler.sqlalchemy.disable()\n`,
    notifies: units.map((name) => `unit:${name}`),
  });
}

export function withoutTracing({ Service = {}, ...rest }: ConfigTree): ConfigTree {
  return { ...rest, Service: { ...Service, Environment: `PYTHONPATH=${DIRECTORY}` } };
}
