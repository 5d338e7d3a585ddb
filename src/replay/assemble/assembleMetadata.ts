// Assembles the metadata of a trace, which its tables refer to: threads, lanes, strings and the header.

import { clusterOf } from '../../model/contract/cluster.ts';
import { isDetached, type RunManifest } from '../../model/contract/launch.ts';
import { endsEarly } from '../../model/trace/excerpt.ts';
import type { Thread, TraceHeader } from '../../model/trace/trace.ts';
import { SampledThreads } from '../counters/sampledThreads.ts';
import { joinThreads, type ThreadJoins } from '../processes/joinThreads.ts';
import { describeProcesses, groupProcesses, type KnownProcess, type KnownThread } from '../processes/processes.ts';
import { describeMalformed, describeNodes } from '../processes/restarts.ts';
import { threadEnds } from '../processes/threadEnds.ts';
import { findUntraced } from '../processes/untracedProcesses.ts';
import { countEvents } from '../rows/eventRows.ts';
import { tooManyRows } from '../rows/rowBudget.ts';
import { finalStall, withoutIdleStalls, withoutUnsampledStalls } from '../stalls/busyStalls.ts';
import { endsInCallback, findSilentEnd, lastLoopOf, type SilentEnd, spanOfSilence, withSilentStall } from '../stalls/silentEnds.ts';
import { spansOfStops } from '../stalls/stops.ts';
import type { ReplayedSpan } from '../thread/replayedSpan.ts';
import type { ThreadReplay } from '../thread/threadReplay.ts';
import type { RunPlace, SharedLists } from './assembleLanes.ts';
import { type AssembledLanes, assembleLanes } from './assembleLanes.ts';
import { describeRun, isRunning } from './describeRun.ts';
import { describeUserCode } from './describeUserCode.ts';
import { countLosses, describeGaps, hasLostDetail } from './gaps.ts';
import { describeUnmatchedFields } from './unmatchedFields.ts';

/** The replay of one thread, and the state of its segment. */
export interface ThreadInput {
  readonly replay: ThreadReplay;
  /** Size of the incomplete frame at the end of the segment, in bytes. */
  readonly cutBytes: number;
  /** Why the records after some position could not be read; null if all were read. */
  readonly damage: string | null;
}

export interface RunMetadata {
  readonly live: boolean;
  readonly processes: readonly KnownProcess[];
  /** All threads, ordered by process. */
  readonly known: readonly KnownThread[];
  /** One, unless the trace is merged. */
  readonly runs: readonly SampledRun[];
  readonly joins: ThreadJoins;
  readonly lanes: AssembledLanes;
  readonly parts: readonly ThreadPart[];
  readonly threads: readonly Thread[];
  readonly header: TraceHeader;
}

interface SampledRun {
  readonly processes: readonly KnownProcess[];
  readonly samplers: readonly ThreadReplay[];
  readonly machineLane: number;
}

/** What the other threads and the launcher add to the records of one thread. */
export interface ThreadPart {
  readonly replay: ThreadReplay;
  /** End time for slices that are still running. */
  readonly endNs: number;
  /** Its end, if others have seen that after its last record, as for a thread that is killed. */
  readonly goneNs: number | undefined;
  /** Index of the thread's process. */
  readonly process: number;
  /** Indexes in a merged trace; otherwise 0. */
  readonly run: number;
  readonly machine: number;
  /** See `Thread.complete`. */
  readonly complete: boolean;
  readonly spans: readonly ReplayedSpan[];
}

/** `growing`: more records will be replayed. `running`: none will, but the program still runs. */
export type RunState = 'growing' | 'running' | 'ended';

/** Unless the run is growing, adds the exits that only other threads have recorded. O(lanes + spans), plus the cost of {@link joinThreads}. */
export function assembleMetadata(
  manifest: RunManifest,
  inputs: readonly ThreadInput[],
  lists: SharedLists,
  state: RunState,
  place: RunPlace = { run: 0, machine: 0, machineName: manifest.machine.hostname, machineLane: undefined, firstThread: 0 },
): RunMetadata {
  const live = state !== 'ended' || endsEarly(manifest);
  const headed = inputs
    .filter((input) => input.replay.header !== null)
    .map(({ replay, cutBytes, damage }): KnownThread => ({ replay, cutBytes, damage, header: replay.header! }));
  const ofLauncher = inputs.map(({ replay }) => replay).filter(({ sampling }) => sampling !== null);
  // Where nothing is sampled, the launcher only writes until when it saw each process.
  const isSampled = manifest.machine.unsampled === undefined;
  const samplers = isSampled ? ofLauncher.filter(({ sampling }) => sampling!.everyMs > 0) : [];
  const lifetimes = isSampled ? [] : ofLauncher;
  const headless = inputs.filter(
    ({ replay, damage }) => replay.header === null && replay.sampling === null && (damage !== null || replay.records > 0),
  );
  const processes = groupProcesses(headed);
  const known = processes.flatMap((process) => process.threads);
  const joins = joinThreads(processes);
  const isWhole = !live && manifest.excerpt === undefined;
  const untraced = findUntraced(manifest, joins, known, isWhole);
  const lanes = assembleLanes(place, processes, untraced, lists);
  const lastNs = latestTime(inputs.map(({ replay }) => replay));
  // The time of a heap snapshot after the last record is the tracer's, and can be many times that of a short program.
  const endsInSnapshot = known[0]?.replay.hasHeapSnapshot === true && known.every(({ replay }) => replay.ended !== null);
  const endsEarlier = endsInSnapshot || known[0]?.replay.node.hasStopSignal === true;
  const exitNs = endsEarlier ? 0 : manifest.ended?.atNs;
  const durationNs = Math.max(lastNs, (live ? (manifest.excerpt?.toNs ?? manifest.savedNs) : exitNs) ?? 0);
  const seenToEnd = new Set(joins.joins.map(({ exited }) => exited));
  const sampled = new SampledThreads(samplers);
  const ends = threadEnds({
    processes,
    joins,
    sampled,
    lifetimes,
    ended: manifest.ended,
    live,
    isCluster: clusterOf(manifest.command) !== null,
  });
  if (!live) for (const { replay } of known) replay.addAnnouncedSend();
  for (const thread of seenToEnd)
    if (state !== 'growing' && known[thread].replay.ended === null) known[thread].replay.addExit(ends[thread]);
  const mayGoOn = ({ header, replay }: KnownThread, thread: number): boolean =>
    thread > 0 && header.threadId === 0 && replay.ended === null && !seenToEnd.has(thread);
  const isUpToDate = manifest.ended === undefined ? isRunning(manifest) : !live;
  const silentEnds = known.map((thread, index) => (isUpToDate ? findSilentEnd(thread, ends[index] || durationNs) : null));
  const parts = describeParts({ processes, known, seenToEnd, live, state, durationNs, sampled, ends, silentEnds, manifest, place });
  const gaps = describeGaps(
    manifest,
    known,
    untraced,
    headless.map(({ damage }) => damage ?? 'it is not a thread header'),
    samplers,
    { live, silentEnds, isCut: inputs.some(({ damage }) => damage === tooManyRows) },
  );
  const unmatched = describeUnmatchedFields(manifest, known);
  return {
    live,
    processes,
    known,
    runs: [{ processes, samplers, machineLane: lanes.machineLane }],
    joins,
    lanes,
    parts,
    threads: describeThreads(known, parts, lanes, joins, ends, manifest),
    header: {
      ...describeRun(withSilentStall(manifest, known[0], silentEnds[0]), known, durationNs),
      ...describeFields(known),
      ...describeUserCode(manifest, known, state === 'growing'),
      ...countLosses(manifest, known, live),
      hasUnreadRecords: inputs.some(({ damage }) => damage !== null),
      ...(hasLostDetail(manifest, known, untraced) && { hasLostDetail: true as const }),
      ...((untraced.length > 0 || (manifest.ended?.signal === null && known.some(mayGoOn))) && { hasUnseenProcesses: true as const }),
      gaps: [...unmatched, ...gaps, ...describeMalformed(known)],
      ...(unmatched.length > 0 && { unmatchedOptions: unmatched.length }),
      processes: describeProcesses(processes),
      sampler: samplers[0]?.sampling ?? null,
    },
  };
}

function describeFields(
  threads: readonly KnownThread[],
): Pick<
  TraceHeader,
  'recordedValues' | 'valueFields' | 'stateFields' | 'messageFields' | 'changedFields' | 'instances' | 'followedFields' | 'hasVariables'
> {
  const union = (namesOf: (replay: KnownThread['replay']) => Iterable<string>): readonly string[] => [
    ...new Set(threads.flatMap(({ replay }) => [...namesOf(replay)])),
  ];
  const fields = {
    recordedValues: union(({ messages, node }) => [...messages.names.valueFields, ...node.inner.valueFields, ...node.followed]),
    valueFields: union(({ messages, node }) => [...messages.names.valueFields, ...node.inner.valueFields]),
    stateFields: union(({ node }) => node.stateFields),
    instances: union(({ node }) => node.chosen.instances),
    followedFields: union(({ node }) => node.chosen.stateFields),
    messageFields: union(({ node }) => node.messageFields),
    changedFields: union(({ node }) => node.inner.changedFields),
  };
  return {
    ...Object.fromEntries(Object.entries(fields).filter(([, names]) => names.length > 0)),
    ...(threads.some(({ replay }) => replay.values.isRecorded) && { hasVariables: true }),
  };
}

/** The time of the last record of any thread. A paused thread writes none, so the launcher's samples then show that time passes. */
export function latestTime(replays: readonly ThreadReplay[]): number {
  const isPaused = replays.some(({ pauses }) => pauses.isOpen);
  const counted = replays.filter(({ header, sampling }) => header !== null || (isPaused && sampling !== null));
  return counted.reduce((last, { state }) => Math.max(last, state.nowNs), 0);
}

interface PartsInput extends Pick<RunMetadata, 'processes' | 'known' | 'live'> {
  readonly state: RunState;
  readonly seenToEnd: ReadonlySet<number>;
  readonly durationNs: number;
  readonly sampled: SampledThreads;
  readonly ends: readonly number[];
  readonly silentEnds: readonly (SilentEnd | null)[];
  readonly manifest: RunManifest;
  readonly place: RunPlace;
}

function describeParts({
  processes,
  known,
  seenToEnd,
  live,
  state,
  durationNs,
  sampled,
  ends,
  silentEnds,
  manifest,
  place: { run, machine },
}: PartsInput): readonly ThreadPart[] {
  const processOf = processes.flatMap(({ threads }, process) => threads.map(() => process));
  const stalls = new Map(manifest.endlessStalls?.map((stall) => [stall.pid, stall]));
  return known.map(({ replay, header }, thread) => {
    const own = sampled.of(known[thread]);
    const lastNs = Math.min(ends[thread] || durationNs, durationNs);
    const stops = spansOfStops([...replay.stops, ...sampled.stopsOf(header.pid)], { fromNs: header.startNs, toNs: lastNs });
    const recorded = stops.length === 0 ? replay.spans : replay.spans.concat(stops);
    const covered = state === 'growing' && !sampled.isEmpty ? withoutUnsampledStalls(recorded, own) : recorded;
    const spans = withoutIdleStalls(covered, own, replay.nodeLoads, replay.syncChildren);
    const stall = finalStall(known[thread], stalls.get(header.pid), lastNs);
    const open = [...replay.pauses.openUntil(lastNs), ...stall.spans, ...spanOfSilence(replay, silentEnds[thread])];
    const ranUntilNs = Math.max(replay.state.nowNs, stall.isStillRunning ? lastNs : 0);
    return {
      replay,
      endNs: replay.ended === null && !seenToEnd.has(thread) && live ? durationNs : ranUntilNs,
      goneNs: !live && known[thread].damage === null && ends[thread] > replay.state.nowNs ? ends[thread] : undefined,
      process: processOf[thread],
      run,
      machine,
      complete: isComplete(known[thread]),
      spans: spans.concat(replay.activities.spansUntil(ends[thread]), replay.levels.spansUntil(ends[thread]), open),
    };
  });
}

function describeThreads(
  threads: readonly KnownThread[],
  parts: readonly ThreadPart[],
  lanes: AssembledLanes,
  joins: ThreadJoins,
  ends: readonly number[],
  manifest: RunManifest,
): readonly Thread[] {
  const nodes = describeNodes(threads, ends);
  return threads.map(({ replay, header }, thread) => ({
    lane: lanes.threadLane[thread],
    pid: header.pid,
    threadId: header.threadId,
    creator: joins.creator[thread],
    startNs: header.startNs,
    endNs: ends[thread],
    eventCount: countEvents(replay.eventRanges),
    eventRanges: replay.eventRanges,
    exitCode: replay.ended?.exitCode ?? null,
    isFinished: replay.isFinished && !isDetached(manifest.ended),
    ...(endsInCallback(replay, ends[thread]) && { busySinceNs: replay.state.nowNs }),
    ...(lastLoopOf(replay) > 0 && { lastLoop: lastLoopOf(replay) }),
    ...(replay.sharing.hasSent && { hasSentSharedMemory: true }),
    ...(replay.node.hasInstrumentedFile === false && !replay.gaps.hasAny && { hasOnlyPackages: true }),
    ...(replay.node.hasInstrumentedFile && { hasInstrumentedFile: true }),
    lost: replay.ended?.lost ?? 0,
    level: replay.levels.level,
    complete: parts[thread].complete,
    gaps: replay.gaps.list,
    unrecordedWork: replay.utilization.unrecorded.slice(),
    writeMode: header.writeMode,
    ...(nodes[thread] && { node: nodes[thread] }),
  }));
}

/** Whether no records are missing. Only the thread's last record proves that: a killed thread may have failed to write before. */
function isComplete({ replay, damage, cutBytes }: KnownThread): boolean {
  return replay.ended !== null && damage === null && cutBytes === 0 && !replay.gaps.hasAny;
}
