// Computes the story of a run once, and that of any time range from it.

import { traceHas } from '../../analysis/coverage.ts';
import { describeCutSearches } from '../../analysis/cutSearches.ts';
import type { Finding } from '../../analysis/findings/finding.ts';
import { findLongWaits } from '../../analysis/hangs/longWaits.ts';
import { isServer } from '../../analysis/path/endsArbitrarily.ts';
import { needsProfile } from '../../analysis/path/needsProfile.ts';
import type { StepList } from '../../analysis/path/stepList.ts';
import type { Pausable } from '../../analysis/pausable.ts';
import { findExercisedFunctions } from '../../analysis/workload/exercisedFunctions.ts';
import { partStates } from '../../analysis/workload/partLabels.ts';
import { timeOfRequests } from '../../analysis/workload/requestTime.ts';
import { type RunTime, timeOfRun } from '../../analysis/workload/runTime.ts';
import { hueOfThread } from '../../layout/hue.ts';
import { earlierStartsOf } from '../../layout/threads/earlierStarts.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { runDuration, type TimeRange } from '../../model/trace/excerpt.ts';
import type { LaneIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { totalTime } from '../../model/trace/offCpu.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { markKinds } from '../../model/vocabulary.ts';
import type { NextStep } from '../../protocol/nextStep.ts';
import type { RangeStory, RunStory } from '../../protocol/runStory.ts';
import { countActivities, describeFailedRequests } from '../../report/activityCounts.ts';
import { describeCpuWait } from '../../report/cpuShortage.ts';
import { gotStuck, hasFailed, headlineOf, isAboutDuration } from '../../report/headline.ts';
import { describeMemoryGrowth } from '../../report/memoryGrowth.ts';
import { describeNoFindings, isWhole } from '../../report/missing.ts';
import { chooseNextStep } from '../../report/nextStep.ts';
import { uncaughtError } from '../../report/outcome.ts';
import { describeLoadTest, describeWorkload } from '../../report/workload.ts';
import { formatInstant } from '../../text/format.ts';
import { t, translateText } from '../../text/translate.ts';
import { tallyOf } from '../activities/tallyOf.ts';
import { allTime } from '../statistics/laneTimes.ts';
import { criticalSteps, endOfGuessedTimer, isStepOnLanes, totalOfPart } from './criticalSteps.ts';
import { countAbsent, withoutUnproven } from './earlierFindings.ts';
import { leftListOf } from './leftList.ts';
import { listMeanwhile } from './listMeanwhile.ts';
import { numberFindings } from './numberFindings.ts';
import { programSteps } from './programSteps.ts';
import { routesOf } from './routes.ts';
import { binSteps } from './steps.ts';
import { createTraffic } from './traffic.ts';

export interface Story {
  readonly ofRun: RunStory;
  /** @param lanes - only these functions and threads, and the messages of their threads */
  ofRange(range: TimeRange, lanes?: ReadonlySet<LaneIndex>): RangeStory;
}

/** Each is a few pixels wide, so that the pointer can hit it. */
const binsPerBand = 400;
const maxParts = 7;
const maxMissing = 3;
const minPartShare = 0.01;
const minLoadingShare = 0.25;

/** A trace with the few facts of its index that a story needs. The index of a live trace changes while the story is computed. */
export interface StoryInput {
  readonly trace: Trace;
  /** By thread. See `UserSlices.loadedNs`. */
  readonly loadedNs: readonly Nanoseconds[];
  readonly lastOutput: RunStory['lastOutput'];
}

export function storyInputOf(index: TraceIndex): StoryInput {
  const { trace, threads } = index;
  return { trace, loadedNs: threads.map(({ user }) => user.loadedNs(trace)), lastOutput: lastOutputOf(index) };
}

/** O(size of the trace). */
export function* createStory(
  { trace, loadedNs, lastOutput }: StoryInput,
  findings: readonly Finding[],
  ofEarlierStarts: readonly Finding[] = [],
): Pausable<Story> {
  const time = yield* timeOfRun(trace);
  yield;
  const trafficIn = createTraffic(trace);
  yield;
  const ofRange: Story['ofRange'] = (range, lanes) => {
    const isAll = range === allTime && lanes === undefined;
    const all = isAll ? time.parts : time.partsIn(range, lanes && ((step) => isStepOnLanes(trace, step, lanes)));
    const totalNs = totalTime(all);
    const shown = all.slice(0, maxParts).filter(({ ns }, at) => at === 0 || ns >= totalNs * minPartShare);
    const pathFromNs = time.path.length > 0 ? time.path.stepAt(0).startNs : 0;
    const isCut = pathFromNs > Math.max(0, range.fromNs, trace.header.excerpt?.fromNs ?? 0);
    const timeSpent = { totalNs, parts: shown.map((part) => totalOfPart(trace, part)), knownFromNs: isCut ? pathFromNs : null };
    return { ...numberFindings(trace, findings, range, lanes), timeSpent, traffic: trafficIn(range, lanes) };
  };
  const binNs = runDuration(trace.header) / binsPerBand;
  const whole = ofRange(allTime);
  yield;
  const headline = headlineOf(trace, findings, time);
  yield;
  const program = binSteps(programSteps(trace, loadedNs), binNs);
  yield;
  const requestTime = yield* timeOfRequests(trace);
  const routes = routesOf(trace, requestTime);
  const hasServed = requestTime.spans.length > 0 && isServer(trace);
  const workload = describeWorkload(trace, hasServed ? requestTime : null) ?? describeLoadTest(trace, requestTime);
  yield;
  const isLatest = (thread: ThreadIndex): boolean => !earlierStartsOf(trace).has(thread);
  const exercised = hasServed || ofEarlierStarts.length > 0 ? findExercisedFunctions(trace, isLatest) : [];
  const left = leftListOf(trace, null, findings);
  yield;
  const meanwhile = listMeanwhile(trace);
  const next = nextStepOf(trace, findings, time.path);
  yield;
  const failure = describeUnexplainedFailure(trace);
  // The last line of an error report is a fragment of it, and the findings say more.
  const endsWithReport = gotStuck(trace, findings) || countActivities(trace, 'test', ['failed']) > 0;
  const isRepeated = lastOutput !== null && hasFailed(trace) && repeatsError(lastOutput.text, uncaughtError(trace));
  const ofRun = {
    ...whole,
    timeSpent: { ...whole.timeSpent, note: noteOnTime(trace, time, headline) },
    ...(ofEarlierStarts.length > 0 && {
      earlierStarts: { ...numberFindings(trace, ofEarlierStarts, allTime), ...countAbsent(ofEarlierStarts, findings, exercised) },
    }),
    ...(workload && { workload: { ...workload, hues: trace.threads.map((_, thread) => hueOfThread(trace, thread)) } }),
    ...(exercised.length > 0 && { exercised: withoutUnproven(exercised, ofEarlierStarts) }),
    headline,
    tally: tallyOf(trace),
    ...(isAboutDuration(trace, findings, time) && { isAboutDuration: true as const }),
    lastOutput: endsWithReport || isRepeated ? null : lastOutput,
    noFindings: failure ?? describeLongestWait(trace) ?? describeNoFindings(trace),
    // An empty trace has a page of its own, which says why.
    missing: trace.threads.length === 0 ? [] : [...trace.header.gaps, ...describeCutSearches(trace)].slice(0, maxMissing),
    isAllClear: failure === null && isWhole(trace),
    ...(trace.values && { hasValues: true as const }),
    ...(next && { next }),
    isFinal: !trace.header.isRunning || trace.header.trigger !== undefined,
    routes,
    waiting: findLongWaits(trace),
    left,
    ...(meanwhile.length > 0 && { meanwhile }),
    program,
    path: binSteps(criticalSteps(trace, time), binNs),
  };
  return { ofRun, ofRange };
}

function nextStepOf(trace: Trace, findings: readonly Finding[], path: StepList): NextStep | null {
  const { isRunning, merged, command } = trace.header;
  // With values, the view has its own questions.
  if (isRunning || merged !== undefined || trace.values !== undefined) return null;
  const hasGrowingMemory = describeMemoryGrowth(trace) !== null;
  return chooseNextStep(trace, { findings, hasUnnamedTime: needsProfile(trace, path), hasGrowingMemory, canExplore: command.length > 0 });
}

function repeatsError(output: string, error: string | null): boolean {
  return error !== null && output.includes(error.split('\n')[0]);
}

function describeUnexplainedFailure(trace: Trace): string | null {
  if (hasFailed(trace)) return t('The cause of the failure was not found. See the output of the program.');
  const requests = describeFailedRequests(trace);
  return requests === null ? null : t('{0}. No other problems found.', requests);
}

/** Null unless the program is running, and a call or a request has waited unusually long. */
function describeLongestWait(trace: Trace): string | null {
  const longest = findLongWaits(trace).find(({ mayBeIdle }) => !mayBeIdle);
  return longest === undefined ? null : translateText(longest.message);
}

function noteOnTime(trace: Trace, time: RunTime, headline: string): string | undefined {
  const level = !traceHas(trace, 'level full') && t('At the watch level, a wait includes the code that it waited for.');
  const guessedNs = endOfGuessedTimer(trace, time);
  const doubt =
    guessedNs !== undefined &&
    t('The trace does not show what ended a wait at {0}. The timer that fired before it may be unrelated.', formatInstant(guessedNs));
  const loadingNs = totalTime(time.parts.filter(({ kind }) => partStates[kind] === 'loading'));
  const loading = loadingNs > trace.header.durationNs * minLoadingShare && t('Recording makes imports slower.');
  return [level, doubt, loading, describeCpuWait(trace, headline)].filter(Boolean).join(' ') || undefined;
}

const outputKinds: ReadonlySet<string> = new Set(['console', 'stdout', 'stderr']);

/** Skips lines without words, such as a closing brace, and the frames of a stack. */
function lastOutputOf({ trace: { events, strings }, threads }: TraceIndex): RunStory['lastOutput'] {
  const hasWords = (text: string): boolean => /[\p{L}\d]/u.test(text) && !/^\s+at /.test(text);
  const isOutput = (event: number): boolean => outputKinds.has(markKinds[events.detail[event]]) && hasWords(strings[events.name[event]]);
  let last = -1;
  for (const { marks } of threads) {
    let at = marks.others.length - 1;
    while (at >= 0 && !isOutput(marks.others.at(at))) at--;
    if (at >= 0 && (last < 0 || events.timeNs.at(marks.others.at(at)) >= events.timeNs.at(last))) last = marks.others.at(at);
  }
  return last < 0 ? null : { text: strings[events.name[last]].trim(), select: { kind: 'event', index: last } };
}
