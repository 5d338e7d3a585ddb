// The state machine: transactions, revisions, and commands that are repeated.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { maxSessions } from '../src/kv/sessions.ts';
import { type Answer, type Command, Store } from '../src/kv/store.ts';
import type { Operation, TransactionResult } from '../src/kv/transaction.ts';

const apply = (store: Store, command: Command): Answer => store.apply(JSON.stringify(command));
const put = (key: string, value: string): Operation => ({ kind: 'put', key, value });
const keysIn = (store: Store, key: string, rangeEnd?: string): string[] => {
  const [range] = (store.read({ key, ...(rangeEnd !== undefined && { rangeEnd }) }) as TransactionResult).results;
  return range?.kind === 'range' ? range.keyValues.map((each) => each.key) : [];
};
const openSession = (store: Store): number => (apply(store, { openSession: true }) as { session: number }).session;

test('a transaction does one thing if its comparisons are true, and another if not', () => {
  const store = new Store();
  const lock = (owner: string): Command => ({
    compare: [{ key: 'lock', target: 'createRevision', result: 'equal', operand: 0 }],
    success: [put('lock', owner)],
    failure: [{ kind: 'range', key: 'lock' }],
  });
  assert.deepEqual(apply(store, lock('a')), { kind: 'transaction', revision: 2, succeeded: true, results: [{ kind: 'put' }] });
  const owner = { key: 'lock', value: 'a', createRevision: 2, modRevision: 2, version: 1 };
  const results = [{ kind: 'range', keyValues: [owner], count: 1 }];
  assert.deepEqual(apply(store, lock('b')), { kind: 'transaction', revision: 2, succeeded: false, results });
});

test('a comparison with the value of a missing key is false, whatever it asks', () => {
  const result = apply(new Store(), { compare: [{ key: 'a', target: 'value', result: 'notEqual', operand: 'b' }] });
  assert.equal((result as TransactionResult).succeeded, false);
});

test('a key that was deleted and written again starts with version 1', () => {
  const store = new Store();
  apply(store, { success: [put('a', '1'), put('b', '1')] });
  apply(store, { success: [put('a', '2')] });
  apply(store, { success: [{ kind: 'delete', key: 'b' }] });
  apply(store, { success: [put('b', '2')] });
  assert.deepEqual((store.read({ key: 'a', rangeEnd: '\0' }) as TransactionResult).results, [
    {
      kind: 'range',
      count: 2,
      keyValues: [
        { key: 'a', value: '2', createRevision: 2, modRevision: 3, version: 2 },
        { key: 'b', value: '2', createRevision: 5, modRevision: 5, version: 1 },
      ],
    },
  ]);
});

test('a range contains its start, but not its end, in the order of the bytes', () => {
  const store = new Store();
  for (const key of ['b', 'a', 'ab', 'c', '\xff']) apply(store, { success: [put(key, '')] });
  assert.deepEqual(keysIn(store, 'a', 'b'), ['a', 'ab']);
  assert.deepEqual(keysIn(store, 'b', '\0'), ['b', 'c', '\xff']);
  apply(store, { success: [{ kind: 'delete', key: 'ab', rangeEnd: 'c' }] });
  assert.deepEqual(keysIn(store, '', '\0'), ['a', 'c', '\xff']);
});

test('a repeated command returns its first answer and is not executed again, not even after a snapshot', () => {
  const store = new Store();
  const once = { session: openSession(store), number: 1, firstUnanswered: 1 };
  const first = apply(store, { success: [put('a', '1')], once });
  apply(store, { success: [put('a', '2')] });
  const restored = new Store();
  restored.restore(store.save());
  assert.deepEqual(apply(restored, { success: [put('a', '1')], once }), first);
  assert.equal(restored.save(), store.save());
  assert.match(restored.save(), /"value":"2"/);
});

test('the answers that a client has are forgotten, and their commands are refused', () => {
  const store = new Store();
  const session = openSession(store);
  for (const number of [1, 2, 3]) apply(store, { success: [put('a', `${number}`)], once: { session, number, firstUnanswered: number } });
  assert.equal(store.save().match(/"kind":"transaction"/g)?.length, 1);
  const late = apply(store, { success: [put('a', '1')], once: { session, number: 1, firstUnanswered: 1 } });
  assert.deepEqual(late, { kind: 'failed', code: 'alreadyAnswered' });
});

test('the session that was not used for longest ends when there are too many', () => {
  const store = new Store();
  const [used, unused] = [openSession(store), openSession(store)];
  const use = (session: number, number: number): Answer => apply(store, { once: { session, number, firstUnanswered: number } });
  use(used, 1);
  for (let count = 2; count <= maxSessions; count++) openSession(store);
  assert.deepEqual(use(unused, 1), { kind: 'failed', code: 'unknownSession' });
  assert.equal(use(used, 2).kind, 'transaction');
});
