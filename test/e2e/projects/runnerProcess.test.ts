// The process of `node --test` has no records of its own ticks, and its children still have their causes.

import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { record } from '../support/record.ts';
import { writeProject } from './project.ts';

const test = "require('node:test')('waits', () => new Promise((resolve) => setTimeout(resolve, 5)));";

async function runTests(files: Readonly<Record<string, string>>, ...options: readonly string[]): Promise<Trace> {
  const command = ['--', process.execPath, '--test', '--test-concurrency=1', ...options];
  return loadTrace((await record(command, { node: process.execPath, cwd: writeProject(files) })).trace).trace;
}

function namesInRunner({ tasks, strings }: Trace): readonly string[] {
  return Array.from(tasks.name, (name) => strings[name]).filter((_, task) => tasks.thread[task] === 0);
}

it('the runner joins its ticks and reactions, and the critical path leads through each file', async () => {
  const trace = await runTests({ 'a.test.cjs': test, 'b.test.cjs': test });
  expect(observationsOf(trace, 'ticksJoined').map(({ isJoined }) => isJoined)).toEqual([true]);
  expect(namesInRunner(trace)).not.toContain('promise reaction');
  expect(namesInRunner(trace).filter((name) => name === 'process.nextTick').length).toBeLessThan(10);
  expect(trace.header.level).toBe('full');
  expect(new Set(Array.from(criticalPath(trace), ({ thread }) => thread))).toEqual(new Set([0, 1, 2]));
});

it("the user's code in the runner is recorded in full", async () => {
  const reporter = `async function forgotten() { await new Promise(() => {}); }
    export default async function* report(events) { forgotten(); for await (const { type } of events) yield type; }`;
  const trace = await runTests({ 'a.test.cjs': test, 'reporter.mjs': reporter }, '--test-reporter=./reporter.mjs');
  expect(observationsOf(trace, 'ticksJoined').map(({ isJoined }) => isJoined)).toEqual([true, false]);
  expect(namesInRunner(trace)).toEqual(expect.arrayContaining(['report', 'promise reaction', 'process.nextTick']));
  expect(collectFindings(trace).map(({ name }) => name)).toContain('forgotten');
});
