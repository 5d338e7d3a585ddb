// Compares the stops of a debugger with and without the tracer.

import { expect } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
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

export async function expectSameStops(node: string, name: string): Promise<void> {
  const [plain, traced] = await Promise.all([false, true].map((isTraced) => stopsOf(node, steppingCases[name], isTraced)));
  expect(plain.length).toBeGreaterThan(1);
  expect(traced.join(', ')).toBe(plain.toSpliced(-1, 0, ...(steppingCases[name].addedStops ?? [])).join(', '));
}

/** Further cases, which integration/programs/stepping.test.ts runs. */
export const furtherCases = [
  'stepping into awaits',
  'stepping out after an await',
  'a conditional breakpoint',
  'a caught exception, if only uncaught ones stop',
];
