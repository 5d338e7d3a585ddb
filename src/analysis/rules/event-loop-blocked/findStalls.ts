// Finds stalls, that is callbacks that blocked the event loop, grouped by function.

import { spanCode } from '../../../model/codes.ts';
import type { SourceIndex, SpanIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import { runsOf } from '../../../model/trace/runs.ts';
import { nameOfSource, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { timeByState } from '../../account/threadStates.ts';
import { hasTests } from '../../activities/tests.ts';
import { runHas, threadHas, traceHas } from '../../coverage.ts';
import { findingId } from '../../findings/finding.ts';
import type { Found } from '../../findings/rule.ts';
import { type BlockingCall, mainBlockingCall } from '../../stalls/blockingCalls.ts';
import { createFrameFinder, isSharedStall, packageOfStall, type StallFrame } from '../../stalls/stallFrames.ts';
import { longCallbackIn } from '../../time/longCallbacks.ts';
import { thresholds } from './thresholds.ts';

interface Stall {
  readonly span: SpanIndex;
  readonly durationNs: Nanoseconds;
  /** The part in which the thread waited for a CPU. */
  readonly waitedNs: Nanoseconds;
  /** The part in which it was blocked in a call, or not on a CPU for an unknown reason. */
  readonly asleepNs: Nanoseconds;
  /** −1 if no task is known to have run. */
  readonly task: TaskIndex;
  /** Whether something else is known to have waited. */
  readonly delays: boolean;
}

/** The stalls of one function. */
export interface StallGroup extends Omit<Found, 'message' | 'related'> {
  readonly longestNs: Nanoseconds;
  readonly totalNs: Nanoseconds;
  /** The part of `totalNs` in which the thread waited for a CPU, because the machine was busy. */
  readonly waitedNs: Nanoseconds;
  /** Whether the thread was blocked in a call, or not on a CPU for an unknown reason, for most of `totalNs`. */
  readonly isOffCpu: boolean;
  /** Empty if no stack was sampled. */
  readonly frames: readonly StallFrame[];
  /** The synchronous call that has taken most of the longest stall. */
  readonly call?: BlockingCall;
  /** The package that ran for most of the longest stall; empty if there is none. */
  readonly packageName: string;
  /** Whether other functions have a part in the longest stall. */
  readonly isShared: boolean;
}

type Culprit = Pick<StallGroup, 'id' | 'name' | 'location' | 'frames' | 'call'>;

/** The main scripts of dev servers that compile modules while requests wait. The last one is that of `next dev`. */
const devServerName = /^(?:vite|nuxt|nuxi|start-server)(?:\.m?js)?(?: |$)/;

function isInDevServer({ lanes, threads, spans }: Trace, { span }: Stall): boolean {
  return devServerName.test(lanes[lanes[threads[spans.thread[span]].lane].parent]?.name ?? '');
}

/** At level `watch`, it is unknown what had to wait. A stall that starts with a request keeps its server from answering others. */
function createRequestTest(trace: Trace): (stall: SpanIndex) => boolean {
  const { spans } = trace;
  const keyOf = (span: SpanIndex, laterMs: number): string => `${spans.thread[span]} ${Math.floor(spans.startNs.at(span) / 1e6) + laterMs}`;
  const starts = new Set<string>();
  for (let span = 0; span < spans.count; span++)
    if (spans.kind[span] === spanCode.request && !threadHas(trace, spans.thread[span], 'level full')) starts.add(keyOf(span, 0));
  return (stall) => starts.size > 0 && (starts.has(keyOf(stall, 0)) || starts.has(keyOf(stall, 1)));
}

/** Longest first. O(spans). */
function stallsOf(trace: Trace): readonly Stall[] {
  const { spans } = trace;
  const startsRequest = createRequestTest(trace);
  const stalls: Stall[] = [];
  // These have findings of their own.
  const endlessStarts = new Set(
    runsOf(trace)
      .flatMap(({ header }) => header.endlessStalls ?? [])
      .map(({ startNs }) => startNs),
  );
  // The record that a server listens is among the first that expire.
  const servers = new Set(
    traceHas(trace, 'no gaps')
      ? []
      : [...spans.thread].filter((thread, span) => spans.kind[span] === spanCode.request && !runHas(trace, thread, 'no gaps')),
  );
  for (let span = 0; span < spans.count; span++) {
    if (spans.kind[span] !== spanCode.stall || endlessStarts.has(spans.startNs.at(span))) continue;
    const durationNs = spans.endNs.at(span) - spans.startNs.at(span);
    const { cpuWait, blocked, offCpu } = timeByState(trace, spans.thread[span], spans.startNs.at(span), spans.endNs.at(span));
    // Only the account includes steal time.
    const waitedNs = Math.max(spans.waitedNs[span], cpuWait);
    const isMostlyCpuWait = 2 * waitedNs > durationNs;
    if (isMostlyCpuWait && durationNs - waitedNs < thresholds.noticeableNs.value) continue;
    stalls.push({
      span,
      durationNs,
      waitedNs,
      asleepNs: blocked + offCpu,
      task: spans.task[span],
      delays: spans.delayed[span] >= 0 || startsRequest(span) || servers.has(spans.thread[span]),
    });
  }
  return stalls.sort((a, b) => b.durationNs - a.durationNs);
}

/**
 * One finding per function, the longest stall first. Ignores tasks without a location if nothing had to wait for them, or if they ran no user code in a dev
 * server or a test run: that is how tools load their modules and do their work. O(spans).
 */
export function findStalls(trace: Trace): readonly StallGroup[] {
  const framesOf = createFrameFinder(trace);
  /** By the source of a task. A short stall may have no samples. */
  const knownFrames = new Map<SourceIndex, readonly StallFrame[]>();
  const blamed = stallsOf(trace).flatMap((stall) => {
    const source = stall.task < 0 ? 0 : trace.tasks.source[stall.task];
    const frames = framesOf(stall.span);
    const isNotable = source !== 0 || stall.delays;
    if (
      source === 0 &&
      frames.length === 0 &&
      (!isNotable || hasTests(trace, trace.spans.thread[stall.span]) || isInDevServer(trace, stall))
    )
      return [];
    if (source !== 0 && frames.length > 0) knownFrames.set(source, frames);
    return [{ ...stall, isNotable, culprit: culpritOf(trace, stall, knownFrames.get(source) ?? frames) }];
  });
  // A stall that several calls share has no task, but its samples add it to the others of their function.
  const groups = [...Map.groupBy(blamed, ({ culprit }) => culprit.id).values()].filter((own) => own.some(({ isNotable }) => isNotable));
  return groups.map((stalls) => ({
    ...stalls[0].culprit,
    severity: stalls.some(({ durationNs, waitedNs }) => durationNs - waitedNs >= thresholds.noticeableNs.value) ? 'warning' : 'information',
    count: stalls.length,
    packageName: packageOfStall(trace, stalls[0].span)?.name ?? '',
    isShared: isSharedStall(trace, stalls[0].span),
    longestNs: stalls[0].durationNs,
    totalNs: stalls.reduce((sum, { durationNs }) => sum + durationNs, 0),
    waitedNs: stalls.reduce((sum, { waitedNs }) => sum + waitedNs, 0),
    isOffCpu: stalls.reduce((lead, { asleepNs, durationNs }) => lead + asleepNs - durationNs / 2, 0) > 0,
    evidence: stalls.map(({ span }) => ({ kind: 'span', index: span })),
  }));
}

function culpritOf(
  trace: Trace,
  { task, span }: { readonly task: TaskIndex; readonly span: SpanIndex },
  frames: readonly StallFrame[],
): Culprit {
  const { spans, tasks, strings } = trace;
  const callback = tasks.source[task] ? undefined : longCallbackIn(trace, spans.thread[span], spans.startNs.at(span), spans.endNs.at(span));
  const taskName = callback?.name ?? (task < 0 ? '' : strings[tasks.name[task]]);
  const definition = callback?.location ?? (task < 0 ? null : sourceLocation(trace, tasks.source[task]));
  const call = mainBlockingCall(trace, spans.thread[span], { fromNs: spans.startNs.at(span), toNs: spans.endNs.at(span) });
  const callLocation = call === undefined ? null : sourceLocation(trace, call.source);
  if (call !== undefined && callLocation !== null) {
    const name = nameOfSource(trace, call.source) || taskName;
    return { id: findingId('stall', callLocation, call.name), name, location: callLocation, frames: [], call };
  }

  const location = frames[0]?.location ?? definition;
  const named = frames.find(({ name }) => name !== '');
  if (named === undefined) return { id: findingId('stall', definition ?? location, taskName), name: taskName, location, frames };
  // Without the line, because the busiest line of a function can differ between its stalls.
  return { id: findingId('stall', null, `${named.location.file} ${named.name}`), name: named.name, location, frames };
}
