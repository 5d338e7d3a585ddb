// Chooses the rows of the swim-lanes: one band for each thread, with a lane for each call of the user's code.

import { wordsOfCall } from '../../analysis/blocks/writtenCalls.ts';
import { traceHas } from '../../analysis/coverage.ts';
import { launchersOf } from '../../analysis/launchers.ts';
import { hasTests } from '../../analysis/nodes/aboutMessages.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { effectsOf } from '../../analysis/steps/effects.ts';
import { findSteps, type Step, type StepRequest } from '../../analysis/steps/findSteps.ts';
import { inOrderOfCreation } from '../../analysis/threadNames.ts';
import { findWakeUps } from '../../layout/calls/gatherWakeUps.ts';
import type { RowItem } from '../../layout/geometry.ts';
import type { ChosenRow, ChosenRows } from '../../layout/rows/ownRows.ts';
import type { RowLayout } from '../../layout/rows.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { functionCodes, taskCode } from '../../model/codes.ts';
import type { EventIndex, MessageIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import { isUserCall } from '../../model/userCode.ts';
import { displayName } from '../../text/displayName.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { taskName } from '../labels.ts';
import { itemRow } from '../own/rowParts.ts';
import { type Scope, threadsOf, wholeScope } from '../statistics/scope.ts';
import { arrowNamesOf, arrowsOf, type CallArrow } from './callArrows.ts';
import { findFolds } from './findFolds.ts';
import { type CallLane, packCalls } from './packCalls.ts';
import { byStart, chooseCalls, findCalls, startedNsOf, startOfCall } from './shownCalls.ts';
import { stoppedCallsOf } from './stoppedCalls.ts';

/** A run is small up to these numbers. `slices` includes those of packages, and saves a large run the rest of the test. */
const small = { threads: 12, lanes: 32, calls: 120, arrows: 80, slices: 20_000 };
/** The swim-lanes in which a debugger has stopped stay for longer. */
const smallInDebugger = { ...small, lanes: 100, calls: 500, arrows: 500 };
/** Of calls and of arrows, if the user asks for the swim-lanes of more. */
const maxShown = 500;

/** Null unless the run is small, and all its calls have records. A run of tests has lanes for them. */
export function rowsOfSmallRun(index: TraceIndex, earlier?: RowLayout): ChosenRows | null {
  const hadSteps = earlier?.own?.swimLanes?.picture !== undefined && earlier.options.subject === undefined;
  const isHeld = hadSteps && stoppedCallsOf(index.trace).size > 0;
  return isHeld ? chooseIfSmall(index, smallInDebugger) : smallRunOf(index).rows;
}

const smallRunOf = oncePerTrace((index: TraceIndex) => ({ rows: chooseIfSmall(index, small) }));

function chooseIfSmall(index: TraceIndex, limits: typeof small): ChosenRows | null {
  const { trace } = index;
  const { header, threads, slices } = trace;
  if (slices.count > limits.slices || threads.length > limits.threads || header.excerpt !== null || header.imported !== undefined)
    return null;
  if (!traceHas(trace, 'level full') || !traceHas(trace, 'no gaps') || hasTests(trace)) return null;
  // This saves a live run the arrows of each update.
  for (let task = 0, calls = 0; task < trace.tasks.count; task++)
    if (functionCodes.has(trace.tasks.kind[task]) && isUserCall(trace, task) && ++calls > limits.calls) return null;
  const chosen = swimLaneRows(index, wholeScope(trace));
  const lanes = chosen.rows.flatMap((row) => (row.kind === 'item' ? [row.calls!.tasks] : []));
  const isWhole = chosen.rows[0]?.kind !== 'heading';
  return isWhole && lanes.length <= limits.lanes && lanes.flat().length <= limits.calls && chosen.messages.length <= limits.arrows
    ? chosen
    : null;
}

/** What the swim-lanes show. Each step belongs to one of the calls. */
export interface LaneContent {
  readonly calls: readonly TaskIndex[];
  readonly arrows: readonly CallArrow[];
  readonly steps: readonly Step[];
}

/** Has at most `limit` calls that were found in the scope, and as many messages. */
export function laneContentOf(index: TraceIndex, scope: Scope, limit: number): LaneContent & { readonly isCut: boolean } {
  const { trace } = index;
  const found = findCalls(index, scope.lanes, scope);
  const messages = messagesIn(index, scope);
  const arrows = arrowsOf(index, messages.slice(0, limit), new Set(found));
  const ends = arrows.flatMap(({ from, to }) => [from, to]).filter((task) => task >= 0);
  // From the first call without a lane on, steps would be missing between the others.
  const range = {
    fromNs: scope.fromNs,
    toNs: found.length > limit ? Math.max(scope.fromNs, startOfCall(trace, found[limit])) : scope.toNs,
  };
  const effects = effectsOf(trace).filter(({ task }) => scope.lanes.has(trace.tasks.lane[task]));
  const chosen = chooseCalls(trace, found.slice(0, limit), ends);
  const all = stepsOfCalls(index, { calls: chosen, arrows, effects, range });
  const withEffects = [...new Set([...chosen, ...all.map(({ task }) => task)])].slice(chosen.length);
  const steps =
    withEffects.length > limit
      ? all.slice(
          0,
          all.findIndex(({ task }) => task === withEffects[limit]),
        )
      : all;
  const calls = [...chosen, ...withEffects.slice(0, limit)].sort(byStart(trace));
  return { calls, arrows, steps, isCut: Math.max(found.length, messages.length, withEffects.length) > limit };
}

/** Top-level code that has an effect is shown from its start. */
export function stepsOfCalls(
  { trace }: TraceIndex,
  wanted: Omit<LaneContent, 'steps'> & Pick<StepRequest, 'effects' | 'range'>,
): readonly Step[] {
  const { effects, range } = wanted;
  const roots = effects.map(({ task }) => task).filter((task) => trace.tasks.kind[task] === taskCode.root);
  const calls = new Set([...wanted.calls, ...roots]);
  const sends = wanted.arrows.map(({ message }) => trace.messages.send[message]);
  const arrowStarts = new Set([...sends, ...findWakeUps(trace, calls).map(({ event }) => event)]);
  return findSteps(trace, { calls, effects, arrowStarts, range, startedNs: startedNsOf(trace) });
}

/** A band for each of `threads`, and for each thread of a call or an arrow. With `onlyGrows`, threads and calls keep the given order. */
export function bandsOf(
  index: TraceIndex,
  { calls, arrows, steps }: LaneContent,
  threads: Iterable<ThreadIndex> = [],
  { onlyGrows = false }: { onlyGrows?: boolean } = {},
): ChosenRows {
  const { trace } = index;
  const byThread = Map.groupBy(calls, (call) => trace.tasks.thread[call]);
  const ofArrows = arrows.flatMap(({ message }) => eventsOf(index, message)).map((event) => threadOfEvent(trace, event));
  const shown = new Set([...threads, ...byThread.keys(), ...ofArrows]);
  const ordered = onlyGrows ? [...shown] : inOrderOfCreation(trace).filter((thread) => shown.has(thread));
  const rows = ordered.flatMap((thread): ChosenRow[] => [
    { kind: 'thread', thread },
    ...packCalls(trace, byThread.get(thread) ?? [], onlyGrows).map((lane) => rowOf(index, lane)),
  ]);
  const messages = arrows.map(({ from, to, ...arrow }) => ({ ...arrow, from: itemOf(from), to: itemOf(to) }));
  return { rows, messages, steps, swimLanes: { durationNs: trace.header.durationNs, folds: [] } };
}

export function swimLaneRows(index: TraceIndex, wanted: Scope): ChosenRows {
  const { trace } = index;
  const scope = withoutLaunchers(index, wanted);
  const content = laneContentOf(index, scope, maxShown);
  const { calls, isCut } = content;
  const bands = bandsOf(index, content, threadsOf(trace, scope));
  const events = content.arrows.flatMap(({ message }) => eventsOf(index, message));
  const note = t('Only the first {0} calls and messages are shown. Select an area of the overview for the others.', formatCount(maxShown));
  // In a part of a run, a gap may have other calls.
  const isFolded = !isCut && scope.toNs === Infinity && traceHas(trace, 'level full') && traceHas(trace, 'no gaps');
  return {
    ...bands,
    rows: isCut ? [{ kind: 'heading', label: t('Lanes'), note }, ...bands.rows] : bands.rows,
    swimLanes: { durationNs: trace.header.durationNs, folds: isFolded ? findFolds(trace, calls, events) : [] },
  };
}

/** The overview shows them, and so do the swim-lanes of an area that has nothing else. */
function withoutLaunchers({ trace }: TraceIndex, scope: Scope): Scope {
  const lanes = [...scope.lanes].filter((lane) => !launchersOf(trace).has(trace.lanes[lane].thread));
  return lanes.length === 0 ? scope : { ...scope, lanes: new Set(lanes) };
}

export function messagesIn(index: TraceIndex, scope: Scope): readonly MessageIndex[] {
  const { trace, messages } = index;
  const threads = threadsOf(trace, scope);
  return [...arrowNamesOf(trace).keys()]
    .filter((message) => messages.startOf(message) <= scope.toNs && messages.endOf(message) >= scope.fromNs)
    .filter((message) => eventsOf(index, message).some((event) => threads.has(threadOfEvent(trace, event))))
    .sort((a, b) => messages.startOf(a) - messages.startOf(b));
}

function eventsOf({ trace: { messages } }: TraceIndex, message: MessageIndex): readonly EventIndex[] {
  return [messages.send[message], messages.receive[message]].filter((event) => event >= 0);
}

function itemOf(task: TaskIndex): RowItem | null {
  return task < 0 ? null : { kind: 'task', index: task };
}

/** The words that all the calls have, or else the name of their function. */
function sharedName({ trace }: TraceIndex, calls: readonly TaskIndex[]): string {
  const words = wordsOfCall(trace, calls[0]);
  const isCommon = words !== '' && calls.every((call) => wordsOfCall(trace, call) === words);
  return isCommon ? words : displayName(trace.lanes[trace.tasks.lane[calls[0]]].name);
}

function rowOf(index: TraceIndex, { tasks, depth }: CallLane): ChosenRow {
  const { trace } = index;
  const [first] = tasks;
  const isShared = tasks.length > 1;
  const name = isShared ? sharedName(index, tasks) : taskName(index, first);
  return {
    ...itemRow(index, { kind: 'task', index: first }, depth + 1, isShared ? `×${formatCount(tasks.length)}` : ''),
    label: trace.tasks.kind[first] === taskCode.root ? t('top-level code') : name,
    calls: { tasks, fromNs: startOfCall(trace, first) },
  };
}
