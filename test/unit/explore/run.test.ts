// How a run has failed, according to the output of each test runner.

import { expect, it } from 'vitest';
import { classifyRun, findUsualErrors, haveSameOutcome, type Run } from '../../../src/explore/run.ts';

const failWith = (output: string, usualOutput = ''): Run =>
  classifyRun({ ended: 1, output, schedule: { seed: 0, threads: [] } }, findUsualErrors(usualOutput));

it.each([
  [
    'node:test',
    '✖ adds (1.2ms)\n  AssertionError [ERR_ASSERTION]: Not equal:\n\n  2 !== 3\n',
    'AssertionError [ERR_ASSERTION]: Not equal: 2 !== 3',
  ],
  ['TAP with several lines', 'not ok 1 - adds\n  error: |-\n    Not equal:\n\n    2 !== 3\n', 'Not equal: 2 !== 3'],
  ['TAP', "not ok 1 - adds\n  ---\n  error: 'no total'\n", "error: 'no total'"],
  [
    'Jest',
    'FAIL ./a.test.ts\n  ● adds\n\n    expect(received).toBe(expected) // Object.is equality\n',
    'expect(received).toBe(expected) // Object.is equality',
  ],
  ['Vitest', ' FAIL  a.test.ts > adds\n\u001b[31mError: Test timed out in 5000ms.\u001b[39m\n', 'Error: Test timed out in 5000ms.'],
  [
    'Jest, for an error without its class',
    'FAIL ./a.test.ts\n  ● Console\n    console.log\n  ● adds\n\n    no total\n',
    '● adds: no total',
  ],
  ['a runner that only names the test', 'not ok 1 - adds\n1..1\n', 'not ok 1 - adds'],
  ['a test that logs another error first', 'Error: cache miss\n  1) adds\n  TypeError: no total\n', 'TypeError: no total'],
  [
    'an assertion with a diff',
    'AssertionError: Not equal:\n+ actual - expected\n\n  {\n+   a: 1\n-   a: 2\n  }\n',
    'AssertionError: Not equal: + a: 1 - a: 2',
  ],
  ['Jest, after a logged error', '● Console\nError: cache miss\n● adds\nTypeError: no total\n', 'TypeError: no total'],
  ['a silent program', '', 'Exit code 1'],
])('finds the error in the output of %s', (_runner, output, error) => {
  expect(failWith(output).failure?.error).toBe(error);
});

it('ignores an error that the program prints even if it passes', () => {
  expect(failWith('Error: retry 7\nTypeError: no total', 'Error: retry 2').failure?.error).toBe('TypeError: no total');
});

it('treats failures as equal if only numbers, paths and values differ, but not if the test or the error does', () => {
  const failure = failWith("✖ adds (1.2ms)\nError: 'ab' is not in /tmp/aBc after 3 ms");
  const others = [
    "✖ adds (30ms)\nError: 'cd' is not in /tmp/xYz after 9 ms",
    "✖ removes (1.2ms)\nError: 'ab' is not in /tmp/aBc after 3 ms",
    '✖ adds (1.2ms)\nError: closed',
  ];
  expect(others.map((output) => haveSameOutcome(failWith(output), failure))).toEqual([true, false, false]);
});
