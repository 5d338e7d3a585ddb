// Chooses the rows for a stop of the debugger in a large run: the swim-lanes of all calls in progress, or a list if they are too many.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { remoteOwnerOf } from '../../analysis/attribution/remoteWork.ts';
import type { ChosenRow, ChosenRows } from '../../layout/rows/ownRows.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { functionCodes, outcomeCode, reasonCode, spanCode } from '../../model/codes.ts';
import type { SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { traceTime } from '../../model/trace/standstills.ts';
import { openWaitOf, slicesOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { asyncStackOf } from '../debugTasks.ts';
import type { CallArrow } from '../swimLanes/callArrows.ts';
import { byStart } from '../swimLanes/shownCalls.ts';
import { bandsOf } from '../swimLanes/swimLaneRows.ts';
import { type CallAtStops, callsAtStops } from './callsAtStops.ts';
import { contentOfCalls, maxSteps } from './involvedRows.ts';
import { type ItemRow, itemRow, section, threadRows } from './rowParts.ts';

const maxCalls = 500;
/** More would push the other calls of the function out of view. */
const maxFurtherAwaiters = 5;

/** More would not fit a view. Calls that join while the user steps may exceed that, so that the picture stays. */
const maxLanes = { atFirstStop: 24, whileStepping: 100 };
/** Beyond this many calls at earlier stops, the numbers of the steps begin anew. */
const maxNumberedCalls = 2000;
/** After each so many slices of a call, the numbers begin anew too. Each stop would otherwise read the whole past of a long loop. */
const slicesPerNumbering = 20_000;
/** Records contain rounded times. */
const roundingNs = 1000;

/** Without `stoppedSinceNs`, only the last stop counts. O(tasks × log stops). */
export function stopRows(index: TraceIndex, task: TaskIndex, stoppedSinceNs?: number): ChosenRows {
  const { trace } = index;
  const all = callsAtStops(trace, task);
  const lastStopNs = all.reduce((ns, { lastNs }) => Math.max(ns, lastNs), 0);
  const sinceNs = stoppedSinceNs === undefined ? lastStopNs : traceTime(trace.header.standstills ?? [], stoppedSinceNs);
  const held = all.filter((call) => call.task === task || call.lastNs >= sinceNs - roundingNs);
  const atFirstStop = held.filter(({ firstNs }) => firstNs <= sinceNs + roundingNs);
  if (atFirstStop.length > maxLanes.atFirstStop || held.length > maxLanes.whileStepping) return listedRows(index, task);
  return swimLanesOf(index, held, all.length > maxNumberedCalls ? held : all);
}

/** The steps are numbered among those of the `numbered` calls, so a lane that has gone leaves gaps in the numbers. */
function swimLanesOf(index: TraceIndex, held: readonly CallAtStops[], numbered: readonly CallAtStops[]): ChosenRows {
  const { trace } = index;
  const joinsAfterNs = new Map(numbered.map((call) => [call.task, call.joinsAfterNs]));
  const fromNs = Math.max(...held.map(({ task }) => numberedFromNs(trace, task)));
  const content = contentOfCalls(index, { calls: [{ name: '', tasks: [...joinsAfterNs.keys()] }] }, { fromNs });
  const heldTasks = new Set(held.map(({ task }) => task));
  const counted = content.steps.filter(({ task, toNs }) => toNs >= (joinsAfterNs.get(task) ?? Infinity));
  const positions = [...counted.keys()].filter((at) => heldTasks.has(counted[at].task));
  const steps = positions.slice(-maxSteps).map((at) => ({ ...counted[at], number: at + 1 }));
  const isShown = ({ from, to, message }: CallArrow): boolean =>
    heldTasks.has(from) && heldTasks.has(to) && index.messages.startOf(message) >= steps[0]?.fromNs;
  const calls = content.calls.filter((task) => heldTasks.has(task)).sort(byStart(trace));
  // The row of a paused thread has its controls. A lane that calls share would change its name when the second one starts.
  const bands = bandsOf(index, { calls, arrows: content.arrows.filter(isShown), steps }, pausedThreads(trace), { sharesLanes: false });
  return { ...bands, rows: withRequestNames(index, bands.rows) };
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

/** The paused call below those that await it, and then the other calls of its function. No row is indented, because the labels are narrow. */
function listedRows(index: TraceIndex, task: TaskIndex): ChosenRows {
  const { trace } = index;
  const inProgress: TaskIndex[] = [];
  for (let each = 0; each < trace.tasks.count; each++) if (isOpenCall(trace, each)) inProgress.push(each);
  const owner = remoteOwnerOf(trace, task);
  const chain = callersOf(trace, task);
  const further = awaitersOf(trace, task).filter((each) => !chain.includes(each));
  const above = new Set([...chain, ...further]);
  const others = otherCallsOf(index, task).filter((each) => !above.has(each));
  const callRow = (call: TaskIndex, facts = ''): ItemRow => itemRow(index, { kind: 'task', index: call }, 0, facts);
  const otherRows = others.slice(0, maxCalls).map((each) => callRow(each, lineText(waitsAt(trace, each))));
  const lateAwaiters = further.slice(maxFurtherAwaiters, maxCalls).map((each) => callRow(each));
  const listed = new Set([task, ...above, ...others]);
  const rest = inProgress.filter((each) => !listed.has(each));
  const paused = new Set([trace.tasks.thread[task], ...pausedThreads(trace)]);
  const running = [...trace.threads.keys()].filter((thread) => !paused.has(thread));
  const rows: ChosenRow[] = [
    ...threadRows(paused),
    ...(owner === null ? [] : [itemRow(index, { kind: 'span', index: owner.span }, 0, owner.basis === 'presumed' ? t('presumed') : '')]),
    ...[...chain, ...further.slice(0, maxFurtherAwaiters)].map((each) => callRow(each)),
    { ...callRow(task, trace.header.ended === null ? t('paused') : ''), startsBlock: true },
    ...section(t('Other calls'), otherRows, others.length, countPlaces(trace, others)),
    ...section(t('Also awaited by'), lateAwaiters, further.length - maxFurtherAwaiters),
    ...section(
      t('Also in progress'),
      rest.slice(0, maxCalls).map((each) => callRow(each)),
      rest.length,
      countPlaces(trace, rest),
    ),
    ...section(t('Other threads'), threadRows(running), running.length),
  ];
  return { rows, messages: [] };
}

/** Those that have recorded nothing since a stop. */
function pausedThreads({ spans, threads, events }: Trace): ThreadIndex[] {
  const lastNs = threads.map(({ eventRanges }) => events.timeNs.at((eventRanges.at(-1)?.end ?? 0) - 1));
  const paused: ThreadIndex[] = [];
  for (let span = 0; span < spans.count; span++)
    if (spans.kind[span] === spanCode.paused && spans.startNs.at(span) >= lastNs[spans.thread[span]]) paused.push(spans.thread[span]);
  return paused;
}

function isOpenCall(trace: Trace, task: TaskIndex): boolean {
  const { kind, outcome } = trace.tasks;
  return functionCodes.has(kind[task]) && outcome[task] === outcomeCode.pending && isUserTask(trace, task);
}

/** Outermost first. Before its first `await`, a call is not awaited yet, but its caller is on the stack. */
function callersOf(trace: Trace, task: TaskIndex): TaskIndex[] {
  const callers: TaskIndex[] = [];
  for (const { relation, select } of asyncStackOf(trace, { kind: 'task', index: task })) {
    // Any other creator has only started the work, as the code that has started a server.
    if (select.kind !== 'task' || (relation === 'creator' && !isOnStack(trace, select.index))) break;
    if (isOpenCall(trace, select.index)) callers.unshift(select.index);
  }
  return callers;
}

function isOnStack(trace: Trace, task: TaskIndex): boolean {
  const wait = openWaitOf(trace, task);
  return wait < 0 ? isOpenCall(trace, task) : trace.waits.reason[wait] === reasonCode.debugger;
}

/** O(waits). */
function awaitersOf({ waits }: Trace, task: TaskIndex): TaskIndex[] {
  const awaiters = new Set<TaskIndex>();
  for (let wait = 0; wait < waits.count; wait++)
    if (waits.awaited[wait] === task && Number.isNaN(waits.endNs.at(wait))) awaiters.add(waits.task[wait]);
  awaiters.delete(task);
  return [...awaiters];
}

/** On all threads, in the order of their creation. */
function otherCallsOf({ trace, groups }: TraceIndex, task: TaskIndex): TaskIndex[] {
  const { tasks, lanes } = trace;
  const source = tasks.source[task];
  return [...groups]
    .flatMap(([lane, group]) => (lane === tasks.lane[task] || (source > 0 && lanes[lane].source === source) ? group.tasks : []))
    .filter((each) => each !== task && isOpenCall(trace, each))
    .sort((a, b) => tasks.createdNs.at(a) - tasks.createdNs.at(b));
}

/** Null if the call does not wait, or its line is unknown. */
function waitsAt(trace: Trace, task: TaskIndex): SourceLocation | null {
  const wait = openWaitOf(trace, task);
  return wait < 0 || trace.waits.reason[wait] === reasonCode.debugger ? null : sourceLocation(trace, trace.waits.source[wait]);
}

/** All calls of a function wait in its file. */
function lineText(location: SourceLocation | null): string {
  return location === null ? '' : t('line {0}', String(location.line));
}

/** `20 waiting at orders.ts:15, 9 waiting at orders.ts:13` */
function countPlaces(trace: Trace, calls: readonly TaskIndex[]): string {
  const places = calls.flatMap((call) => waitsAt(trace, call) ?? []);
  return [...Map.groupBy(places, (place) => shortLocation(place))]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([place, { length }]) => t('{0} waiting at {1}', formatCount(length), place))
    .join(', ');
}
