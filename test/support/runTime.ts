// The account of a run's time, and the words of its steps.

import type { Finding } from '../../src/analysis/findings/finding.ts';
import { withoutPauses } from '../../src/analysis/pausable.ts';
import { RunTime, timeOfRun } from '../../src/analysis/workload/runTime.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import type { Action } from '../../src/protocol/runStory.ts';
import { headlineOf } from '../../src/report/headline.ts';
import { criticalSteps } from '../../src/viewmodel/run/criticalSteps.ts';

export const runTimeOf = (trace: Trace): RunTime => withoutPauses(timeOfRun(trace));

/** In order of time. */
export const actionsOnPath = (trace: Trace): readonly Action[] =>
  Array.from(criticalSteps(trace, runTimeOf(trace)), ({ action }) => action);

export const headlineWithoutPath = (trace: Trace, findings: readonly Finding[] = []): string =>
  headlineOf(trace, findings, new RunTime(trace));
