// The probes for a debugger record the same tasks as the usual ones, and the program behaves the same.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { indexes } from '../../../src/model/columns/orderByTime.ts';
import type { LaunchContract } from '../../../src/model/contract/launch.ts';
import { waitsOf } from '../../../src/model/trace/taskHistory.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { outcomes, taskKinds, waitReasons } from '../../../src/model/vocabulary.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { program } from '../../unit/transform/randomProgram.ts';
import { makeFolder, programs, run } from '../support/runs.ts';
import { tracedEnvironment } from './launch.ts';

/** A line for each call of an async function or generator: its place, outcome, caller and waits. */
function describeCalls(trace: Trace): string[] {
  const { tasks, waits, sources } = trace;
  const place = (source: number): string => `${sources.line[source]}:${sources.column[source]}`;
  const calls = [...indexes(0, tasks.count)].filter((task) => tasks.id[task] !== 0);
  return calls.map((task) => {
    const kind = taskKinds[tasks.kind[task]];
    const history = [...waitsOf(trace, task)].map(
      (wait) => `${waitReasons[waits.reason[wait]]} ${place(waits.source[wait])} for ${tasks.id[waits.awaited[wait]] ?? 0}`,
    );
    return `${kind} ${outcomes[tasks.outcome[task]]} ${place(tasks.source[task])} in ${tasks.id[tasks.parent[task]]}: ${history}`;
  });
}

async function expectSameTrace(node: string, file: string, level: LaunchContract['level']): Promise<void> {
  const record = async (isDebugged: boolean) => {
    const folder = makeFolder();
    const ending = await run(node, [file], { env: tracedEnvironment(folder, { level, isDebugged }) });
    const { trace } = loadTrace(folder);
    return { ending, calls: describeCalls(trace), problems: checkTrace(trace) };
  };
  const [usual, debugged] = await Promise.all([record(false), record(true)]);
  // Under a debugger, the outcome of a generator that ends at a `yield` is unknown.
  const calls = usual.calls.map((call, at) =>
    debugged.calls[at]?.startsWith('async generator finished') ? call.replace(/fulfilled|rejected/, 'finished') : call,
  );
  expect(calls).not.toEqual([]);
  expect(debugged).toEqual({ ...usual, calls });
}

const prelude = `
const log = console.log, caught = (error) => log(error.message), current = () => 0, same = () => {}, at = (next) => next() === 0;
const later = (value) => Promise.resolve(value).then((same) => same), tick = (value) => new Promise((done) => process.nextTick(done, value));
const thenable = (value) => ({ then: (done) => done(value) }), failure = () => Promise.reject(new Error('failed'));
const resource = () => ({ [Symbol.asyncDispose]: () => later(0) });
async function* inner() { yield 3; }
process.on('unhandledRejection', () => {});
await (async (other = later(0)) => { await other; await tick(1); })();
`;

const canceledReturns = [
  'out: try { return later(1); } finally { break out; }',
  'try { return later(1); } finally { return 2; }',
  'try { return later(1); } finally { if (log) return; else log(); }',
  'try { return later(1); } finally { return await later(2); }',
  'try { return later(1); } finally { if (!log) return; }',
  'try { try { return later(1); } finally { throw 2; } } catch {}',
  'try { return 1; } finally { return() => {} }',
];
const withoutGlobals = `const originals = { Number, Proxy };
  Number = Proxy = undefined;
  await (async () => await 1)();
  Object.assign(globalThis, originals);`;

it('random programs, returns that a finally block cancels, and replaced global classes have the same trace under a debugger', async () => {
  const bodies = [withoutGlobals, ...canceledReturns, ...(await fc.sample(program, { numRuns: byEffort(30, 150) }))];
  const file = join(makeFolder(), 'random.mjs');
  writeFileSync(file, prelude + bodies.map((body) => `await (async () => {${body}})().then(log, caught);`).join('\n'));
  await expectSameTrace(process.execPath, file, 'full');
});

it('generators have the same trace under a debugger', () =>
  expectSameTrace(process.execPath, join(programs, 'generators/forms.mjs'), 'full'));

describe.each(nodes)('under Node $version', ({ path }) => {
  it.each(['../fixtures/transform/order.mjs', ...onlyThorough('rules/deadlock/nestedLimit.ts')])(
    '%s has the same trace under a debugger',
    (file) => expectSameTrace(path, join(programs, file), 'full'),
  );
});
