// Which commit a test run stands for. The record is not part of the code under test: changing or committing it neither
// makes the tree dirty nor makes earlier results stale.
import { spawnSync } from 'node:child_process';
import { RECORD } from './record.mjs';

const CODE = ['--', '.', `:(exclude)${RECORD}`];
/** These change what a test does, or give it twins that another commit may have deployed. */
const OVERRIDES = ['HASTACK_TWINS', 'HASTACK_DEPLOYED_BY', 'HASTACK_QUIET_MINUTES'];

/** The newest commit up to `revision` that changed more than the record; undefined if Git does not know the revision. */
export function codeCommit(revision) {
  const { status, stdout } = git('log', '-1', '--format=%h', '--abbrev=10', '--end-of-options', revision, ...CODE);
  return status === 0 && stdout !== '' ? stdout.trim() : undefined;
}

/** True if `commit` is `since` or a descendant of it, and this checkout contains it. */
export function isSince(commit, since) {
  const isAncestor = (older, newer) => git('merge-base', '--is-ancestor', older, newer).status === 0;
  return isAncestor(since, commit) && isAncestor(commit, 'HEAD');
}

/** Why a result is not one of `commit`; undefined if it is. */
export function whyNotRecorded(commit, { filter, env }) {
  if (filter !== undefined) return '-t runs only some tests';
  const override = OVERRIDES.find((name) => env[name] !== undefined);
  if (override !== undefined) return `${override} is set`;
  const { status, stdout } = git('status', '--porcelain', '--untracked-files=normal', ...CODE);
  if (commit === undefined || status !== 0) return 'this is not a Git checkout';
  if (stdout !== '') return `there are uncommitted changes (${stdout.split('\n')[0].trim()})`;
  return codeCommit('HEAD') === commit ? undefined : `the checkout has moved from ${commit}`;
}

function git(...words) {
  return spawnSync('git', words, { encoding: 'utf8' });
}
