// The words that are read from the source of a call.

import { expect, it } from 'vitest';
import { CallWords } from '../../../src/tracer/features/callers/callWords.ts';
import { ownRealm } from '../../../src/tracer/features/values/realm.ts';

function wordsOf(code: string, recordsValues: boolean): string | undefined {
  const call = new CallWords(ownRealm(), recordsValues).at(`// one\r\n// two\n${code}`, 3, code.indexOf('run') + 1);
  return call && call.callee + call.inputs;
}

it.each([
  [`await run('ana', -1.5, true, job.id)`, `run('ana', -1.5, true, job.id)`],
  ['run<Row>(\n  "pear",\n)', 'run("pear")'],
  ['this.#forks[left]!.run(id)', '#forks[left].run'],
  ['this.run(1)', 'run(1)'],
  ['open().pool.run()', 'run'],
  [`run(1, { pin: 'x' })`, 'run(1, …)'],
  [`run('a' + b)`, 'run'],
  [`run(1, 'a text that is too long')`, 'run(1, …)'],
  [`run('/a?code=1')`, 'run'],
  [`run('a@b.org')`, 'run'],
  ['run(4111111111111111)', 'run'],
  [`run('api-key', 'abc')`, 'run'],
  [`secrets.run('abc')`, 'secrets.run'],
  [`run(${'1000000, '.repeat(9)})`, `run(${'1000000, '.repeat(4)}…)`],
  ['(0, module.run)(1)', undefined],
])('with --variables, %j has the words %j', (code, expected) => {
  expect(wordsOf(code, true)).toBe(expected);
});

it.each([
  [`run('admin', 'hunter2lit')`, `run('admin', …)`],
  [`run('visa', 7391)`, `run('visa', …)`],
  [`run('sesame')`, 'run'],
  [`run('alice', 70, -1.5, 2500, 60_000)`, `run('alice', 70, -1.5, 2500, 60_000)`],
])('by default, %j has the words %j', (code, expected) => {
  expect(wordsOf(code, false)).toBe(expected);
});
