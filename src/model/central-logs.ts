// Central logs: where the copies are, how their disk limit is divided, and what `hastack logs` asks and answers.
import { serviceHosts } from './cluster.ts';
import type { Cluster } from './cluster.ts';

/**
 * On a receiver. journalctl and the uploader read it only when told to, so copies are not copied again.
 * Not systemd's /var/log/journal/remote, which may hold other journals: the limit deletes any in the directory.
 */
export const COPIES_DIRECTORY = '/var/log/journal/hastack';

/** A line of a log file is in the journal with the path of its file as identifier. */
export const FILES_DIRECTORY = '/var/log';

/** MiB. Journal files grow in steps of 8 MiB, and journald's own are 128 MiB at most (systemd's journal-file.c). */
const FILE = { least: 8, most: 128 } as const;
/** The open files of all hosts take a quarter of the limit at most. */
const FILES_PER_HOST = 4;
const DISK = 4096;

export function logReceivers(cluster: Pick<Cluster, 'services'>): readonly string[] {
  return serviceHosts(cluster, 'logs');
}

export function leastLogDiskMiB({ hosts }: Pick<Cluster, 'hosts'>): number {
  return hosts.length * FILES_PER_HOST * FILE.least;
}

export function logDiskMiB(cluster: Pick<Cluster, 'services' | 'hosts'>): number {
  return Math.floor(Number(cluster.services['logs']?.['disk'] ?? Math.max(DISK, leastLogDiskMiB(cluster))));
}

/**
 * systemd-journal-remote compares the directory with MaxUse only when it closes a full file. Until the next one every
 * host's open file can grow, so that much is kept out of MaxUse.
 */
export function logLimitsMiB(cluster: Pick<Cluster, 'services' | 'hosts'>): { maxUse: number; maxFileSize: number } {
  const disk = logDiskMiB(cluster);
  const share = Math.floor(disk / (cluster.hosts.length * FILES_PER_HOST));
  const maxFileSize = Math.min(FILE.most, Math.max(FILE.least, share));
  return { maxUse: disk - cluster.hosts.length * maxFileSize, maxFileSize };
}

export interface LogQuery {
  readonly hosts: readonly string[];
  /** Of the spec, or the name of a unit, program or log file. */
  readonly service?: string;
  /** Milliseconds since 1970. */
  readonly since?: number;
  readonly until?: number;
  readonly request?: string;
  /** Only the newest so many. */
  readonly lines: number;
}

export interface LogEntry {
  /** ISO 8601 in UTC, with microseconds. */
  readonly time: string;
  readonly host: string;
  /** The program, or the path of the log file. */
  readonly source: string;
  /** Null for the kernel and for log files. */
  readonly unit: string | null;
  readonly message: string;
}

export interface FoundLogs {
  /** The oldest first. */
  readonly entries: readonly LogEntry[];
  /** Older entries match too. */
  readonly more: boolean;
  /** For each host that was asked about, the hosts whose journal or copy was read. Empty: nothing is known of it. */
  readonly readFrom: Readonly<Record<string, readonly string[]>>;
  readonly failures: readonly { readonly host: string; readonly message: string; readonly hint: string }[];
}
