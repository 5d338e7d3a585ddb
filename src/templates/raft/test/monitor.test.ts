// Tests of the monitor: it finds each violation that is planted, and nothing in what only looks like one.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describeObservation, parseObservation } from './support/marks.ts';
import { SafetyMonitor } from './support/monitor.ts';

/** Reads lines such as "1: leader of term 4". Returns the violated properties. */
function check(history: string, monitor = new SafetyMonitor()): readonly string[] {
  const lines = history.trim().split(/\s*\n\s*/);
  return lines.flatMap((line) => {
    const [server, text] = line.split(/: (.*)/) as [string, string];
    return monitor.observe(server, parseObservation(text)!)?.property ?? [];
  });
}

/** Server 1 leads term 1. Both servers have its first entry, and have applied it. */
const start = `
  1: follower of term 0
  2: follower of term 0
  1: leader of term 1
  1: appended 1 of term 1: a
  2: follower of term 1
  2: appended 1 of term 1: a
  1: applied 1 of term 1: a
  2: applied 1 of term 1: a
`;

test('two leaders of one term violate Election Safety', () => {
  assert.deepEqual(check(`${start} 2: leader of term 1`), ['Election Safety']);
  assert.deepEqual(check(`${start} 2: leader of term 2`), []);
});

test('a leader that replaces an entry violates Leader Append-Only, but a follower may', () => {
  const change = `
    1: appended 2 of term 1: b
    1: appended 3 of term 1: c`;
  assert.deepEqual(check(`${start} ${change} \n 1: appended 2 of term 1: b`), ['Leader Append-Only']);
  assert.deepEqual(check(`${start} ${change} \n 1: follower of term 2 \n 1: appended 2 of term 2: d`), []);
});

test('different content at the same index and term violates Log Matching', () => {
  assert.deepEqual(check(`${start} 1: appended 2 of term 1: b \n 2: appended 2 of term 1: c`), ['Log Matching']);
});

test('different entries before the same entry violate Log Matching', () => {
  const history = `
    1: appended 1 of term 1: a
    1: appended 2 of term 3: c
    2: appended 1 of term 2: b
    2: appended 2 of term 3: c`;
  assert.deepEqual(check(history), ['Log Matching']);
});

test('a leader without a committed entry violates Leader Completeness', () => {
  const history = `
    3: follower of term 1
    3: leader of term 2
    3: appended 1 of term 2: x`;
  assert.deepEqual(check(`${start} ${history}`), ['Leader Completeness']);
});

test('a leader with another entry in the place of a committed one violates Leader Completeness', () => {
  const history = `
    3: follower of term 0
    3: appended 1 of term 0: z
    3: leader of term 2
    3: appended 2 of term 2: x`;
  assert.deepEqual(check(`${start} ${history}`), ['Leader Completeness']);
});

test('a leader of an old term may lack what was committed after it', () => {
  const history = `
    2: leader of term 3
    2: appended 2 of term 3: b
    2: applied 2 of term 3: b
    3: follower of term 1
    3: appended 1 of term 1: a
    3: leader of term 2
    3: appended 2 of term 2: x`;
  assert.deepEqual(check(`${start} ${history}`), []);
});

test('servers that apply different entries violate State Machine Safety', () => {
  assert.deepEqual(check(`${start} 3: applied 1 of term 1: b`), ['State Machine Safety']);
  assert.deepEqual(check(`${start} 3: restored 1 of term 2`), ['State Machine Safety']);
});

test('a restarted server may have lost the end of its log, and applies everything again', () => {
  const history = `
    1: appended 2 of term 1: b
    1: appended 3 of term 1: c
    1: follower of term 1
    1: applied 1 of term 1: a
    1: leader of term 2
    1: appended 2 of term 2: x`;
  assert.deepEqual(check(`${start} ${history}`), []);
});

test('what is not known violates nothing', () => {
  const history = `
    1: applied 8 of term 4: h
    2: leader of term 5
    2: appended 7 of term 5: x
    2: applied 6 of term 4: f`;
  assert.deepEqual(check(history), []);
});

test('forgets old entries, so that it can run for long', () => {
  const monitor = new SafetyMonitor(1);
  assert.deepEqual(check(`${start} 1: appended 2 of term 1: b \n 1: applied 2 of term 1: b`, monitor), []);
  assert.deepEqual(check('3: applied 2 of term 1: x', monitor), ['State Machine Safety']);
  assert.deepEqual(check('3: applied 1 of term 1: x', monitor), []);
});

test('observations can be read from the marks of a trace', () => {
  const texts = [
    'leader of term 4',
    'follower of term 5',
    'appended 17 of term 4: 5d41402a',
    'applied 17 of term 4: 5d41402a',
    'restored 9 of term 3',
  ];
  assert.deepEqual(
    texts.map((text) => describeObservation(parseObservation(text)!)),
    texts,
  );
  assert.equal(parseObservation('deadline'), null);
});
