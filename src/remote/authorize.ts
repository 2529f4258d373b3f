// The command that installs the operator's public key on a freshly installed host. Pure.
// Debian's sshd refuses root's password, so it logs in as the user of the installer, who has sudo if root has no
// password and su otherwise. ssh, sudo and su ask for their passwords on the terminal: hastack never sees one.
// Manuals: sshd(8) AUTHORIZED_KEYS FILE FORMAT, su(1), sudoers(5).
import type { SshOptions } from '../model/cluster.ts';
import { sh } from './shell.ts';

/** One line of a .pub file; undefined for anything else, such as a private key. */
export function publicKeyIn(text: string): string | undefined {
  const line = text.trim();
  return /^(ssh|ecdsa|sk)-[\w@.-]+ AAAA[A-Za-z0-9+/]+={0,2}( .*)?$/.test(line) ? line : undefined;
}

/** For the login shell on the host. */
export function authorizeCommand(key: string, ssh: Pick<SshOptions, 'user' | 'sudo'>): string {
  const asRoot = `if [ "$(id -u)" = 0 ]; then exec sh -c "$1"; fi
if command -v sudo >/dev/null && { sudo -n true 2>/dev/null || id -nG | grep -qw sudo; }; then exec sudo sh -c "$1"; fi
echo 'su asks for the password of root.'; exec su root -c "$1"`;
  return sh`sh -c ${asRoot} sh ${rootScript(key, ssh)}`;
}

/** The user writes the file: it gets the right owner, and root follows no link in a home directory. */
const ADD_KEY = `umask 077; mkdir -p "$HOME/.ssh"; file=$HOME/.ssh/authorized_keys; touch "$file"
grep -v '^ *#' "$file" | grep -qF -- "$2" && exit
[ -z "$(tail -c 1 "$file")" ] || echo >>"$file"
printf '%s\\n' "$1" >>"$file"`;

const SUDOERS = '/etc/sudoers.d/hastack';

function rootScript(key: string, { user, sudo }: Pick<SshOptions, 'user' | 'sudo'>): string {
  const rule = [
    "command -v visudo >/dev/null || { echo 'sudo is not installed: install it, or set ssh.user to root' >&2; exit 1; }",
    // sudo ignores names with a dot, so a draft is never in force.
    sh`(umask 337; echo ${`${user} ALL=(ALL) NOPASSWD: ALL`} >${SUDOERS}.new)`,
    `visudo -cqf ${SUDOERS}.new`,
    `mv ${SUDOERS}.new ${SUDOERS}`,
  ];
  return [
    'set -e; PATH=$PATH:/usr/sbin:/sbin; cd /',
    sh`runuser -u ${user} -- sh -ec ${ADD_KEY} sh ${key} ${key.split(' ')[1] ?? ''}`,
    ...(sudo && user !== 'root' ? rule : []),
  ].join('\n');
}
