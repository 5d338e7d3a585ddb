// The critical path, the chains of causes and the listeners of real programs.

import { describe, expect, it } from 'vitest';
import { findCauses } from '../../src/analysis/causes/findCauses.ts';
import { lastPointOfRun } from '../../src/analysis/path/criticalPath.ts';
import { withoutPauses } from '../../src/analysis/pausable.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { functionsOfThread } from '../../src/layout/rows/threadFunctions.ts';
import { TraceIndex } from '../../src/layout/traceIndex.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { describeStep } from '../../src/viewmodel/causes/describeStep.ts';
import { createStory, storyInputOf } from '../../src/viewmodel/run/createStory.ts';
import { criticalSteps } from '../../src/viewmodel/run/criticalSteps.ts';
import { nodes } from '../support/nodes.ts';
import { onlyThorough } from '../support/thorough.ts';
import { checkTrace } from '../support/traceInvariants.ts';
import { record } from './support/record.ts';
import { programs } from './support/runs.ts';

async function traceOf(...args: readonly string[]): Promise<Trace> {
  const traced = await record(['--level', 'full', ...args], { node: process.execPath, cwd: `${programs}/causes` });
  expect(traced.stderr).toBe('');
  const { trace } = loadTrace(traced.trace);
  expect(checkTrace(trace)).toEqual([]);
  return trace;
}

const pathOf = (trace: Trace): readonly string[] => [...withoutPauses(criticalSteps(trace))].map(({ action }) => action.label);

describe('an accepted connection', () => {
  it.each(['http', ...onlyThorough('tcp', 'unix', 'http2')])('over %s leads back to the client that connected', async (transport) => {
    const trace = await traceOf('lateClient.mjs', transport);
    expect(pathOf(trace).filter((label) => label.endsWith('timer'))).toEqual(['connectLate waited for a timer', 'work waited for a timer']);
    const index = new TraceIndex(trace);
    const { steps, end } = findCauses(trace, lastPointOfRun(trace)!);
    expect(steps.map((step) => describeStep(index, step).text)).toContainEqual(expect.stringMatching(/^connection from /));
    expect(end).toBe('programStart');
  });
});

it('the critical path leads from an idle child process to the parent that has disconnected it', async () => {
  expect(pathOf(await traceOf('disconnect.mjs'))).toContain('work waited for a timer');
});

describe('a timer before a callback with an unknown cause', () => {
  it('is not on the critical path if it did nothing that could have had a late effect', async () => {
    const path = pathOf(await traceOf('unrelatedTimer.mjs'));
    expect(path.filter((label) => label.includes('waited'))).toContain('unrelatedTimer.mjs waited for a child process');
    expect(path.filter((label) => label.endsWith('timer'))).toEqual([]);
  });

  it('is marked as a guess if it did I/O, which may have been the cause', async () => {
    const trace = await traceOf('unrelatedTimer.mjs', 'io');
    const steps = [...withoutPauses(criticalSteps(trace))];
    const guesses = steps.filter(({ presumesTimer }) => presumesTimer).map(({ action }) => action.label);
    expect(guesses).toEqual(['unrelatedTimer.mjs waited for an unknown cause']);
    const { timeSpent } = withoutPauses(createStory(storyInputOf(new TraceIndex(trace)), [])).ofRun;
    expect(timeSpent.note).toContain('The timer before it may be unrelated.');
  });
});

describe.each(nodes)('synchronous listeners under Node $version', ({ path }) => {
  it('are functions of the user, with one task for each call that is certain', async () => {
    const traced = await record(['--level', 'full', 'listeners.mjs'], { node: path, cwd: `${programs}/causes` });
    expect(traced.stderr).toBe('');
    const { trace } = loadTrace(traced.trace);
    expect(checkTrace(trace)).toEqual([]);
    const index = new TraceIndex(trace);
    const rows = [...trace.threads.keys()].flatMap((thread) => functionsOfThread(index, thread, true).functions);
    const describeRow = (lane: number): string =>
      `${trace.lanes[lane]!.name}:${trace.sources.line[trace.lanes[lane]!.source]} ×${index.groups.get(lane)!.tasks.length}`;
    expect(rows.map(describeRow).sort()).toEqual([
      'asynchronous:22 ×1',
      'first:19 ×1',
      'net.createServer(…):30 ×1',
      "parentPort.on('message', …):45 ×2",
      'port2.onmessage:25 ×1',
      'second:17 ×1',
      "socket.on('data', …):31 ×1",
      "worker.on('message', …):38 ×2",
    ]);
  });
});
