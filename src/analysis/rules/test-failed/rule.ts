// The rule `test-failed`: tests, hooks and runners that failed, and tests that never finished.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex, ThreadIndex } from '../../../model/trace/indexes.ts';
import { programThreadOf, runOf } from '../../../model/trace/runs.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { activityOutcomes } from '../../../model/vocabulary.ts';
import { isPartOf } from '../../activities/runningTests.ts';
import { testsByRun, testsOf } from '../../activities/tests.ts';
import { type OpenWait, waitsAtEndOf } from '../../attribution/waitsAtEnd.ts';
import { withWorkInProgress } from '../../failures/inProgress.ts';
import { threadOfEvidence } from '../../findings/evidenceTime.ts';
import { findingId } from '../../findings/finding.ts';
import { isStartedByPassingTest } from '../../findings/provoked.ts';
import { capitalizedFunctionName, type Found, type Rule } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { findFailedRunners } from './failedRunners.ts';
import { findFailedSuites } from './failedSuites.ts';

/** After Ctrl+C. */
const interruptedExitCode = 130;

export const testFailed: Rule = {
  name: 'test-failed',
  question: 'Which tests failed or hung?',
  help: 'The test runner reported a test, a hook or a suite as failed, or a test was still running when its thread ended. The finding is at the line where the error was created, and has the values that an assertion compared. After a timeout, it is where the test waits or is defined. The related locations show where functions that started during the test were still waiting. A runner that fails although no recorded test, hook or error explains it is reported by itself, without a line. If a test has failed too, the exit code is taken as explained, so a failed global teardown or a file that AVA could not load is then only in the output of the runner.',
  severity: 'error',
  suggestion: null,
  find(trace) {
    const suites = findFailedSuites(trace);
    const tests = withoutEnclosing(
      trace,
      testsOf(trace).filter((test) => isProblem(trace, test)),
    );
    const waits = waitsAtEndOf(trace, tests);
    const found = tests.map((test) => describeTest(trace, test, waits.get(test) ?? []));
    const fixed = new Map(Array.from(testsByRun(trace), ([run, own]) => [run, findFixed(trace, run, own)]));
    const isFixed = ({ name, evidence }: Found): boolean =>
      fixed.get(programThreadOf(trace, trace.spans.thread[evidence[0].index]))!.has(name);
    const ofTests = Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => {
      const first = alike.every(isFixed) ? asFixed(alike[0]) : alike[0];
      return alike.length === 1 ? first : { ...first, count: alike.length, evidence: alike.flatMap(({ evidence }) => evidence) };
    });
    const isProvoked = ({ evidence }: Found): boolean =>
      evidence.every((row) => isStartedByPassingTest(trace, threadOfEvidence(trace, row)));
    const judged = [...withWorkInProgress(trace, ofTests), ...suites].map(
      (each): Found => (isProvoked(each) ? { ...each, severity: 'information' } : each),
    );
    const causes = [...suites, ...found].filter((each) => !isProvoked(each));
    return [...judged, ...findFailedRunners(trace, causes)];
  },
};

/** Drops a test that has no error of its own, and failed with one of its subtests. `tests`: by start. */
function withoutEnclosing(trace: Trace, tests: readonly SpanIndex[]): readonly SpanIndex[] {
  const { spans } = trace;
  const hasFailedPart = (test: SpanIndex, from: number): boolean => {
    for (let at = from; at < tests.length && spans.startNs.at(tests[at]) <= spans.endNs.at(test); at++)
      if (spans.outcome[tests[at]] === spans.outcome[test] && isPartOf(trace, tests[at], test)) return true;
    return false;
  };
  return tests.filter((test, at) => spans.source[test] !== 0 || !hasFailedPart(test, at + 1));
}

/** The names whose last test has passed, as in watch mode after a fix. None if the run has failed, because names need not be unique. */
function findFixed(trace: Trace, run: ThreadIndex, tests: readonly SpanIndex[]): ReadonlySet<string> {
  const { spans, strings } = trace;
  const header = runOf(trace, run);
  const fixed = new Set<string>();
  const exitCode = header.ended?.code ?? header.excerpt?.exitCode ?? 0;
  if (exitCode !== 0 && exitCode !== interruptedExitCode) return fixed;
  for (const test of tests) {
    if (activityOutcomes[spans.outcome[test]] === 'succeeded') fixed.add(strings[spans.name[test]]);
    else if (isProblem(trace, test)) fixed.delete(strings[spans.name[test]]);
  }
  return fixed;
}

function asFixed(found: Found): Found {
  return {
    ...found,
    severity: 'information',
    message: translatableText('Test "{0}" did not pass, but a later test with this name did.', found.name),
  };
}

function isProblem({ spans, header }: Trace, test: SpanIndex): boolean {
  const outcome = activityOutcomes[spans.outcome[test]];
  return (
    outcome === 'failed' ||
    (outcome === 'unfinished' && runOf({ header }, spans.thread[test]).ended !== null && !Number.isNaN(spans.endNs.at(test)))
  );
}

function describeTest(trace: Trace, test: SpanIndex, waits: readonly OpenWait[]): Found {
  const { spans, strings } = trace;
  const name = strings[spans.name[test]];
  const hasFailed = activityOutcomes[spans.outcome[test]] === 'failed';
  const location = sourceLocation(trace, spans.source[test]) ?? waits[0]?.location ?? definitionOf(trace, test);
  const duration = { ns: spans.endNs.at(test) - spans.startNs.at(test) };
  return {
    id: findingId('test', location, name),
    severity: hasFailed ? 'error' : 'warning',
    name,
    location,
    count: 1,
    evidence: [{ kind: 'span', index: test }],
    message: hasFailed
      ? failureText(name, strings[spans.detail[test]])
      : translatableText('Test "{0}" did not finish: it had been running for {1} when it was stopped.', name, duration),
    related: waits.map((wait) => ({
      location: wait.location,
      message: translatableText('{0} was still waiting here', capitalizedFunctionName(wait.name)),
    })),
  };
}

const definitions = oncePerTrace((trace) => {
  const rows = observationsOf(trace, 'failedTestDefined');
  return Map.groupBy(rows, ({ task, name }) => `${trace.tasks.thread[task]} ${name}`);
});

/** Names need not be unique, so this takes the last one that was recorded until the test ended. */
function definitionOf(trace: Trace, test: SpanIndex): Found['location'] {
  const { spans, strings } = trace;
  const rows = definitions(trace).get(`${spans.thread[test]} ${strings[spans.name[test]]}`) ?? [];
  const row = rows[countBefore(rows.length, (at) => rows[at].timeNs <= spans.endNs.at(test)) - 1];
  return row === undefined ? null : sourceLocation(trace, row.source);
}

/** In older traces, `error` is only the first line of a message, which can announce the next ones with a colon. */
function failureText(name: string, error: string): TranslatableText {
  return error === ''
    ? translatableText('Test "{0}" failed.', name)
    : translatableText('Test "{0}" failed: {1}', name, error.replace(/:$/, '.'));
}
