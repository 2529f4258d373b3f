import { expect, it } from 'vitest';

import { Estate } from '../estate.ts';
import { sectionsWith } from './proxies.ts';

it.each(['check', 'send-proxy-v2', '/health', '2s', ':80'])('finds each section that has the word %s', (word) => {
  const lines = ' bind :80\n option httpchk /health\n server a 10.0.0.1:80 check inter 2s send-proxy-v2\n';
  const text = `listen a\n${lines}listen b\n bind :81\nlisten c\n${lines}`;
  const estate = new Estate({ files: [{ path: 'h', location: '/etc/haproxy/haproxy.cfg', text, mode: 0o644 }] });
  expect(sectionsWith(estate, word).map(({ name }) => name)).toEqual(['a', 'c']);
});
