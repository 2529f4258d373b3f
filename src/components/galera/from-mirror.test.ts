import { describe, expect, it } from 'vitest';
import { nextMove } from '../../engine/members.ts';
import type { MemberView } from '../../engine/members.ts';
import { parsePair } from './from-mirror.ts';
import { parseMember } from './members.ts';

const PAIR = 'was of a pair';
const COPY = 'has a copy\ndatabase keystone';
const GIVEN = 'mirror gave them to srv1';
const LIVED = 'grastate uuid 6b1c2d7e-c673-11f0-9d5e-0a1b2c3d4e5f';

/** What apply does when srv1, srv2 and srv3 say this; undefined: it cannot be read. */
function moveOf(outputs: readonly (string | undefined)[], inherits = true) {
  const views = outputs.map((output, index): MemberView => {
    const host = `srv${index + 1}`;
    if (output === undefined) return { host, read: false, reason: 'unreachable' };
    const state = { ...parseMember(output), ...parsePair(output.split('\n'), { host, inherits }) };
    return { host, read: true, state, forming: false, drained: false, needs: 'nothing' };
  });
  return nextMove({ id: 'galera', kind: 'quorum' }, views);
}

describe('Galera on what was a pair', () => {
  it.each([
    ['where the mirror is', [PAIR, `mirror has them\n${PAIR}`, ''], 'srv2', 'srv2'],
    [
      'with the mirror again, not a copy that was cut',
      [`${PAIR}\n${COPY}`, `mirror has them\n${PAIR}`, ''],
      'srv2',
      'srv2',
    ],
    ['with the copy once the mirror has given them', [`${GIVEN}\n${COPY}`, PAIR, ''], 'srv1', 'srv1'],
    ['with the copy also when the mirror has moved since', [COPY, GIVEN, ''], 'srv1', 'srv2'],
  ])('begins %s', (_name, outputs, heir, namedBy) => {
    expect(moveOf(outputs)).toEqual({ kind: 'inherit', heir, namedBy });
  });

  it.each([
    ['the mirror is mounted nowhere', [PAIR, PAIR, ''], /an empty Galera would take their place/],
    ['only a copy tells of it', [COPY, '', ''], /an empty Galera would take their place/],
    ['a server is away', ['mirror has them', undefined, ''], /srv2 cannot be read/],
    ['it has run before', [`${GIVEN}\n${COPY}\n${LIVED}`, '', ''], /existing data on srv1/],
    ['the new server has databases', ['mirror has them', PAIR, 'database shop'], /existing data on srv3/],
  ])('does not begin when %s', (_name, outputs, reason) => {
    expect(moveOf(outputs)).toMatchObject({ kind: 'refuse', reason: expect.stringMatching(reason) as string });
  });

  it('tells who has written another preset what to write', () => {
    expect(moveOf(['mirror has them', PAIR, ''], false)).toMatchObject({
      kind: 'refuse',
      hint: expect.stringContaining('galera: true') as string,
    });
  });

  it('is formed as ever on servers that were none', () => {
    expect(moveOf(['', '', ''])).toMatchObject({ kind: 'form' });
  });
});
