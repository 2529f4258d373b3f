// Whether DNS resolvers answer: one question over UDP to each, asked with perl because a plain Debian has no dig.
// Those of the spec, else those of /etc/resolv.conf. Any answer but a refusal counts, also "no such name".
// Manuals: RFC 1035, resolv.conf(5).
import program from '#programs/facts/resolvers.pl';
import { sh } from '../remote/shell.ts';
import type { Gatherer } from './gatherer.ts';
import { END, linesOf, wholeLines } from './gatherer.ts';

export interface ResolverFacts {
  readonly address: string;
  readonly answers: boolean;
  /** Why not: `silent`, `refuses`, `fails`. */
  readonly detail: string;
}

const NAME = 'deb.debian.org';

const PROGRAM = program.trimEnd();

export const resolvers: Gatherer<readonly ResolverFacts[]> = {
  read: ({ cluster }) => ({
    text: `servers=$(sed -n 's/^[[:space:]]*nameserver[[:space:]]\\{1,\\}\\([^[:space:]]*\\).*/\\1/p' /etc/resolv.conf 2>/dev/null)
${cluster.dns.length === 0 ? '' : `servers=${sh`${cluster.dns.join(' ')}`}`}
perl - ${NAME} $servers <<'PROGRAM' || exit 1
${PROGRAM}
PROGRAM
echo ${END}
`,
    timeout: 15,
  }),
  parse: (output) =>
    linesOf(wholeLines(output), 'resolver').map((line) => {
      const [address = '', result = ''] = line.split(' ');
      return { address, answers: result === '0' || result === '3', detail: DETAILS[result] ?? 'fails' };
    }),
};

const DETAILS: Readonly<Record<string, string>> = {
  '0': 'answers',
  '3': 'answers',
  '5': 'refuses',
  silent: 'silent',
};
