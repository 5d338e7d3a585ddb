// Chooses the swim-lanes of the calls whose order matters, as those of a race or a deadlock, also out of a large run.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { remoteOwnerOf } from '../../analysis/attribution/remoteWork.ts';
import { launchersOf } from '../../analysis/launchers.ts';
import { type Effect, type EffectKind, effectsOf, sentStatementsOf } from '../../analysis/steps/effects.ts';
import type { Step } from '../../analysis/steps/findSteps.ts';
import { inOrderOfCreation, threadName } from '../../analysis/threadNames.ts';
import type { ChosenRow, ChosenRows } from '../../layout/rows/ownRows.ts';
import type { FindingMarks, RowSubject } from '../../layout/rows/rowLayout.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { t, translateCount } from '../../text/translate.ts';
import { wholeScope } from '../statistics/scope.ts';
import { arrowsOf } from '../swimLanes/callArrows.ts';
import { byStart, startOfCall } from '../swimLanes/shownCalls.ts';
import { bandsOf, type LaneContent, messagesIn, stepsOfCalls } from '../swimLanes/swimLaneRows.ts';
import { chooseLanes } from './chooseLanes.ts';
import { isMarkedStep, markLastSteps, stepsThatMatter } from './stepsOfFinding.ts';

type Involved = Pick<RowSubject, 'calls' | 'notes' | 'finding'>;

/** Of calls that run for long, only this many steps are shown. */
export const maxSteps = 200;
/** So many of them come before the first marked one. */
const leadingSteps = 20;
/** Finding the arrows reads all messages. */
const maxMessages = 20_000;
/** More names don't fit on a line. */
const maxNamedThreads = 6;

/** The effects that the notes of a deadlock replace, and those that other notes do. */
const lockKinds: ReadonlySet<EffectKind> = new Set(['request', 'acquire', 'release']);
const accessKinds: ReadonlySet<EffectKind> = new Set(['read', 'write', 'statement', 'note']);

/** For a finding, an answer or a failing order. */
export function involvedRows(index: TraceIndex, subject: Involved, { showsAllSteps }: { showsAllSteps?: boolean } = {}): ChosenRows {
  const { trace } = index;
  const { finding } = subject;
  const laneOf = chooseLanes(trace, subject);
  const content = contentOfCalls(index, subject, { laneOf });
  const marked = markLastSteps(content.steps, finding?.failed.map(laneOf) ?? []);
  const sentNs = content.arrows.map(({ message }) => index.messages.startOf(message));
  const steps = decidingPart(trace, finding === undefined || showsAllSteps ? marked : stepsThatMatter(marked, sentNs));

  const isAmongSteps = (timeNs: number): boolean => timeNs >= steps[0]?.fromNs && timeNs <= steps.at(-1)!.toNs;
  const arrows = content.arrows.filter((_, at) => isAmongSteps(sentNs[at]));
  const calls = [...new Set([...content.calls, ...steps.map(({ task }) => task)])].sort(byStart(trace));
  const bands = bandsOf(index, { calls, arrows, steps });
  const cycle = finding?.cycle.map((link) => ({ ...link, task: laneOf(link.task), waitsFor: laneOf(link.waitsFor) })) ?? [];
  const rows = withRequests(index, withPartyNames(bands.rows, cycle), subject);
  if (finding === undefined) return { ...bands, rows };
  return { ...bands, rows: [...rows, ...noteOnOtherThreads(trace, rows)], finding: { ...finding, cycle } };
}

/** A run opens on these lanes, so they say what else has run. Nothing if they show all of its threads. */
function noteOnOtherThreads(trace: Trace, rows: readonly ChosenRow[]): readonly ChosenRow[] {
  const threads = inOrderOfCreation(trace).filter((thread) => !launchersOf(trace).has(thread));
  if (threads.length <= rows.filter(({ kind }) => kind === 'thread').length || threads.length > maxNamedThreads) return [];
  const processes = translateCount(new Set(threads.map((thread) => trace.threads[thread].pid)).size, 'process', 'processes');
  const names = threads.map((thread) => threadName(trace, thread)).join(', ');
  const note = t('The whole run has {0} in {1}: {2}.', translateCount(threads.length, 'thread', 'threads'), processes, names);
  return [{ kind: 'heading', label: '', note }];
}

interface ContentOptions {
  /** The call in whose lane a task is drawn. */
  readonly laneOf?: (task: TaskIndex) => TaskIndex;
  /** Earlier steps are left out. */
  readonly fromNs?: Nanoseconds;
}

/** The steps of these calls, and the messages between them. */
export function contentOfCalls(index: TraceIndex, subject: Involved, { laneOf = (task) => task, fromNs = 0 }: ContentOptions): LaneContent {
  const { trace } = index;
  const hasRun = (task: TaskIndex): boolean => task < trace.tasks.count && trace.tasks.lastSlice[task] >= 0;
  const involved = new Set(subject.calls?.flatMap(({ tasks }) => tasks.filter(hasRun).map(laneOf)));
  const notes = (subject.notes ?? []).filter(({ task }) => hasRun(task)).map((note): Effect => ({ ...note, kind: 'note', isMarked: true }));
  const range = {
    fromNs: Math.max(fromNs, Math.min(...Array.from(involved, (task) => startOfCall(trace, task)))),
    toNs: Math.max(...Array.from(involved, (task) => taskEnd(trace, task)), ...notes.map(({ atNs }) => atNs)),
  };
  const toldByNotes = subject.finding?.cycle.length ? lockKinds : accessKinds;
  const isToldByNotes = ({ kind }: Effect): boolean => notes.length > 0 && toldByNotes.has(kind);
  // No arrow leads to a service here, so the steps name its commands.
  const recorded = [...effectsOf(trace), ...sentStatementsOf(trace)].filter(
    (effect) => involved.has(effect.task) && !isToldByNotes(effect),
  );
  const effects = [...notes, ...recorded].sort((a, b) => a.atNs - b.atNs);
  const messages = trace.messages.count > maxMessages ? [] : messagesIn(index, { ...wholeScope(trace), ...range });
  const arrows = arrowsOf(index, messages, involved).filter(({ from, to }) => involved.has(from) && involved.has(to));
  // A note can be about a helper, or about an operation of a call, whose callback belongs to Node.js.
  const onLaneOfNote = (step: Step): Step => {
    const hasOwnLane = isUserTask(trace, step.task) && laneOf(step.task) === step.task;
    const note = hasOwnLane ? undefined : notes.find((each) => step.effects.includes(each));
    return note === undefined ? step : { ...step, task: laneOf(note.task) };
  };
  const calls = [...involved];
  return { calls, arrows, steps: stepsOfCalls(index, { calls, arrows, effects, range }).map(onLaneOfNote) };
}

/** Without a mark, the last steps matter. So they do in a running program. */
function decidingPart({ header }: Trace, steps: readonly Step[]): readonly Step[] {
  const firstMarked = steps.findIndex(isMarkedStep);
  if (firstMarked < 0 || header.isRunning || steps.length <= maxSteps) return steps.slice(-maxSteps);
  return steps.slice(Math.max(0, firstMarked - leadingSteps)).slice(0, maxSteps);
}

/** The party of a deadlock can be an anonymous callback, which the finding names after the function around it. */
function withPartyNames(rows: readonly ChosenRow[], cycle: FindingMarks['cycle']): readonly ChosenRow[] {
  return rows.map((row) => {
    if (row.kind !== 'item') return row;
    const name = cycle.find(({ task }) => row.calls?.tasks.includes(task))?.name;
    return name === undefined || row.label.includes(name) ? row : { ...row, label: `${name} · ${row.label}` };
  });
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
