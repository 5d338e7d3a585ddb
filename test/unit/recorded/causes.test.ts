// The critical path and the chains of causes of real programs.

import { describe, expect, it } from 'vitest';
import { findCauses } from '../../../src/analysis/causes/findCauses.ts';
import { lastPointOfRun } from '../../../src/analysis/path/criticalPath.ts';
import { withoutPauses } from '../../../src/analysis/pausable.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { describeStep } from '../../../src/viewmodel/causes/describeStep.ts';
import { createStory, storyInputOf } from '../../../src/viewmodel/run/createStory.ts';
import { actionsOnPath } from '../../support/runTime.ts';
import { programFiles, traceOfRun } from '../../support/storedRuns.ts';
import { checkTrace } from '../../support/traceInvariants.ts';

async function traceOf(program: string, ...args: readonly string[]): Promise<Trace> {
  const trace = await traceOfRun({ files: programFiles('causes', program), args: ['--level=full', program, ...args] });
  expect(checkTrace(trace)).toEqual([]);
  return trace;
}

const pathOf = (trace: Trace): readonly string[] => actionsOnPath(trace).map((action) => action.label);

describe('an accepted connection', () => {
  it.each(['http', 'tcp', 'unix', 'http2'])('over %s leads back to the client that connected', async (transport) => {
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
    expect(pathOf(trace).filter((label) => label.endsWith('unknown cause'))).toEqual(['unrelatedTimer.mjs waited for an unknown cause']);
    const { timeSpent } = withoutPauses(createStory(storyInputOf(new TraceIndex(trace)), [])).ofRun;
    expect(timeSpent.note).toContain('The timer that fired before it may be unrelated.');
  });
});
