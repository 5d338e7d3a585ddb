// What a verdict on a simulated cluster has not checked.

import { expect, it } from 'vitest';
import { doubtsOf } from '../../../src/explore/cluster/doubts.ts';
import { parseExpectation } from '../../../src/explore/cluster/expectations.ts';
import { translateText } from '../../../src/text/translate.ts';

const values = new Map(
  Object.entries({ role: ['follower', 'leader'], leader: ['null'], peer: ['?'] }).map(([field, seen]) => [field, new Set(seen)]),
);
const passed = { failure: null, values, isEndJudged: true, events: new Map([['send vote', {}]]) };
const checksOf = (...expectations: readonly string[]) => ({ expectations, invariants: null, fields: {} });

it.each([
  ['at most one role=leader', true, []],
  ['one role=leader in the end', true, []],
  ['one role=leader in the end', false, ['was stopped before its end']],
  ['at most one rolle=leader', true, ['No assignment to rolle']],
  ['at most one role=leader per trem', true, ['No assignment to trem']],
  ['at most one role=Leader', true, ['role=Leader. Its values were: follower, leader']],
  ['same leader in the end', true, ['leader was always null']],
  ['same peer in the end', true, ['peer has no single value']],
])('a pass of "%s", judged at the end: %s, leaves the doubts %j', (text, isEndJudged, expected) => {
  const doubts = doubtsOf(checksOf(text), { ...passed, isEndJudged });
  expect(doubts.map((doubt) => translateText(doubt))).toEqual(expected.map((part) => expect.stringContaining(part)));
});

it('a failure has only the doubts of the invariant that has failed', () => {
  const detail = 'one role=Leader in the end';
  const failure = { kind: 'invariant', detail, node: null, atMs: 1, place: null } as const;
  const doubts = doubtsOf(checksOf('same leader in the end', 'at most one rolle=leader', detail), { ...passed, failure });
  expect(doubts.map((doubt) => translateText(doubt))).toEqual([expect.stringContaining('No node has ever had role=Leader')]);
});

it.each([
  [{}, { hits: 3 }, []],
  [{}, { events: new Map() }, ['sent no message']],
  [{}, { hits: 0 }, ['No fault affected']],
  [{ invariants: 'a.js', fields: { stateFields: ['rol', 'role'] } }, {}, ['No assignment to rol was']],
  [{ invariants: 'a.js', fields: { stateFields: ['rol'] }, expectations: ['same rol in the end'] }, {}, ['No assignment to rol was']],
  [{ invariants: 'a.js' }, { values: new Map() }, ['No node has a state']],
  [{ invariants: 'a.js' }, { fieldsRead: new Set(['role', 'leader']) }, ['leader was always null']],
  [{ invariants: 'a.js' }, { fieldsRead: new Set(['role']) }, []],
])('a pass with the checks %j and %j leaves the doubts %j', (checks, evidence, expected) => {
  const doubts = doubtsOf({ ...checksOf(), ...checks }, { ...passed, ...evidence });
  expect(doubts.map((doubt) => translateText(doubt))).toEqual(expected.map((part) => expect.stringContaining(part)));
});

it.each([
  ['backup', 'primary'],
  ['worker', 'primary, backup, helper'],
])('if only the %s has shown a field, a pass names %s', (seenIn, named) => {
  const nodes = Object.entries({ main: false, primary: true, backup: true, worker: false, helper: false }).map(([id, isServer]) => {
    return { id, name: id, declaredName: '', isServer, hasRun: true, stateFields: new Set(id === seenIn ? ['role'] : []) };
  });
  const doubts = doubtsOf(checksOf('at most one role=leader'), { ...passed, nodes });
  expect(doubts).toMatchObject([{ values: ['role', named] }]);
});

it.each([
  ['client', [], 'backup'],
  ['', [], 'main, backup'],
  ['server', ['term'], 'main, backup'],
])('if the main program listens, declares the name %j and has the state %j, a pass names %s', (declaredName, fields, named) => {
  const nodes = Object.entries({ main: fields, primary: ['role'], backup: [] }).map(([id, own]) => {
    return { id, name: id, declaredName, isServer: true, hasRun: true, stateFields: new Set(own) };
  });
  expect(doubtsOf(checksOf('at most one role=leader'), { ...passed, nodes })).toMatchObject([{ values: ['role', named] }]);
});

it('two leaders without a term violate "per term" only if the field exists', () => {
  const { holds } = parseExpectation('at most one role=leader per term')!;
  const leaders = { a: { role: 'leader' }, b: { role: 'leader' } };
  expect([holds(leaders), holds({ ...leaders, c: { term: 1 } })]).toEqual([true, false]);
});
