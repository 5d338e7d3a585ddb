// Chooses the swim-lanes of the calls whose order matters, as those of a race or a deadlock, also out of a large run.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { remoteOwnerOf } from '../../analysis/attribution/remoteWork.ts';
import { type Effect, effectsOf } from '../../analysis/steps/effects.ts';
import type { Step } from '../../analysis/steps/findSteps.ts';
import type { ChosenRow, ChosenRows } from '../../layout/rows/ownRows.ts';
import type { RowSubject } from '../../layout/rows/rowLayout.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserTask } from '../../model/userCode.ts';
import { wholeScope } from '../statistics/scope.ts';
import { arrowsOf } from '../swimLanes/callArrows.ts';
import { byStart, startOfCall } from '../swimLanes/shownCalls.ts';
import { bandsOf, messagesIn, stepsOfCalls } from '../swimLanes/swimLaneRows.ts';
import { chooseLanes } from './chooseLanes.ts';
import { markDeadlock } from './markDeadlock.ts';

type Involved = Pick<RowSubject, 'calls' | 'notes'>;

/** Of calls that run for long, only this many steps are shown. */
const maxSteps = 200;
/** So many of them come before the first marked one. */
const leadingSteps = 20;
/** Finding the arrows reads all messages. */
const maxMessages = 20_000;

/** For a finding, an answer or a failing order. */
export function involvedRows(index: TraceIndex, subject: Involved): ChosenRows {
  const chosen = rowsOfCalls(index, subject, []);
  return { ...chosen, steps: markDeadlock(index.trace, chosen.steps ?? []) };
}

/** `threads`: those that get a band even without such a call. */
export function rowsOfCalls(index: TraceIndex, subject: Involved, threads: readonly ThreadIndex[]): ChosenRows {
  const { trace } = index;
  const hasRun = (task: TaskIndex): boolean => task < trace.tasks.count && trace.tasks.lastSlice[task] >= 0;
  const laneOf = chooseLanes(trace, subject);
  const involved = new Set(subject.calls?.flatMap(({ tasks }) => tasks.filter(hasRun).map(laneOf)));
  const notes = (subject.notes ?? []).filter(({ task }) => hasRun(task)).map((note): Effect => ({ ...note, kind: 'note', isMarked: true }));
  const range = {
    fromNs: Math.min(...Array.from(involved, (task) => startOfCall(trace, task))),
    toNs: Math.max(...Array.from(involved, (task) => taskEnd(trace, task)), ...notes.map(({ atNs }) => atNs)),
  };
  const isToldByNotes = ({ kind }: Effect): boolean => notes.length > 0 && (kind === 'read' || kind === 'write' || kind === 'note');
  const recorded = effectsOf(trace).filter((effect) => involved.has(effect.task) && !isToldByNotes(effect));
  const effects = [...notes, ...recorded].sort((a, b) => a.atNs - b.atNs);
  const messages = trace.messages.count > maxMessages ? [] : messagesIn(index, { ...wholeScope(trace), ...range });
  const between = arrowsOf(index, messages, involved).filter(({ from, to }) => involved.has(from) && involved.has(to));
  // A note can be about a helper, or about an operation of a call, whose callback belongs to Node.js.
  const onLaneOfNote = (step: Step): Step => {
    const hasOwnLane = isUserTask(trace, step.task) && laneOf(step.task) === step.task;
    const note = hasOwnLane ? undefined : notes.find((each) => step.effects.includes(each));
    return note === undefined ? step : { ...step, task: laneOf(note.task) };
  };
  const steps = decidingPart(trace, stepsOfCalls(index, { calls: [...involved], arrows: between, effects, range })).map(onLaneOfNote);
  const isAmongSteps = (timeNs: number): boolean => timeNs >= steps[0]?.fromNs && timeNs <= steps.at(-1)!.toNs;
  const arrows = between.filter(({ message }) => isAmongSteps(index.messages.startOf(message)));
  const calls = [...new Set([...involved, ...steps.map(({ task }) => task)])].sort(byStart(trace));
  const bands = bandsOf(index, { calls, arrows, steps }, threads);
  return { ...bands, rows: withRequests(index, bands.rows, subject) };
}

/** Without a mark, the last steps matter, as those before a deadlock do. So they do at a stop of a running program. */
function decidingPart({ header }: Trace, steps: readonly Step[]): readonly Step[] {
  const firstMarked = steps.findIndex(({ effects }) => effects.some(({ isMarked }) => isMarked));
  if (firstMarked < 0 || header.isRunning || steps.length <= maxSteps) return steps.slice(-maxSteps);
  return steps.slice(Math.max(0, firstMarked - leadingSteps)).slice(0, maxSteps);
}

/** Says for which request or test each lane works, if they differ in that. */
function withRequests({ trace }: TraceIndex, rows: readonly ChosenRow[], { calls = [] }: Involved): readonly ChosenRow[] {
  const owners = rows.map((row) =>
    row.kind === 'item' && row.item.kind === 'task' ? remoteOwnerOf(trace, row.item.index)?.span : undefined,
  );
  if (new Set(owners.filter((owner) => owner !== undefined)).size < 2) return rows;
  return rows.map((row, at) => {
    const owner = owners[at];
    if (row.kind !== 'item' || owner === undefined || owner === owners[at - 1]) return row;
    const name = calls.find(({ tasks }) => tasks.includes(row.item.index))?.name || exactNameOf(trace, owner);
    return { ...row, label: name === row.label ? name : `${name} · ${row.label}`, startsBlock: true };
  });
}
