// The invariants that fit the bands of a run, and the one that it suggests.

import { expect, it } from 'vitest';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { findLikelyInvariants } from '../../../src/analysis/nodes/likelyInvariants.ts';
import { parseTypedExpectation } from '../../../src/explore/cluster/expectations.ts';
import { traceOfThreads } from '../../support/nodeRuns.ts';

/** Each word is a node with its next value, and after a colon its number `n`. A dot lets time pass. All three nodes start with `a`. */
function invariantsOf(changes: string, unrecordedTerm?: string) {
  const steps = `0a 1a 2a . . ${changes} . .`.split(' ').map((word) => {
    if (word === '.') return { kind: 'send', node: 0, other: 1, name: 'ping' } as const;
    const [value, n = '0'] = word.slice(1).split(':');
    return { kind: 'state', node: Number(word[0]), state: { x: value!.replace('_', ' '), n: Number(n) } } as const;
  });
  const values = unrecordedTerm === undefined ? [] : [{ option: 'node-state', name: unrecordedTerm, isLikely: true } as const];
  return findLikelyInvariants(graphOf(traceOfThreads(3, steps)), values);
}

it.each([
  ['a value that one node keeps, and not the one before it', '0b . . . . 0c', undefined, 'at most one x=c'],
  ['one holder for each term that the next run could record', '0b 0c', 'round', 'at most one x=c per round'],
  ['one holder for each recorded term', '0b:1 0c:1 1a:1', undefined, 'at most one x=c per n'],
  ['no term that changes while the value is held', '0c 0c:1 0c:2', undefined, 'at most one x=c'],
  ['no term for a value that is passed on, as a lock is', '0b . 0a 1b . 1a 2b', 'clock', 'at most one x=b'],
  ['the passed value, and not the one with which all end', '0b . 0a 1b . 1a 0z 1z 2z', undefined, 'at most one x=b'],
  ['agreement if all nodes reach one value', '0b 1b 2b . . . 0c 1c 2c', undefined, 'same x in the end'],
  ['a value with a space in quotes', '0in_charge', undefined, 'at most one x="in charge"'],
  ['nothing if nodes mostly share a value', '0b 1b . . . 0a 1a', undefined, undefined],
])('a run suggests %s', (_name, changes, term, expected) => {
  const invariants = invariantsOf(changes, term);
  expect(invariants.filter(({ isLikely }) => isLikely).map(({ text }) => text)).toEqual(expected === undefined ? [] : [expected]);
  expect(invariants.filter(({ text }) => parseTypedExpectation(text) === null)).toEqual([]);
});

it('a value that two nodes have at the end is offered, because the run may show the bug', () => {
  expect(invariantsOf('0b . . 1b')).toEqual([{ text: 'at most one x=b', isLikely: false }]);
});

it('a band whose values all nodes share still has an invariant', () => {
  expect(invariantsOf('0b 1b 2b . . . 0a 1a 2a')).toEqual([{ text: 'same x in the end', isLikely: false }]);
});
