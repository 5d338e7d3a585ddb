// The headline of a run: its failure, else its tests, bugs or requests, else the largest part of its critical path.

import { servesClients } from '../analysis/activities/servers.ts';
import type { Finding } from '../analysis/findings/finding.ts';
import type { Occasion } from '../analysis/findings/rule.ts';
import { handledStopOf } from '../analysis/handles/handledStop.ts';
import { isAboutMessages } from '../analysis/nodes/aboutMessages.ts';
import { graphOf } from '../analysis/nodes/graphOf.ts';
import { withFoldedLauncher } from '../analysis/nodes/launcher.ts';
import { fateCode } from '../analysis/nodes/nodeGraph.ts';
import { threadOfLastRun } from '../analysis/path/criticalPath.ts';
import { isIdleServer, isServer } from '../analysis/path/endsArbitrarily.ts';
import { ruleOf } from '../analysis/rules/allRules.ts';
import { verdictOf } from '../analysis/simulation.ts';
import { ownRunLengthOf } from '../analysis/stopDelay.ts';
import { isStartup } from '../analysis/workload/partLabels.ts';
import { isLaunching, type RunTime } from '../analysis/workload/runTime.ts';
import { servedKinds } from '../model/codes.ts';
import { isDetached, isStop, unsettledExitCode } from '../model/contract/launch.ts';
import { isSimulated } from '../model/stored/machine.ts';
import { sumOf } from '../model/sumOf.ts';
import { totalTime } from '../model/trace/offCpu.ts';
import { runOf, threadOfEnding } from '../model/trace/runs.ts';
import type { Trace } from '../model/trace/trace.ts';
import { codeOf, eventKinds, markKinds } from '../model/vocabulary.ts';
import { describeProgress } from '../text/describeProgress.ts';
import { describeTrigger } from '../text/describeTrigger.ts';
import { formatCount, formatDuration } from '../text/format.ts';
import { t, translateCount, translateText } from '../text/translate.ts';
import { countActivities, countOpen, countRequests, countServed, describeCountedTime, describeFailedRequests } from './activityCounts.ts';
import { describeOwnShortage } from './cpuShortage.ts';
import { endingOf } from './ending.ts';
import { mayNeedInclude } from './extent.ts';
import { describeMainPart } from './mainPart.ts';
import { describeEnd, uncaughtError } from './outcome.ts';
import { describeSimulation } from './simulatedRun.ts';

/** Fewer failed requests are not the main fact about a run. */
const minFailedShare = 0.2;

export function headlineOf(trace: Trace, findings: readonly Finding[], time: RunTime): string {
  const run = describeRun(trace, findings, time);
  const headline = typeof run === 'string' ? run : explainDuration(trace, run, time);
  return mayNeedInclude(trace) ? t('None of your files was instrumented (see --include). {0}', headline) : headline;
}

/** Whether the headline only says how long the run took, and why. */
export function isAboutDuration(trace: Trace, findings: readonly Finding[], time: RunTime): boolean {
  return !mayNeedInclude(trace) && typeof describeRun(trace, findings, time) !== 'string';
}

/** What is left to say if nothing matters more. `lead` starts the headline. */
interface Duration {
  readonly lead: string;
  readonly durationNs: number;
}

function describeRun(trace: Trace, findings: readonly Finding[], time: RunTime): string | Duration {
  const { excerpt, ended, trigger } = trace.header;
  if (trace.header.imported !== undefined) return describeMessages(trace) ?? t('Imported from {0}', trace.header.imported.file);
  const verdict = verdictOf(trace);
  const failure = verdict === null ? describeFailure(trace, findings) : translateText(verdict.message);
  if (failure !== null) return failure;
  if (isSimulated(trace.header)) return [describeSimulation(trace), describeMessages(trace) ?? []].flat().join(': ');
  if (trigger !== undefined && trigger.kind !== 'exit') return describeTrigger(trigger);
  if (trigger !== undefined && findings.length === 0) return `${describeTrigger(trigger)}: ${describeEnd(trace)}`;
  if (ended === null && excerpt === null) return describeRunSoFar(trace);
  if (excerpt !== null) return t('{0} of a run of {1}', formatDuration(excerpt.toNs - excerpt.fromNs), formatDuration(excerpt.runNs));
  // The critical path is that of one run.
  const last = threadOfLastRun(trace);
  const durationNs = ownRunLengthOf(trace, last);
  const duration = formatDuration(durationNs);
  if (endingOf(ended) === 'stopped' || hasPassedOnStop(trace)) {
    const lead = t('Stopped after {0}', formatDuration(timeUntilEnding(trace)));
    return describeStop(trace, findings) ?? (runOf(trace, last).ended === ended ? { lead, durationNs } : lead);
  }
  const passed = countActivities(trace, 'test', ['succeeded']);
  if (passed > 0) return describePassed(trace, translateCount(passed, 'test passed', 'tests passed'));
  const requests = wasInterrupted(trace) || isServer(trace) ? describeRequests(trace) : describeFailedRequests(trace, minFailedShare);
  const shortage = describeOwnShortage(trace, time.parts);
  // A wrong result matters more than where the time went. A busy machine is no fact about the program, but too many threads are.
  return (
    headlineFor('result', trace, findings.filter(needsAction)) ??
    (shortage === null ? describeMessages(trace) : `${duration}, ${shortage}`) ??
    requests ??
    (handledStopOf(trace) === null ? { lead: duration, durationNs } : (describeStop(trace, findings) ?? t('Stopped after {0}', duration)))
  );
}

function timeUntilEnding(trace: Trace): number {
  return ownRunLengthOf(trace, threadOfEnding(trace));
}

function describePassed(trace: Trace, tests: string): string {
  const counted = describeCountedTime(trace, ['test']);
  if (counted === null) return t('{0} in {1}', tests, formatDuration(trace.header.durationNs));
  return counted.isExact ? t('{0} in the {1} that were recorded', tests, counted.time) : t('At least {0} in {1}', tests, counted.time);
}

/** The text of the most important finding whose rule has one for the occasion. */
function headlineFor(occasion: Occasion, trace: Trace, findings: readonly Finding[]): string | null {
  for (const finding of findings) {
    const text = ruleOf(finding).headlines?.[occasion]?.(finding, trace);
    if (text) return translateText(text);
  }
  return null;
}

function needsAction({ severity }: Finding): boolean {
  return severity !== 'information';
}

/** Whether the program failed. A launcher that passes on the signal to stop has not. */
export function hasFailed(trace: Trace): boolean {
  return endingOf(trace.header.ended) === 'failed' && !hasPassedOnStop(trace);
}

/** Whether a top-level `await` never ended. The finding rules out that the program has set the same exit code itself. */
export function gotStuck({ header }: Trace, findings: readonly Finding[]): boolean {
  return header.ended?.code === unsettledExitCode && findings.some((finding) => ruleOf(finding).causes === 'hang');
}

/** Whether a finding says why the run has crashed or hung. It then comes before any word on where the time went. */
export function hasCauseOfEnding(trace: Trace, findings: readonly Finding[]): boolean {
  const hasHeadline = headlineFor('abort', trace, findings) !== null || headlineFor('hang', trace, findings) !== null;
  return hasHeadline || hasCrashed(trace, findings) || gotStuck(trace, findings);
}

function hasCrashed(trace: Trace, findings: readonly Finding[]): boolean {
  const isFatal = findings.some((finding) => finding.severity === 'error' && ruleOf(finding).causes === 'error');
  return isFatal && endingOf(trace.header.ended) === 'failed' && uncaughtError(trace) !== null;
}

function describeFailure(trace: Trace, findings: readonly Finding[]): string | null {
  const { ended, excerpt } = trace.header;
  const durationNs = timeUntilEnding(trace);
  const failed = countActivities(trace, 'test', ['failed']);
  if (failed > 0 && ended !== null && excerpt === null) {
    const total = countActivities(trace, 'test', ['failed', 'succeeded', 'unfinished', 'unknown']);
    return t('{0} of {1} failed', formatCount(failed), translateCount(total, 'test', 'tests'));
  }
  const abort = headlineFor('abort', trace, findings);
  if (abort !== null) return abort;
  // The finding below the headline has the error.
  if (hasCrashed(trace, findings)) return t('Failed after {0}', formatDuration(durationNs));
  const hang = headlineFor('hang', trace, findings);
  if (hang !== null) return hang;
  if (gotStuck(trace, findings)) return t('Got stuck at an await, and exited after {0}', formatDuration(durationNs));
  return hasFailed(trace) ? t('Failed after {0}: {1}', formatDuration(durationNs), describeEnd(trace)) : null;
}

/** Has no duration, which would be outdated until the next analysis. */
function describeRunSoFar(trace: Trace): string {
  const tests = countActivities(trace, 'test', ['succeeded', 'failed']);
  const failed = describeFailedRequests(trace, minFailedShare);
  if (tests === 0 && failed !== null) return failed;
  const isComplete = describeCountedTime(trace, tests > 0 ? ['test'] : servedKinds) === null;
  return describeProgress({ tests, served: countServed(trace), open: countOpen(trace.spans) }, isComplete) ?? t('The run so far');
}

/** The critical path of a server or a hang leads to an arbitrary moment. */
function describeStop(trace: Trace, findings: readonly Finding[]): string | null {
  const duration = formatDuration(timeUntilEnding(trace));
  return (
    headlineFor('stop', trace, findings.filter(needsAction)) ??
    describeMessages(trace) ??
    describeRequests(trace) ??
    headlineFor('wait', trace, findings) ??
    (isIdleServer(trace) ? t('Listened but got no request, and was stopped after {0}', duration) : null)
  );
}

/** Null unless the run is about its messages. Counts those that the Messages view shows at first. */
function describeMessages(trace: Trace): string | null {
  if (!isAboutMessages(trace) || servesClients(trace)) return null;
  const { messages, names, hiddenNames } = withFoldedLauncher(graphOf(trace));
  const nodes = new Set<number>();
  let [count, lost] = [0, 0];
  for (let message = 0; message < messages.count; message++) {
    const { aside, isForBroker, text } = names[messages.name[message]];
    if (aside !== undefined || isForBroker || hiddenNames?.has(text)) continue;
    nodes.add(messages.from[message]).add(messages.to[message]).delete(-1);
    count++;
    if (messages.fate[message] === fateCode.lost) lost++;
  }
  if (count === 0) return null;
  const lead = t('{0} among {1}', translateCount(count, 'message', 'messages'), translateCount(nodes.size, 'node', 'nodes'));
  return lost === 0 ? lead : t('{0}, {1} not delivered', lead, formatCount(lost));
}

function describeRequests(trace: Trace): string | null {
  const requests = countRequests(trace);
  return requests === null ? null : (describeFailedRequests(trace, minFailedShare) ?? describeHandled(trace, requests));
}

function describeHandled(trace: Trace, requests: string): string {
  const counted = describeCountedTime(trace, servedKinds);
  const open = sumOf(countOpen(trace.spans), ({ count }) => count);
  const duration = formatDuration(trace.header.durationNs);
  if (counted === null && open > 0) return t('Handled {0} in {1}, and left {2} unfinished', requests, duration, formatCount(open));
  if (counted === null) return t('Handled {0} in {1}', requests, duration);
  return counted.isExact
    ? t('Handled {0} in the {1} that were recorded', requests, counted.time)
    : t('Handled at least {0} in {1}', requests, counted.time);
}

/** A launcher exits with the code that a shell would report for the signal to stop. It can see its child's end before that signal. */
function hasPassedOnStop(trace: Trace): boolean {
  const { ended, stoppedNs } = trace.header;
  if (ended === null || typeof ended.code !== 'number' || !isStop(ended)) return false;
  return stoppedNs !== undefined || wasInterrupted(trace);
}

/** Whether the tracer was detached, or the program handled a signal, as servers do to shut down. */
function wasInterrupted(trace: Trace): boolean {
  const { events, threads, header } = trace;
  const [mark, signal] = [codeOf(eventKinds, 'mark'), codeOf(markKinds, 'signal')];
  for (const { first, end } of threads[threadOfEnding(trace)]?.eventRanges ?? [])
    for (let event = first; event < end; event++) if (events.kind[event] === mark && events.detail[event] === signal) return true;
  return isDetached(header.ended);
}

function explainDuration(trace: Trace, { lead, durationNs }: Duration, time: RunTime): string {
  const main = describeMainPart(trace, time, durationNs);
  if (main !== null) return `${lead}, ${main}`;
  const { parts } = time;
  const startupNs = totalTime(parts.filter((part) => isStartup(part) || isLaunching(trace, part)));
  const tracerNs = totalTime(parts.filter(({ kind }) => kind === 'tracer'));
  const isMostlyStartup = 2 * startupNs > durationNs;
  if (isMostlyStartup && 2 * tracerNs > startupNs)
    return t('{0}, of which {1} was work of the tracer itself', lead, formatDuration(tracerNs));
  if (isMostlyStartup) return t('{0}, of which {1} went into startup and top-level code', lead, formatDuration(startupNs - tracerNs));
  return totalTime(parts) <= durationNs / 2 ? t('Ran for {0}', formatDuration(durationNs)) : t('{0}, spent in many short parts', lead);
}
