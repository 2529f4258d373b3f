// A sample cluster with scheduled backups.
import type { Cluster } from '../../src/model/cluster.ts';

export function withBackups(cluster: Cluster): Cluster {
  const repository = 'rest:https://vault.example.org/campus';
  const files = { key: 'backups.key', credentials: 'backups.env' };
  return {
    ...cluster,
    backups: {
      repository,
      files,
      times: ['02:00'],
      keep: { last: 1 },
      projects: ['*'],
      proofs: 3,
      appendOnly: false,
      checkDays: 30,
      parallel: 4,
      images: true,
    },
  };
}
