// A debugger stops at the same lines and columns with and without the tracer.

import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { without } from '../support/variants.ts';
import type { Debuggee } from './debuggee.ts';
import { type Launched, launch } from './launch.ts';
import { type SteppingCase, steppingCases } from './steppingCases.ts';

/** The first line of a program that runs itself in another thread. */
const starters = {
  worker: 'import { isMainThread, Worker } from "node:worker_threads"; if (isMainThread) new Worker(import.meta.filename);',
  child: 'import { fork } from "node:child_process"; if (!process.send) fork(import.meta.filename);',
};

/** Runs to the `debugger` statement on the first line, in the thread of the case. */
async function start(program: Launched, { thread, exceptions }: SteppingCase): Promise<Debuggee> {
  const main = await program.attach();
  await main.send('Debugger.setPauseOnExceptions', { state: exceptions ?? 'none' });
  await main.run('start');
  if (thread === undefined) return main;
  const other = thread === 'worker' ? await main.resumeToWorker() : await main.send('Debugger.resume').then(program.attach);
  await other.run('start');
  return other;
}

async function stopsOf(node: string, each: SteppingCase, isTraced: boolean): Promise<readonly string[]> {
  const lines = [`debugger; ${each.thread === undefined ? '' : starters[each.thread]}`, ...each.code];
  const program = launch(node, lines.join('\n').replaceAll('@', ' '), isTraced, each.file);
  const debuggee = await start(program, each);
  for (const [index, line] of lines.entries()) {
    if (line.includes('//!')) await debuggee.setBreakpoint(index + 1, 1, line.split('//!')[1]);
    for (const marker of line.matchAll(/@/g)) await debuggee.setBreakpoint(index + 1, marker.index + 2);
  }
  const stops = [await debuggee.describeStop()];
  while (await debuggee.run(stops.length === 1 ? 'resume' : each.step)) stops.push(await debuggee.describeStop());
  if (isTraced) expect(checkTrace(loadTrace(program.folder).trace)).toEqual([]);
  return stops;
}

/** Further examples of what the other cases check. */
const soakOnly = byEffort(
  [
    'stepping into the uses of a lock',
    'stepping into catch and finally',
    'stepping over for await',

    'stepping over the end of a body',
    'stepping out before an await',
    'stepping out of an awaited synchronous call',
    'stepping over an empty return',
    'stepping into a returned promise',
    'stepping over a return in try and finally',
    'stepping over a break in for await',
    'stepping into arrow functions',
    'stepping into a method',
    'stepping into Promise.all',
    'stepping into timers and output',
    'stepping over top-level awaits',
    'stepping in CommonJS',
    'stepping in a child process',
    'breakpoints in callbacks',
    'breakpoints in functions on one line',
    'an uncaught exception before an await',
    'an uncaught exception in a generator',
    'an uncaught exception in for await',
    'an uncaught exception in top-level code',
    'an uncaught exception in a listener',
    'stepping through handlers and events',
    'stepping into a generator',
    'stepping in a worker',
    'breakpoints on lines with only braces or a header',
    'an uncaught exception in a timer',
    'a caught exception',
    'a fatal exception, if all stop',
  ],
  [],
);

describe.each(nodes)('under Node $version, a traced program stops like an untraced one', ({ path }) => {
  it.each(without(Object.entries(steppingCases), soakOnly))('for %s', async (_name, each) => {
    const [plain, traced] = await Promise.all([stopsOf(path, each, false), stopsOf(path, each, true)]);
    expect(plain.length).toBeGreaterThan(1);
    expect(traced.join(', ')).toBe(plain.join(', '));
  });
});
