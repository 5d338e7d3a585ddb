// The rule `slow-await`: one `await` that accounts for most of the time of a request, a test or the run.

import { ownerCodes, servedCodes } from '../../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { Basis } from '../../../model/trace/attribution.ts';
import type { SpanIndex, ThreadIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { programThreadOf, programThreadsOf, runLengthOf, runOf, runStartOf } from '../../../model/trace/runs.ts';
import { factsAt, shortLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { isDeepSource, isPlainCall, isUserSource } from '../../../model/userCode.ts';
import { activityOutcomes, spanKinds, taskKinds } from '../../../model/vocabulary.ts';
import { namesItsRequest } from '../../activities/operations.ts';
import { hasTests } from '../../activities/tests.ts';
import { basisOfWaits } from '../../attribution/lastCode.ts';
import { factsOfWait, isBeneathUser } from '../../beneath/explainWait.ts';
import { isCallMostlyQueued, partsOfCall } from '../../calls/callParts.ts';
import { reasonOfBackOff } from '../../calls/retries.ts';
import { isWatched, runHas } from '../../coverage.ts';
import { findingId, relatedInPackage } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, functionName, type Rule } from '../../findings/rule.ts';
import { criticalPath, lastPointOfRun } from '../../path/criticalPath.ts';
import type { PathStep, WaitChain } from '../../path/pathSteps.ts';
import { waiterOf } from '../../path/waiters.ts';
import { canPredictQuickly, savingIfHalved, waitsAtLine } from '../../path/whatIf.ts';
import { recordedThingsOf } from '../../things/recordedThings.ts';
import { waitLength } from '../../time/selfTime.ts';
import { longWaitNs } from '../../waitGraph/overdue.ts';
import { findLockQueues } from './lockQueues.ts';
import { mayHaveSlowLine } from './mayHaveSlowLine.ts';
import { findSlowCall } from './slowCalls.ts';
import { isQueued, type SlowLine, slowestLine } from './slowestLine.ts';
import { thresholds } from './thresholds.ts';
import { withWaitTarget } from './waitTarget.ts';

export const slowAwait: Rule = {
  name: 'slow-await',
  question: 'Which await is slow?',
  help: `One \`await\` on the critical path took at least half of the time of a request (${thresholds.minRequestNs.text} or more), of a test (${thresholds.minTestNs.text} or more) or of the run (${thresholds.minRunNs.text} or more, not counting start-up). The finding is at the innermost \`await\` in your code, outside of helpers such as \`sleep\` or \`query\`. Its related locations are the functions that waited because of it. For an [outgoing call](docs/guides/slow.md#databases-and-http-calls), it has the name of the call and the parts of its time, or the failure that led to a retry. For a command or call that was mostly queued for a connection, it names the calls that held the connections. The rule also reports an \`await\` during which ${thresholds.minHolds.text} or more calls in turn held a mutex, if another call waited ${thresholds.minQueuedNs.text} or more for them.

Make the operation faster, cache its result, or start it earlier so that it overlaps with other work. \`trace-concurrency check --what-if file:line\` predicts what you would gain: it can be little if another branch takes almost as long.

The rule checks the slowest completed requests of each route, and tests that passed. If only packages have waited, it names the command or outgoing call that took half of a request. If the wait is in a package, the finding says [what happened there](docs/guides/hangs-and-leaks.md#if-there-is-no-finding). It ignores many short waits at one line, a sleep directly in a test or at top level, and a run whose wait was ended by its own timeout. At level \`watch\`, it can check a request or test only if one of its async functions ran right before its end, as a handler does that awaits a query and then responds. The finding says "probably" where the [link to the request or to the command](docs/start/what-a-trace-can-tell.md#which-request-a-call-belongs-to) is presumed.

A busy thread can make any wait long. So at level \`full\`, the rule ignores a wait if the thread was busy for most of it. At level \`watch\`, it does so only if stalls fill most of it. At both levels, it still reports a wait for a [database or broker](docs/guides/slow.md#databases-and-http-calls) if the thread polled its sockets and found no reply for most of that time. If that server runs on the same thread, as a mock does, the rule ignores the wait at both levels if the thread was busy for most of it.`,
  severity: 'information',
  isAboutTime: true,
  thresholds,
  suggestion: translatableText('Make this operation faster, cache its result, or start it earlier.'),
  find(trace) {
    const slow = slowActivities(trace);
    const ofWaits = hasLongWait(trace) ? findSlowWaits(trace, slow) : [];
    const found = [...ofWaits, ...slow.flatMap((span) => findSlowCall(trace, span) ?? [])];
    return Array.from(Map.groupBy(found, ({ id }) => id).values(), ([first]) => first).slice(0, maxFindings);
  },
};

const maxFindings = 5;
const maxActivities = 30;
const maxActivitiesPerName = 3;
const maxBlocks = { activity: 500, run: 5000 };
const maxChain = 8;

function findSlowWaits(trace: Trace, slow: readonly SpanIndex[]): readonly Found[] {
  return [
    ...findLockQueues(trace).map((each) => withWaitTarget(trace, each)),
    ...slow.flatMap((span) => findInActivity(trace, span) ?? []),
    ...programThreadsOf(trace)
      .flatMap((run) => slowLineOfRun(trace, run) ?? [])
      .slice(0, maxActivities)
      .flatMap(({ run, line }) => findInRun(trace, run, line).map((each) => withWaitTarget(trace, each, line.ns))),
    ...findExplainedWait(trace),
  ];
}

function hasLongWait({ waits }: Trace): boolean {
  for (let wait = 0; wait < waits.count; wait++)
    if (waits.source[wait] !== 0 && waits.endNs.at(wait) - waits.startNs.at(wait) >= thresholds.minRequestNs.value / 4) return true;
  return false;
}

/** A wait for a package can consist of many short parts, of which none stands out on the critical path. */
function findExplainedWait(trace: Trace): readonly Found[] {
  const { waits, tasks } = trace;
  let [wait, ns] = [-1, longWaitNs];
  for (let at = 0; at < waits.count; at++)
    if (waits.endNs.at(at) - waits.startNs.at(at) > ns && isUserSource(trace, waits.source[at]) && isBeneathUser(trace, at))
      [wait, ns] = [at, waitLength(trace, at)];
  if (wait < 0) return [];
  const run = programThreadOf(trace, tasks.thread[waits.task[wait]]);
  // With `--deep`, most of the run can be the work of the tracer.
  const isMinor = !trace.header.isDeep && ns < runLengthOf(trace, run) / 2;
  if (isMinor || hasTests(trace, run) || Object.values(factsOfWait(trace, wait)).flat().length === 0) return [];
  const found = findingOf(trace, { chain: { wait, outer: null }, cause: wait, ns }, translatableText('The run'), runLengthOf(trace, run));
  return [{ ...withWaitTarget(trace, found), suggestion: null }];
}

/** The slowest of each name. */
function slowActivities(trace: Trace): readonly SpanIndex[] {
  const { spans } = trace;
  const lengthOf = (span: SpanIndex): number => spans.endNs.at(span) - spans.startNs.at(span);
  // A test can fail by a timeout, so that its path leads to the runner's timer.
  const hasCompleted = (span: SpanIndex): boolean => {
    if (namesItsRequest(trace, span)) return false;
    const outcome = activityOutcomes[spans.outcome[span]];
    return outcome === 'succeeded' || (outcome === 'failed' && servedCodes.has(spans.kind[span]));
  };
  const slow: SpanIndex[] = [];
  for (let span = 0; span < spans.count; span++) if (hasCompleted(span) && lengthOf(span) >= thresholds.minRequestNs.value) slow.push(span);
  // A call to one's own server is a little longer than its request, and leads to the same line.
  const isOwn = (span: SpanIndex): number => Number(ownerCodes.has(spans.kind[span]));
  slow.sort((a, b) => isOwn(b) - isOwn(a) || lengthOf(b) - lengthOf(a));
  const byName = Map.groupBy(slow, (span) => spans.name[span]);
  return [...byName.values()].flatMap((own) => own.slice(0, maxActivitiesPerName)).slice(0, maxActivities);
}

function findInActivity(trace: Trace, span: SpanIndex): Found | null {
  const { spans, strings } = trace;
  const isTest = spanKinds[spans.kind[span]] === 'test';
  if (isWatched(trace, span) && !ownerCodes.has(spans.kind[span])) return null;
  // The path of a queued outgoing call has only the awaits of the call that was ahead of it.
  const parts = spanKinds[spans.kind[span]] === 'outgoing' ? partsOfCall(trace, span, 0, Infinity) : null;
  if (parts !== null && isCallMostlyQueued(parts)) return null;
  const life = { fromNs: spans.startNs.at(span), toNs: spans.endNs.at(span) };
  const ns = life.toNs - life.fromNs;
  const minNs = Math.max(ns / 2, isTest ? thresholds.minTestNs.value : thresholds.minRequestNs.value);
  if (ns < minNs || !mayHaveSlowLine(trace, life, () => minNs)) return null;

  const line = slowestLine(trace, criticalPath(trace, { kind: 'span', index: span }, maxBlocks.activity), minNs);
  if (line === null || (isTest && isPlainSleep(trace, line))) return null;
  const subject = isTest ? translatableText('The test "{0}"', strings[spans.name[span]]) : strings[spans.name[span]];
  const waits: WaitIndex[] = [];
  for (let at: WaitChain | null = line.chain; at !== null; at = at.outer) waits.push(at.wait);
  const found = findingOf(trace, line, subject, ns, isWatched(trace, span) ? basisOfWaits(trace, span, waits) : 'recorded');
  return withWaitTarget(trace, found, line.ns);
}

/** `run`: its main thread. */
function slowLineOfRun(trace: Trace, run: ThreadIndex): { readonly run: ThreadIndex; readonly line: SlowLine } | null {
  const { ended, excerpt } = runOf(trace, run);
  if (ended?.code !== 0 || excerpt !== null || !runHas(trace, run, 'level full') || hasTests(trace, run)) return null;
  // The start-up has ended before any wait of the user begins.
  const lastNs = lastPointOfRun(trace, run)?.atNs ?? 0;
  const minLineNs = (startNs: Nanoseconds): Nanoseconds => Math.max(thresholds.minRunNs.value, (lastNs - startNs) / 2);
  if (!mayHaveSlowLine(trace, { fromNs: runStartOf(trace, run), toNs: lastNs }, minLineNs)) return null;

  const path = [...criticalPath(trace, { kind: 'run', of: run }, maxBlocks.run)];
  const firstNs = path.at(0)?.what === 'started' ? path.find(({ location }) => location !== null)?.startNs : undefined;
  const startUpNs = firstNs ?? runStartOf(trace, run);
  const minNs = Math.max(thresholds.minRunNs.value, ((path.at(-1)?.endNs ?? 0) - startUpNs) / 2);
  // A run can end with a callback of a library, as after `fetch`. The path of that callback passes no `await`.
  const lacksAwait = path.some(({ what, chain, startNs, endNs }) => what === 'waited' && chain === null && endNs - startNs >= minNs);
  const line = slowestLine(trace, lacksAwait ? pathOfUserCode(trace, run) : path, minNs);
  return line === null || isPlainSleep(trace, line) || hasTimedOut(trace, line) ? null : { run, line };
}

/** The critical path up to the last code of the user on the main thread of a run. */
function pathOfUserCode(trace: Trace, thread: ThreadIndex): Iterable<PathStep> {
  const { slices, tasks } = trace;
  let last = slices.count - 1;
  while (last >= 0 && !(tasks.thread[slices.task[last]] === thread && isPlainCall(trace, slices.task[last]))) last--;
  return last < 0 ? [] : criticalPath(trace, { kind: 'time', thread, atNs: slices.endNs.at(last) }, maxBlocks.run);
}

/** Whether a timer of the same call has killed a child process or destroyed a stream. The wait lasted as long as it was allowed to. */
function hasTimedOut(trace: Trace, { chain }: SlowLine): boolean {
  const { tasks, waits } = trace;
  const steps = recordedThingsOf(trace).flatMap((thing) => thing.steps);
  return steps.some(
    ({ step, task, timeNs }) =>
      (step === 'kill' || step === 'destroy') &&
      timeNs <= waits.endNs.at(chain.wait) &&
      timeNs >= waits.startNs.at(chain.wait) &&
      taskKinds[tasks.kind[task]] === 'timer' &&
      tasks.parent[task] === waits.task[chain.wait],
  );
}

function findInRun(trace: Trace, run: ThreadIndex, line: SlowLine): readonly Found[] {
  const found = findingOf(trace, line, translatableText('The run'), runLengthOf(trace, run));
  if (found.suggestion !== undefined || isQueued(trace, line.chain.wait) || !canPredictQuickly(trace, run)) return [found];
  const ns = savingIfHalved(trace, waitsAtLine(trace, found.location!), run);
  if (ns === null) return [found];
  // Something else takes as long, so this line is not the reason.
  if (ns < line.ns / 10) return [];
  return [
    { ...found, suggestion: translatableText('If the waits at this line were half as long, the run would end {0} earlier.', { ns }) },
  ];
}

/** A timer that the outermost function awaits takes as long as its author wants. */
function isPlainSleep(trace: Trace, { chain, cause }: SlowLine): boolean {
  if (reasonOfBackOff(trace, trace.waits.task[cause]) !== null || isQueued(trace, chain.wait)) return false;
  return (
    taskKinds[trace.tasks.kind[trace.waits.task[cause]]] !== 'io' && (chain.outer === null || waiterOf(trace, chain.wait).name === 'main')
  );
}

function findingOf(
  trace: Trace,
  { chain, cause, ns }: Omit<SlowLine, 'startNs' | 'endNs'>,
  subject: TranslatableText | string,
  totalNs: number,
  basis: Basis = 'recorded',
): Found {
  const { waits } = trace;
  const { name, source } = waiterOf(trace, chain.wait);
  const { returnedCall, linesBelow = 0 } = source === waits.source[chain.wait] ? {} : factsAt(trace, source);
  const site = sourceLocation(trace, source)!;
  const location = linesBelow === 0 ? site : { file: site.file, line: site.line + linesBelow, column: 1 };
  const backOff = reasonOfBackOff(trace, waits.task[cause]);
  const call = waits.awaited[chain.wait];
  const inPackage = isDeepSource(trace, trace.tasks.source[call]) ? waitsOf(trace, call) : [];
  const slowest = inPackage.find((wait) => waitLength(trace, wait) > waitLength(trace, chain.wait) / 2) ?? -1;
  const related: Found['related'][number][] = [...relatedInPackage(trace, waits.source[slowest])];
  for (let inner = chain; inner.outer !== null && related.length < maxChain; inner = inner.outer) {
    const [waiter, awaited] = [waiterOf(trace, inner.outer.wait).name, waiterOf(trace, inner.wait).name];
    if (waiter === awaited && taskKinds[trace.tasks.kind[waits.task[inner.outer.wait]]] === 'promise') continue;
    related.push({
      message: translatableText('{0} waited for {1}.', capitalizedFunctionName(waiter), functionName(awaited)),
      location: sourceLocation(trace, waits.source[inner.outer.wait])!,
    });
  }
  const parts = [subject, { ns: totalNs }, functionName(name), { ns }, shortLocation(location)] as const;
  return {
    id: findingId('slowAwait', location, name),
    severity: 'information',
    name,
    location,
    count: 1,
    message:
      basis === 'recorded'
        ? translatableText('{0} took {1}, of which {2} waited {3} at {4}.', ...parts)
        : translatableText('{0} took {1}, probably because {2} waited {3} at {4}.', ...parts),
    ...(returnedCall !== undefined &&
      basis === 'recorded' && {
        message: translatableText('{0} took {1}, of which {2} waited {3} for {5}() at {4}.', ...parts, returnedCall),
      }),
    ...(backOff !== null && {
      message: translatableText(
        '{0} took {1}, of which {2} backed off for {3} after {4}.',
        subject,
        { ns: totalNs },
        functionName(name),
        { ns },
        backOff,
      ),
      suggestion: translatableText(
        'Avoid the failure that causes the retry, for example by sending fewer concurrent calls. With a shorter back-off, the call would only fail again sooner.',
      ),
    }),
    related,
    evidence: [{ kind: 'wait', index: chain.wait }],
  };
}
