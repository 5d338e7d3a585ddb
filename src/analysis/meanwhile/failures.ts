// Lists the failures of a run, each with the work that belongs to it.

import { activityCode, functionCodes, outcomeCode, ownerCodes, spanCode, taskCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SpanIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { waitAt } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { endOfActivity } from '../activities/endOfActivity.ts';
import { exactNameOf } from '../activities/exactName.ts';
import { findAncestor } from '../ancestors.ts';
import { causeOfActivity } from '../attribution/caused.ts';
import { ownerAt, tasksOfActivity, testOfCode } from '../attribution/owners.ts';
import { blocksOf } from '../blocks/blocks.ts';
import { threadOfEvidence, timeOfEvidence } from '../findings/evidenceTime.ts';
import type { Finding } from '../findings/finding.ts';
import { capitalizedFunctionName } from '../findings/rule.ts';
import { findLeft } from '../left/findLeft.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { ruleOf } from '../rules/allRules.ts';
import { collectFindings } from '../rules/collectFindings.ts';
import { activityOfUse } from '../shared/describeUses.ts';
import type { Use } from '../shared/resource.ts';
import { seenUntil } from '../traceEnd.ts';
import { nameOfTask } from '../waitGraph/describeWaits.ts';

/** A request, job or test that failed, or a call that threw or never settled. */
export interface Failure {
  /** One sentence. */
  readonly message: TranslatableText;
  readonly thread: ThreadIndex;
  /** −1 for a call that works for no request, job or test. */
  readonly activity: SpanIndex;
  /** The call that threw or still waits, and the outermost one that waited for it. Both are −1 for an activity. */
  readonly task: TaskIndex;
  readonly outermost: TaskIndex;
  readonly startNs: Nanoseconds;
  /** When it failed, or the last moment at which it was seen waiting. */
  readonly endNs: Nanoseconds;
  /** Set for a call that never settled. */
  readonly isHang?: true;
  /** Undefined for a wait that no rule reports. */
  readonly finding?: Finding;
}

const activityRules: ReadonlySet<string> = new Set(['test-failed', 'request-failed']);
const errorRules: ReadonlySet<string> = new Set(['uncaught-exception', 'unhandled-rejection']);
const hangRules: ReadonlySet<string> = new Set(['never-settled', 'exited-early']);
/** Limits the walk from an activity up to its causes, because a damaged trace could have a cycle. */
const maxFlowDepth = 16;
const ownTasks = new WeakMap<Failure, Uint8Array>();

/** The most important first, with one example for each finding. The rules know which failures a test has provoked. */
export const failuresOf: (trace: Trace) => readonly Failure[] = oncePerTrace((trace) => {
  const findings = collectFindings(trace).filter(({ severity, isIntended }) => severity !== 'information' && !isIntended);
  const reported = findings.flatMap((finding) => failureOfFinding(trace, finding) ?? []);
  if (trace.header.isRunning || hasExplainedHang(trace)) return reported;
  const waits = findLeft(trace).flatMap(({ isUnusual, evidence }) => (isUnusual && evidence?.kind === 'wait' ? [evidence.index] : []));
  const unreported = waits.filter((wait) => !reported.some(({ task }) => task === trace.waits.task[wait]));
  return [...reported, ...unreported.map((wait) => failureOfWait(trace, wait))];
});

/** Whether a finding, such as a deadlock, already says why calls still wait. */
export function hasExplainedHang(trace: Trace): boolean {
  return collectFindings(trace).some((finding) => finding.severity !== 'information' && ruleOf(finding).causes === 'hang');
}

/** Whether a use was made by the failing call or activity, or by one that it has caused. */
export function isOwnUse(trace: Trace, failure: Failure, use: Use): boolean {
  if (isOwnTask(trace, failure, use.task)) return true;
  if (failure.activity < 0) return false;
  let activity = activityOfUse(trace, use);
  for (let depth = 0; activity >= 0 && depth < maxFlowDepth; depth++, activity = causeOfActivity(trace, activity))
    if (activity === failure.activity) return true;
  return use.thread === failure.thread && testOfCode(trace, use.task, use.startNs) === failure.activity;
}

function isOwnTask({ tasks }: Trace, failure: Failure, task: TaskIndex): boolean {
  const { outermost, isHang } = failure;
  if (outermost < 0) return false;
  // Top-level code that only waits has no part in what its earlier calls do.
  if (isHang && tasks.kind[outermost] === taskCode.root) return task === outermost;
  const isOwn = entryOf(ownTasks, failure, () => {
    const marks = new Uint8Array(tasks.count);
    // A task has a higher index than its parent.
    for (let at = outermost; at < tasks.count; at++) marks[at] = at === outermost ? 1 : (marks[tasks.parent[at]] ?? 0);
    return marks;
  });
  return isOwn[task] === 1;
}

function failureOfFinding(trace: Trace, finding: Finding): Failure | undefined {
  const { rule, evidence, location } = finding;
  const [{ kind, index }] = evidence;
  if (kind === 'span') {
    const isFailed = (activityRules.has(rule) || hangRules.has(rule)) && ownerCodes.has(trace.spans.kind[index]);
    return isFailed ? { ...failureOfActivity(trace, index), finding } : undefined;
  }
  if (kind === 'wait' && hangRules.has(rule)) return { ...failureOfWait(trace, index), finding };
  const report = evidence.find((row) => row.kind === 'event');
  if (report === undefined || !errorRules.has(rule)) return undefined;
  // An error without a call of its own is one of the top-level code.
  const task = kind === 'task' ? index : trace.slices.task[blocksOf(trace)[threadOfEvidence(trace, report)][0]];
  if (task === undefined) return undefined;
  const [reportedNs] = timeOfEvidence(trace, report);
  const endNs = trace.tasks.outcome[task] === outcomeCode.rejected ? trace.tasks.settledNs.at(task) : reportedNs;
  return { ...failureOfCall(trace, task, endNs), message: describeError(location), finding };
}

function failureOfActivity(trace: Trace, activity: SpanIndex): Failure {
  const { kind, name, outcome, thread, startNs } = trace.spans;
  const subject =
    kind[activity] === spanCode.test ? translatableText('Test "{0}"', trace.strings[name[activity]]) : exactNameOf(trace, activity);
  const hasEnded = outcome[activity] !== activityCode.unfinished;
  return {
    message: hasEnded ? translatableText('{0} failed.', subject) : translatableText('{0} did not finish.', subject),
    thread: thread[activity],
    activity,
    task: -1,
    outermost: -1,
    startNs: startNs.at(activity),
    endNs: timeOfFailure(trace, activity),
  };
}

/** The hooks of a test clean up after it has failed, but before it ends. */
function timeOfFailure(trace: Trace, activity: SpanIndex): Nanoseconds {
  const { outcome, settledNs } = trace.tasks;
  const endNs = endOfActivity(trace, activity);
  if (trace.spans.kind[activity] !== spanCode.test) return endNs;
  const [test] = tasksOfActivity(trace, activity);
  return outcome[test] === outcomeCode.rejected ? Math.min(endNs, settledNs.at(test)) : endNs;
}

function failureOfWait(trace: Trace, wait: WaitIndex): Failure {
  const task = trace.waits.task[wait];
  const name = capitalizedFunctionName(nameOfTask(trace, task));
  const location = sourceLocation(trace, trace.waits.source[wait]);
  const message =
    location === null
      ? translatableText('{0} did not finish.', name)
      : translatableText('{0} was still waiting at {1}.', name, shortLocation(location));
  return { ...failureOfCall(trace, task, seenUntil(trace, trace.tasks.thread[task])), message, isHang: true };
}

function failureOfCall(trace: Trace, task: TaskIndex, endNs: Nanoseconds): Omit<Failure, 'message'> {
  const { tasks, waits } = trace;
  // Top-level code has started all other calls, so it counts only if it has failed itself.
  const isWaitedFor = (call: TaskIndex): boolean => {
    const caller = tasks.parent[call];
    if (!functionCodes.has(tasks.kind[caller]) || tasks.kind[caller] === taskCode.root) return false;
    return waits.awaited[waitAt(trace, caller, tasks.createdNs.at(call))] === call && tasks.outcome[caller] !== outcomeCode.fulfilled;
  };
  const found = findAncestor(trace, task, (call) => !isWaitedFor(call));
  const outermost = found < 0 ? task : found;
  const activity = ownerAt(trace, task, endNs)?.span ?? -1;
  return { thread: tasks.thread[task], activity, task, outermost, startNs: tasks.createdNs.at(outermost), endNs };
}

function describeError(location: SourceLocation | null): TranslatableText {
  return location === null
    ? translatableText('An error was not handled.')
    : translatableText('The error from {0} was not handled.', shortLocation(location));
}
