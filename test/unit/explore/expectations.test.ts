// An expectation is read as people type it, or refused.

import { expect, it } from 'vitest';
import { loadChecks, readChecks } from '../../../src/cli/explore/faults/options.ts';

const read = (text: string) =>
  loadChecks(
    readChecks({ values: new Map(), flags: new Set(), lists: new Map([['expect', [text]]]), positionals: [], hasSeparator: false }),
  )[0];
const leader = { role: 'leader', term: 1, phase: 'in  doubt', address: '127.0.0.1:80' };

it.each([
  "at most one role='leader'",
  'at most one role == "leader"',
  'at most one role===`leader`',
  'at most one role=“leader”',
  'at most one role==leader',
  ' At most 1  role = leader.',
  'at most one role=leader, per term',
  'at most one role=leader,per term',
  'at most one phase="in  doubt"',
  'at most one address=127.0.0.1:80',
  'exactly one role=leader, at the end',
])('%s holds for one leader, and not for two', (text) => {
  const { holds } = read(text);
  expect([holds({ a: leader }), holds({ a: leader, b: leader })]).toEqual([true, false]);
});

it.each(["never role='leader', and term==2", 'never role=leader&&term=2'])('%s compares both values', (text) => {
  const { holds } = read(text);
  expect([holds({ a: leader }), holds({ a: leader, b: { term: 2 } })]).toEqual([true, false]);
});

it.each(["='leader", '=leader|candidate', '=leader,term=1', '=>leader', '!=leader', '====leader', '=lead*', '=(leader)', '=/leader/', '='])(
  'at most one role%s is refused',
  (rest) => expect(() => read(`at most one role${rest}`)).toThrow('--expect: expected a form such as'),
);

it.each(['a,b', '[::1]:80', '50%', 'a;b'])('the value %s needs no quotes', (peers) => {
  expect(read(`at most one peers=${peers} per term`).holds({ a: { peers, term: 1 }, b: { peers, term: 1 } })).toBe(false);
});

it('a stored expectation with a value that now needs quotes is still read', () => {
  const [{ holds }] = loadChecks({ invariants: null, expectations: ['at most one peers=a|b'], fields: {} });
  expect(holds({ a: { peers: 'a|b' }, b: { peers: 'a|b' } })).toBe(false);
});
