// Lists the calls at a stop of the debugger that are too many for swim-lanes.

import { remoteOwnerOf } from '../../analysis/attribution/remoteWork.ts';
import type { ChosenRow, ChosenRows } from '../../layout/rows/ownRows.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { functionCodes, outcomeCode, reasonCode, spanCode } from '../../model/codes.ts';
import type { TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { openWaitOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserTask } from '../../model/userCode.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { asyncStackOf } from '../debugTasks.ts';
import { type ItemRow, itemRow, section, threadRows } from './rowParts.ts';

/** The list is sent to the view at each stop, so its size is bounded. */
const maxCalls = 500;
/** More would push the other calls of the function out of view. */
const maxFurtherAwaiters = 5;

/** The paused call below those that await it, and then the other calls of its function. No row is indented, because the labels are narrow. */
export function listedRows(index: TraceIndex, task: TaskIndex, ofFindings: readonly TaskIndex[]): ChosenRows {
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
  const isListed = (call: TaskIndex): boolean => listed.has(call) || isOpenCall(trace, call);
  const endedRows = ofFindings.filter((each) => !isListed(each)).map((each) => callRow(each));
  const paused = new Set([trace.tasks.thread[task], ...pausedThreads(trace)]);
  const running = [...trace.threads.keys()].filter((thread) => !paused.has(thread));
  const rows: ChosenRow[] = [
    ...threadRows(paused),
    ...(owner === null ? [] : [itemRow(index, { kind: 'span', index: owner.span }, 0, owner.basis === 'presumed' ? t('presumed') : '')]),
    ...[...chain, ...further.slice(0, maxFurtherAwaiters)].map((each) => callRow(each)),
    { ...callRow(task, trace.header.ended === null ? t('paused') : ''), startsBlock: true },
    ...section(t('Calls of findings'), endedRows, endedRows.length),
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
export function pausedThreads({ spans, threads, events }: Trace): ThreadIndex[] {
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
