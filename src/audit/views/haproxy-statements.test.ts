import { expect, it } from 'vitest';

import { Estate } from '../estate.ts';
import { wordFaults } from './haproxy-statements.ts';

it('tells each copy of a line at its own place, and judges it anew in another kind of section or file', () => {
  const text = 'global\n maxconn x\nlisten a\n maxconn x\nlisten b\n maxconn x\n   maxconn  x\n maxconn 1\n';
  const files = [text, text.replaceAll('maxconn x', 'maxconn 2')].map((each, at) => ({
    path: `h${at}`,
    location: `/site/h${at}/etc/haproxy/haproxy.cfg`,
    text: each,
    mode: 0o644,
  }));
  const hits = wordFaults(new Estate({ files }), ['maxconn'], ({ section, words }) =>
    section.keyword === 'listen' && words[1] === 'x' ? [1, 'no number'] : undefined,
  );
  expect(hits.map(({ at }) => `${at.file}:${at.line}:${at.column}`)).toEqual([
    'h0:4:10',
    'h0:6:10',
    'h0:7:13',
    'h1:7:13',
  ]);
});
