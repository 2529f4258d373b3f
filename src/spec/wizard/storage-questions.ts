// Questions about storage: disks for Ceph or DRBD, an existing Ceph cluster, or the exports of a NAS.
import { nfsFault } from '../rules/wording.ts';
import { hostOf, ownerOf, quoted } from './addresses.ts';
import { ENOUGH } from './layouts.ts';
import type { Choice, Given, Question, Taken } from './question.ts';
import { chosen, countOf, isPair, layoutOf, namesWith } from './server-questions.ts';

export const EXISTING = 'existing';
const NFS = 'nfs';

export const usesNfs = (given: Given): boolean => given.disks === NFS;
export const hasExternalStorage = (given: Given): boolean => usesNfs(given) || given.disks === EXISTING;

export const disks: Question = {
  asks: 'Where should images and instance disks be stored?',
  help: 'hastack never uses a disk that holds data.',
  usual: () => 'empty',
  choices: diskChoices,
  take: (answer, given) => chosen(answer, diskChoices(given)),
};

function diskChoices(given: Given): readonly Choice[] {
  if (isPair(given)) {
    return [
      { value: 'empty', label: 'On the only empty disk of each server', hint: 'DRBD replicates it' },
      { value: 'ssd', label: 'On the only empty SSD or NVMe disk of each' },
      { value: 'hdd', label: 'On the only empty hard disk of each' },
    ];
  }
  const own = [
    {
      value: 'empty',
      label: `On every empty disk of ${namesWith('storage', given)}`,
      hint: `Ceph, ${replicasText(given)}`,
    },
    { value: 'ssd', label: 'Only on empty SSDs and NVMe disks there' },
    { value: 'hdd', label: 'Only on empty hard disks there' },
    { value: 'file', label: 'There is no empty disk: in a file on the system disk', hint: 'slow; for tests only' },
  ];
  if (layoutOf(given) === 'storage-apart') return own;
  const existing = {
    value: EXISTING,
    label: 'In an existing Ceph cluster',
    hint: '`hastack check` says which files it needs',
  };
  const nfs = { value: NFS, label: 'On a NAS, by NFS', hint: 'a single point of failure' };
  return [...own, ...(countOf(given) < ENOUGH ? [] : [existing]), nfs];
}

export function replicasText(given: Given): string {
  return countOf(given) < ENOUGH ? 'one replica' : `${ENOUGH} replicas on different servers`;
}

export const nfsImages: Question = {
  asks: 'The NFS export for images?',
  help: 'Such as nas.example.org:/glance. It must belong to uid and gid 64062.',
  applies: usesNfs,
  needs: '--disks nfs',
  take: takeExport,
};

export const nfsVolumes: Question = {
  ...nfsImages,
  asks: 'The NFS export for volumes?',
  help: 'Such as nas.example.org:/cinder. It needs no_root_squash.',
  take: (answer, given) =>
    answer.replace(/\/+$/, '') === given.nfsImages.replace(/\/+$/, '')
      ? { wrong: `${answer} is the export for images`, write: 'write another directory' }
      : takeExport(answer, { ...given, nfsImages: '' }),
};

function takeExport(answer: string, given: Given): Taken {
  // A URL such as nfs://nas/path would name the host "nfs".
  if (nfsFault(answer) !== undefined || answer.includes('://') || !/^\P{C}{1,1024}$/u.test(answer))
    return { wrong: `${quoted(answer)} is not an NFS export`, write: 'write it like nas.example.org:/path' };
  const owner = ownerOf(hostOf(answer), given);
  if (owner === undefined) return { value: answer };
  return { wrong: `${hostOf(answer)} is the address of ${owner}`, write: 'write the address of the NAS' };
}
