// What people type who come from other tools, and how hastack says it. Looked up only when hastack has no such word.

const REMOVE =
  'no command removes a cluster from servers: reinstall Debian on them. `hastack lab down` removes the twins';
const DEPLOY = '`hastack plan` shows what would be done, `hastack apply` does it; with --lab on twins';
const PLAN = '`hastack plan` shows what `hastack apply` would change, and changes nothing';
const YES = '--yes skips confirmation prompts';
const SPEC = 'the spec needs no flag: `hastack check cluster.yaml`';
const HOSTS = 'only what differs is changed; --limit HOST,… chooses hosts';

const ADD_HOST = 'add it under hosts in the spec and run `hastack apply`: docs/guide/hosts.md#add-a-host';
const REMOVE_HOST =
  '`hastack host remove HOST` drains a host and takes it out of the cluster: docs/guide/hosts.md#remove-a-host';

/** By the whole command where it has several words, else by its last one. */
const COMMANDS: Readonly<Record<string, string>> = {
  destroy: REMOVE,
  delete: REMOVE,
  remove: REMOVE,
  reset: REMOVE,
  uninstall: REMOVE,
  deploy: DEPLOY,
  install: DEPLOY,
  up: DEPLOY,
  'host add': ADD_HOST,
  'host delete': REMOVE_HOST,
};

const FLAGS: Readonly<Record<string, string>> = {
  y: YES,
  'auto-approve': YES,
  'assume-yes': YES,
  'dry-run': PLAN,
  tags: HOSTS,
  'skip-tags': HOSTS,
  o: '--json prints JSON; `hastack plan --out FILE` keeps a plan',
  f: SPEC,
  file: SPEC,
  w: 'it is --watch, with `hastack status`',
};

/** Undefined when nobody means anything by it that is known here. */
export function familiarCommand(word: string, route: readonly string[] = []): string | undefined {
  return lookUp(COMMANDS, [...route, word].join(' ')) ?? lookUp(COMMANDS, word);
}

/** With or without its dashes. */
export function familiarFlag(word: string): string | undefined {
  return lookUp(FLAGS, word.replace(/^-+/, ''));
}

function lookUp(texts: Readonly<Record<string, string>>, word: string): string | undefined {
  return Object.hasOwn(texts, word) ? texts[word] : undefined;
}
