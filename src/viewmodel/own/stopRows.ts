// Chooses the rows for the stops of a debugger in a large run or a server: a lane for each call that was in progress at a stop, or
// that belongs to a finding. The picture only grows: a new lane goes below its caller, or else after the others.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { remoteOwnerOf } from '../../analysis/attribution/remoteWork.ts';
import type { ChosenRow, ChosenRows } from '../../layout/rows/ownRows.ts';
import type { DebugHistory } from '../../layout/rows/rowLayout.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { slicesOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import type { CallArrow } from '../swimLanes/callArrows.ts';
import { byStart } from '../swimLanes/shownCalls.ts';
import { findStops, type RecordedStop } from '../swimLanes/stoppedCalls.ts';
import { bandsOf } from '../swimLanes/swimLaneRows.ts';
import { type CallAtStops, callsAtStops } from './callsAtStops.ts';
import { contentOfCalls, maxSteps } from './involvedRows.ts';
import { listedRows, pausedThreads } from './listedStopRows.ts';

/** The picture begins only at a stop whose calls fit a view. From then on it stays, and the lanes of the oldest calls give way. */
const maxLanes = { atFirstStop: 24, inSession: 100 };
/** Beyond this many calls at earlier stops, the numbers of the steps begin anew. */
const maxNumberedCalls = 2000;
/** After each so many slices of a call, the numbers begin anew too. Each stop would otherwise read the whole past of a long loop. */
const slicesPerNumbering = 20_000;

interface HeldCall {
  readonly task: TaskIndex;
  /** The position, among the drawn stops, at which it got its lane. The call of a finding joins between two stops. */
  readonly joined: number;
  /** If there are too many lanes, those with the lowest rank go. */
  readonly rank: number;
  /** Earlier steps are left out, so that those that the user has seen keep their numbers. */
  readonly fromNs: Nanoseconds;
}

/** Without a recorded stop, the end of the trace counts as one. O(spans + tasks × log stops). */
export function stopRows(index: TraceIndex, paused: TaskIndex, history: DebugHistory = { stops: [], findingCalls: [] }): ChosenRows {
  const { trace } = index;
  const recorded = findStops(trace, history.stops);
  const stops = recorded.length > 0 ? recorded : [{ atNs: Infinity, timeNs: 0, task: paused, followsStep: false }];
  const findingCalls = history.findingCalls.filter(({ task }) => task < trace.tasks.count);
  const atStops = callsAtStops(trace, stops);
  const start = findFirstDrawnStop(stops, atStops);
  const ofFindings = findingCalls.map(({ task }) => task);
  if (start < 0) return listedRows(index, paused, ofFindings);

  const held = new Map<TaskIndex, HeldCall>();
  for (const { task, first, last } of atStops.filter(({ last }) => last >= start))
    held.set(task, { task, joined: Math.max(0, first - start), rank: last, fromNs: first > start ? stops[first - 1].atNs : 0 });
  for (const { task, afterNs } of findingCalls) {
    const arrived = Math.max(0, stops.findLastIndex(({ timeNs }) => timeNs <= afterNs) - start) + 0.5;
    held.set(task, { task, joined: Math.min(arrived, held.get(task)?.joined ?? Infinity), rank: stops.length, fromNs: 0 });
  }
  held.set(paused, { task: paused, joined: stops.length, fromNs: 0, ...held.get(paused), rank: Infinity });
  return swimLanesOf(index, [...held.values()], recorded.slice(start));
}

/** −1 if there is none. A step never turns the list into the picture, because that would change the axis. */
function findFirstDrawnStop(stops: readonly Pick<RecordedStop, 'followsStep'>[], calls: readonly CallAtStops[]): number {
  const countAt = (at: number): number => calls.filter(({ first, last }) => first <= at && at <= last).length;
  return stops.findIndex(({ followsStep }, at) => (at === 0 || !followsStep) && countAt(at) <= maxLanes.atFirstStop);
}

/** The steps are numbered among those of all `held` calls, so a lane that has gone leaves gaps in the numbers. */
function swimLanesOf(index: TraceIndex, held: readonly HeldCall[], stops: readonly RecordedStop[]): ChosenRows {
  const { trace } = index;
  const inOrderOfJoining = (a: HeldCall, b: HeldCall): number => a.joined - b.joined || byStart(trace)(a.task, b.task);
  const kept = held
    .toSorted((a, b) => b.rank - a.rank || inOrderOfJoining(a, b))
    .slice(0, maxLanes.inSession)
    .sort(inOrderOfJoining);
  const numbered = new Map((held.length > maxNumberedCalls ? kept : held).map((call) => [call.task, call]));
  const fromNs = Math.max(...kept.map(({ task }) => numberedFromNs(trace, task)));
  const content = contentOfCalls(index, { calls: [{ name: '', tasks: [...numbered.keys()] }] }, { fromNs });

  const keptTasks = new Set(kept.map(({ task }) => task));
  const counted = content.steps.filter(({ task, toNs }) => toNs >= (numbered.get(task)?.fromNs ?? Infinity));
  const positions = [...counted.keys()].filter((at) => keptTasks.has(counted[at].task));
  const steps = positions.slice(-maxSteps).map((at) => ({ ...counted[at], number: at + 1 }));
  const isShown = ({ from, to, message }: CallArrow): boolean =>
    keptTasks.has(from) && keptTasks.has(to) && index.messages.startOf(message) >= steps[0]?.fromNs;
  const calls = [...keptTasks].filter((task) => content.calls.includes(task));

  // The row of a paused thread has its controls.
  const threadsByJoining = [
    ...kept.map(({ task, joined }) => ({ thread: trace.tasks.thread[task], joined })),
    ...stops.map(({ thread }, at) => ({ thread, joined: at })),
  ].sort((a, b) => a.joined - b.joined);
  const threads = [...threadsByJoining.map(({ thread }) => thread), ...(stops.length === 0 ? pausedThreads(trace) : [])];
  const bands = bandsOf(index, { calls, arrows: content.arrows.filter(isShown), steps }, threads, { onlyGrows: true });
  const note = t('Only {0} of {1} calls have a lane.', formatCount(kept.length), formatCount(held.length));
  const ofLimit: readonly ChosenRow[] = kept.length < held.length ? [{ kind: 'heading', label: t('Lanes'), note }] : [];
  return { ...bands, rows: [...withRequestNames(index, bands.rows), ...ofLimit] };
}

/** At least {@link slicesPerNumbering} slices follow it. 0 for a call that has fewer than twice as many. */
function numberedFromNs(trace: Trace, task: TaskIndex): Nanoseconds {
  const slices = slicesOf(trace, task);
  const skipped = (Math.floor(slices.length / slicesPerNumbering) - 1) * slicesPerNumbering;
  return skipped > 0 ? trace.slices.startNs.at(slices[skipped]) : 0;
}

/** The outermost call of a request or test is named after that, whichever others there are. It keeps its number. */
function withRequestNames({ trace, groups }: TraceIndex, rows: readonly ChosenRow[]): readonly ChosenRow[] {
  const named = new Set<SpanIndex>();
  return rows.map((row) => {
    if (row.kind !== 'item' || row.item.kind !== 'task') return row;
    const task = row.item.index;
    const owner = remoteOwnerOf(trace, task)?.span;
    if (owner === undefined || named.has(owner)) return row;
    named.add(owner);
    const ordinal = groups.get(trace.tasks.lane[task])?.ordinalOf(task) ?? 0;
    return { ...row, label: `${exactNameOf(trace, owner)} #${formatCount(ordinal + 1)}`, startsBlock: true };
  });
}
