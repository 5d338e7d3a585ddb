// The cluster for development reports a wrong machine once, and leaves a correct one alone.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { StateCheck } from '../dev/stateCheck.ts';
import { describeState } from '../src/devReports.ts';

function runWith(machine: string, variables = {}) {
  const env = { ...process.env, MACHINE: machine, ...variables };
  return spawnSync(process.execPath, [`${import.meta.dirname}/support/devProgram.ts`], { env, encoding: 'utf8', timeout: 150_000 });
}

function assertOneError(machine: string, expected: RegExp): void {
  const { status, stderr } = runWith(machine);
  assert.match(stderr, expected);
  assert.equal(stderr.match(/^\w*Error: /gm)?.length, 1, stderr);
  assert.equal(status, 1);
}

function reportOn(state: unknown, index = 1) {
  const machine = { apply() {}, snapshot: () => state, restore() {} };
  return describeState(machine, { kind: 'command', index, term: 1, command: '{"input":7}' });
}

test('an async apply is one error', () => assertOneError('async', /apply must be synchronous/));

test('states that differ are one error, which names the first such entry', () => {
  assertOneError('randomFromSecond', /The states of servers . and . differ after entry \d+, the command 2\./);
});

test('the states after the last command are compared before the cluster stops', () => {
  assertOneError('randomInLast', /differ after entry \d+, the command 3\./);
});

test('a server that does not compare states takes no snapshot for that', () => {
  assertOneError('withoutSnapshot', /The snapshot after entry 1 has failed: Error: not written yet/);
  assert.equal(runWith('withoutSnapshot', { RAFT_COMPARE_STATES: '0' }).status, 0);
});

test('a server may lag, skip entries, repeat them and reorder keys, but must reach the same states', () => {
  const check = new StateCheck();
  function add(id: string, index: number, state: object): string | undefined {
    const report = reportOn(state, index);
    assert.ok(report.kind === 'stateHash');
    return check.add(id, report);
  }
  for (const index of [1, 2, 3, 1, 2]) assert.equal(add('a', index, { index, list: [1, 2] }), undefined);
  assert.equal(add('b', 3, { list: [1, 2], index: 3 }), undefined);
  assert.match(add('c', 1, { index: 1, list: [2, 1] })!, /servers a and c differ after entry 1, the command 7/);
  assert.match(add('a', 3, { index: 3 })!, /server a before and after its restart differ after entry 3/);
});

test('a snapshot whose content JSON would lose does not count as equal', () => {
  for (const state of [new Map([[1, 2]]), { seen: new Set([1]) }, Promise.resolve(1)]) assert.equal(reportOn(state).kind, 'badMachine');
});
