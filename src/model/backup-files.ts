// Files in the backup of an instance or volume, as components/backups/programs/browse.py takes and answers them.

export interface FilesRequest {
  readonly kind: 'instance' | 'volume';
  readonly wanted: string;
  /** Seconds since the epoch. */
  readonly before: number | undefined;
  /** By their names in libvirt, such as `vda`; empty for all. */
  readonly disks: readonly string[];
  readonly filesystem: string | undefined;
  /** Absolute and normalised. */
  readonly paths: readonly string[];
  /** A new directory to extract into. Without it, the first path is listed. */
  readonly to: string | undefined;
  readonly workDir: string | undefined;
  readonly keep: boolean;
}

interface OpenedBackup {
  readonly backup: string;
  readonly filesystems: readonly {
    readonly device: string;
    readonly type: string;
    readonly mountedAt: string | null;
  }[];
}

export interface FileEntry {
  /** Bytes that are not UTF-8 are written `\xNN`. */
  readonly name: string;
  readonly type: 'file' | 'directory' | 'link' | 'special' | 'unknown';
  readonly bytes: number | null;
  readonly modified: string | null;
}

export interface FileListing extends OpenedBackup {
  readonly path: string;
  readonly entries: readonly FileEntry[];
}

export interface Extracted extends OpenedBackup {
  readonly to: string;
  readonly files: number;
  readonly bytes: number;
  /** What is never extracted. */
  readonly leftOut: readonly { readonly path: string; readonly reason: string }[];
  /** What the destination could not hold. */
  readonly errors: readonly string[];
}
