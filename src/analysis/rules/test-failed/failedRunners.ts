// Finds the test runners that have failed although nothing in the trace says why, as after an error in a global setup.

import { translatableText } from '../../../model/texts/translatableText.ts';
import type { ThreadIndex } from '../../../model/trace/indexes.ts';
import { runOf } from '../../../model/trace/runs.ts';
import { eventAt } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { hasOwnTests } from '../../activities/runningTests.ts';
import { findFailures } from '../../failures/findFailures.ts';
import { findFullHeaps } from '../../failures/fullHeaps.ts';
import { threadOfEvidence } from '../../findings/evidenceTime.ts';
import { findingId } from '../../findings/finding.ts';
import { hasSucceeded, isProvokedByTest } from '../../findings/provoked.ts';
import type { Found } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';

/** 128 plus the number of SIGHUP, SIGINT or SIGTERM: the codes of a runner that has handled the signal. */
const stoppedExitCodes: ReadonlySet<number> = new Set([129, 130, 143]);

/** `ofTests`: the findings about tests, hooks and suites. */
export function findFailedRunners(trace: Trace, ofTests: readonly Found[]): readonly Found[] {
  const names = new Map(observationsOf(trace, 'runnerStarted').map(({ task, name }) => [trace.tasks.thread[task], name]));
  // A runner that a test or another runner has started reports to that one.
  const isNested = (runner: ThreadIndex): boolean => creatorsOf(trace, runner).some((each) => names.has(each) || hasOwnTests(trace, each));
  const failed = [...names.keys()].filter((runner) => hasFailed(trace, runner) && !isNested(runner));
  if (failed.length === 0) return [];
  const explained = new Set(threadsWithErrors(trace, ofTests).flatMap((thread) => [thread, ...creatorsOf(trace, thread)]));
  const byName = Map.groupBy(
    failed.filter((runner) => !explained.has(runner)),
    (runner) => names.get(runner)!,
  );
  return Array.from(byName, ([name, runners]) => describeRunners(trace, name, runners));
}

/** Whether it failed by itself, and the trace has all of its time. A failed test could lie before an excerpt. */
function hasFailed(trace: Trace, runner: ThreadIndex): boolean {
  const { exitCode, startNs, endNs } = trace.threads[runner];
  const { excerpt, stoppedNs = Number.POSITIVE_INFINITY } = runOf(trace, runner);
  if (!exitCode || stoppedExitCodes.has(exitCode) || stoppedNs <= endNs) return false;
  return excerpt === null || (excerpt.fromNs <= startNs && endNs <= excerpt.toNs);
}

function threadsWithErrors(trace: Trace, ofTests: readonly Found[]): readonly ThreadIndex[] {
  const errors = [...findFailures(trace, 'uncaughtException'), ...findFailures(trace, 'unhandledRejection')];
  const rows = [...ofTests, ...errors.filter(({ severity }) => severity !== 'information')].flatMap(({ evidence }) => evidence);
  const heaps = findFullHeaps(trace).filter(({ thread }) => !isProvokedByTest(trace, thread, trace.threads[thread].endNs));
  return [...new Set([...rows.map((row) => threadOfEvidence(trace, row)), ...heaps.map(({ thread }) => thread)])];
}

function creatorsOf({ threads }: Trace, thread: ThreadIndex): readonly ThreadIndex[] {
  const creators = new Set<ThreadIndex>();
  for (let at = threads[thread].creator; at >= 0 && !creators.has(at); at = threads[at].creator) creators.add(at);
  return [...creators];
}

function describeRunners(trace: Trace, name: string, runners: readonly ThreadIndex[]): Found {
  const { threads } = trace;
  const exitCode = String(threads[runners[0]].exitCode);
  return {
    id: findingId('runner', null, name),
    // The program that started the runner may have expected its failure.
    severity: runners.every((runner) => hasSucceeded(trace, runner)) ? 'information' : 'error',
    name,
    location: null,
    count: runners.length,
    evidence: runners.map((runner) => ({ kind: 'event', index: eventAt(threads[runner], threads[runner].eventCount) })),
    message: translatableText('The test runner "{0}" failed with exit code {1} outside of any recorded test.', name, exitCode),
    suggestion: translatableText(
      'Read its output: a file may have failed to load, a global setup or teardown may have thrown, or coverage may be below a threshold.',
    ),
    related: [],
  };
}
