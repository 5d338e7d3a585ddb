// Finds the tests that passed in one run and not in the other, and the steps that happened during them.

import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type ActivityOutcome, activityOutcomes } from '../../model/vocabulary.ts';
import { testsOf } from '../activities/tests.ts';
import type { Run, RunStep } from './step.ts';

export interface ChangedTest {
  readonly name: string;
  readonly passedIn: Run;
  readonly failedIn: Run;
  /** In `failedIn`. */
  readonly span: SpanIndex;
}

/** Each step is compared with each of these tests. */
const maxTests = 10;

/** The first ones, starting with those that failed in B. */
export function findChangedTests(a: Run, b: Run): readonly ChangedTest[] {
  return [...findFailed(b, a), ...findFailed(a, b)].slice(0, maxTests);
}

function findFailed(failedIn: Run, passedIn: Run): readonly ChangedTest[] {
  const passed = testsWith(passedIn, 'succeeded');
  const [failed, alsoFailed] = [failedIn, passedIn].map((run) => testsWith(run, 'failed', 'unfinished'));
  return [...failed].flatMap(([name, [span]]) => (passed.has(name) && !alsoFailed.has(name) ? [{ name, passedIn, failedIn, span }] : []));
}

function testsWith({ trace }: Run, ...outcomes: readonly ActivityOutcome[]): ReadonlyMap<string, readonly SpanIndex[]> {
  const tests = testsOf(trace).filter((test) => outcomes.includes(activityOutcomes[trace.spans.outcome[test]]));
  return Map.groupBy(tests, (test) => trace.strings[trace.spans.name[test]]);
}

/** Whether a step happened while the test ran and failed, on its thread or on one that this thread has started. */
export function isDuring({ failedIn, span }: ChangedTest, step: RunStep): boolean {
  const { spans, threads } = failedIn.trace;
  const near = nearestIn(failedIn, step);
  if (near === null || ![near.thread, threads[near.thread].creator].includes(spans.thread[span])) return false;
  return timeOfTest(near) >= spans.startNs.at(span) && !(timeOfTest(near) > spans.endNs.at(span));
}

/** The step as `run` has it, or else its cause. */
export function nearestIn(run: Run, step: RunStep): RunStep | null {
  return step.run === run ? step : (step.twin ?? step.cause?.twin ?? null);
}

/** For a step that has not happened, the start of the wait for it. */
export function timeOfTest({ run: { trace }, hasHappened, position, wait }: RunStep): Nanoseconds {
  return hasHappened ? trace.events.timeNs.at(position) : trace.waits.startNs.at(wait);
}
