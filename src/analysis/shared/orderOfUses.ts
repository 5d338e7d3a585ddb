// Decides whether two uses of a resource conflict, and whether a recorded cause orders them.

import { servedCodes, timerCodes } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { unknownHash } from '../../model/trace/commandContent.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { taskEnd, waitAt } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { endOfActivity } from '../activities/endOfActivity.ts';
import { descendsFrom } from '../ancestors.ts';
import { callsOf } from '../attribution/commandCalls.ts';
import { hasFailed } from '../attribution/commandFacts.ts';
import { type Point, pointOfEvent, pointOfTask } from '../blocks/blocks.ts';
import { orderOfPoints } from '../causes/findConnection.ts';
import { conflictOfCommands, seeSameRows } from '../databases/conflicts.ts';
import { callersOf } from '../databases/races/callers.ts';
import { columnsReadBy } from '../databases/races/changes.ts';
import { accessesByCommand, canInsert, type RowAccess } from '../databases/rowAccesses.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { activityOfUse } from './describeUses.ts';
import type { Resource, Use } from './resource.ts';

/** A use is compared with this many on each side. Beyond them, its neighbor is unknown. */
const maxNeighbors = 128;
/** A search that ends without an answer has taken its full time. After this many, all further answers are "unknown". */
const maxUndecided = 20;

const budgetOf = oncePerTrace(() => ({ undecided: maxUndecided }));

export function isChange({ verb }: Use): boolean {
  return verb === 'write' || verb === 'append' || verb === 'lock' || verb === 'close';
}

/** The nearest use before or after `uses[at]` that changes what this one uses. */
export function findNearestChange(trace: Trace, { uses }: Resource, at: number, direction: -1 | 1): Use | undefined {
  for (let distance = 1; distance <= maxNeighbors; distance++) {
    const other = uses[at + direction * distance];
    if (other === undefined) break;
    if (isChange(other) && isInConflict(trace, uses[at], other)) return other;
  }
  return undefined;
}

/** Whether a use is in conflict with a change. A lock of a row does not keep a plain read from it. */
function isInConflict(trace: Trace, use: Use, change: Use): boolean {
  if (use.verb === change.verb && (use.verb === 'append' || use.verb === 'close')) return false;
  if (use.command === undefined || change.command === undefined) return true;
  if (hasFailed(trace, change.command) || (use.verb === 'read' && change.verb === 'lock')) return false;
  const conflict = conflictOfCommands(trace, use.command, change.command);
  if (conflict === 'same row' && use.verb === 'read') return setsWhatIsRead(trace, use.command, change.command);
  return conflict === 'same row' || (conflict === 'perhaps' && haveReturnedSameRow(trace, use.command, change.command));
}

/** An update of other columns does not change the result of a read. An insert, an upsert or a delete can. */
function setsWhatIsRead(trace: Trace, read: Command, write: Command): boolean {
  const [reads, writes] = [read, write].map((command) => accessesByCommand(trace).get(command)!);
  const isPlainUpdate = (access: RowAccess): boolean => access.statement.verb === 'update' && !canInsert(access);
  return writes.some((update) => !isPlainUpdate(update) || reads.some((each) => columnsReadBy(each, update).length > 0));
}

/** Conditions with a range can't be compared by hashes, but two results that agree in all columns of a row can. */
function haveReturnedSameRow(trace: Trace, a: Command, b: Command): boolean {
  const [first, second] = [a, b].map((command) => accessesByCommand(trace).get(command));
  if (first?.length !== 1 || second?.length !== 1 || ![first[0], second[0]].every(({ statement }) => statement.aliases.get('*') === '*'))
    return false;
  if (seeSameRows(first[0], second[0]) !== 'yes') return false;
  const rows = new Set(first[0].content.cells.filter((cells) => !cells.includes(unknownHash)).map(String));
  return second[0].content.cells.some((cells) => rows.has(String(cells)));
}

/**
 * True only if the work for both uses overlapped in time, and nothing made `later` wait for `earlier`. The absence of a cause alone is no
 * evidence, because a library can order two calls without a record. `sinceNs`: the work for `later` counts from then on at the latest.
 */
export function areUnordered(trace: Trace, resource: Resource, earlier: Use, later: Use, sinceNs: Nanoseconds = later.startNs): boolean {
  if (earlier.task < 0 || later.task < 0 || earlier.task === later.task) return false;
  const interleaves = resource.kind === 'field' && (isBetweenSteps(trace, earlier, later) || isOfRunningTimer(trace, earlier, later));
  if (interleaves) return !hasSeenChange(trace, resource, earlier, later);
  if (timeOfWork(trace, earlier, later).toNs <= Math.min(sinceNs, timeOfWork(trace, later, earlier).fromNs)) return false;
  const start = startOf(trace, later);
  return !hasSeenChange(trace, resource, earlier, later) && endsOf(trace, earlier).every((end) => isUnorderedWith(trace, end, start));
}

/**
 * Whether the call of `earlier` was suspended at `later`, and did not wait for it. In `Promise.all([load(a), load(b)])`, the program
 * orders the first steps of both calls, but not the rest of them.
 */
function isBetweenSteps(trace: Trace, earlier: Use, later: Use): boolean {
  const wait = waitAt(trace, earlier.task, later.startNs);
  if (wait < 0 || trace.waits.startNs.at(wait) > later.startNs || descendsFrom(trace, later.task, earlier.task)) return false;
  const resumedNs = trace.waits.endNs.at(wait);
  const [earlierPoint, laterPoint] = [earlier, later].map(({ task, startNs }) => pointOfTask(trace, task, startNs));
  // Causes order whole callbacks, so they say nothing about two calls that one callback has started.
  const isOneCallback = earlierPoint?.block === laterPoint?.block;
  return isOneCallback || !(resumedNs >= 0) || isUnorderedWith(trace, laterPoint, pointOfTask(trace, earlier.task, resumedNs));
}

/** A timer that was set before `earlier` does not wait for it, although another timer can be due first. */
function isOfRunningTimer({ tasks }: Trace, earlier: Use, later: Use): boolean {
  return timerCodes.has(tasks.kind[later.task]) && tasks.createdNs.at(later.task) < earlier.startNs;
}

/** True only if the trace shows that no cause leads from one point to a later one. */
export function isUnorderedWith(trace: Trace, from: Point | null, to: Point | null): boolean {
  const budget = budgetOf(trace);
  if (from === null || to === null || budget.undecided === 0) return false;
  const order = orderOfPoints(trace, from, to);
  if (order === 'undecided') budget.undecided--;
  return order === 'unordered';
}

/** The life of the calls, and of the request or job, that a use does not share with its rival. */
function timeOfWork(trace: Trace, use: Use, rival: Use): TimeRange {
  const { tasks, spans } = trace;
  const [own, others] = [use, rival].map(({ task, startNs }) => callersOf(trace, { task, wait: -1 }, startNs).map((caller) => caller.task));
  const lives = own.filter((task) => !others.includes(task)).map((task) => [tasks.createdNs.at(task), taskEnd(trace, task)]);
  const activity = activityOfUse(trace, use);
  if (servedCodes.has(spans.kind[activity]) && activity !== activityOfUse(trace, rival))
    lives.push([spans.startNs.at(activity), endOfActivity(trace, activity)]);
  return { fromNs: Math.min(use.startNs, ...lives.map(([fromNs]) => fromNs)), toNs: Math.max(use.endNs, ...lives.map(([, toNs]) => toNs)) };
}

/** Where its call asked for it. A pool can send a command much later, and because of another call. */
function startOf(trace: Trace, { command, task, startNs }: Use): Point | null {
  const wait = (command && callsOf(trace).byCommand.get(command)?.wait) ?? -1;
  return pointOfTask(trace, task, wait < 0 ? Math.min(command?.asker?.atNs ?? startNs, startNs) : trace.waits.startNs.at(wait));
}

/** The points from which its call knows that it is done. Empty for a command without a response. */
function endsOf(trace: Trace, { command, task, endNs }: Use): readonly (Point | null)[] {
  if (!Number.isFinite(endNs)) return [];
  if (command === undefined || command.service === 'SQLite') return [pointOfTask(trace, task, endNs)];
  const resumedNs = trace.waits.endNs.at(callsOf(trace).byCommand.get(command)!.wait);
  const ends = [
    ...(command.settle < 0 ? [] : [pointOfEvent(trace, command.settle)]),
    ...(resumedNs >= 0 ? [pointOfTask(trace, task, resumedNs)] : []),
  ];
  return ends.length === 0 ? [null] : ends;
}

/** A table or a file can carry a message: a call that reads a change and then acts is ordered after it, although no record links them. */
function hasSeenChange(trace: Trace, { uses }: Resource, change: Use, later: Use): boolean {
  if (later.verb === 'read') return false;
  const first = countBefore(uses.length, (at) => uses[at].startNs < change.endNs);
  const start = startOf(trace, later);
  return uses.slice(first, first + maxNeighbors).some((read) => {
    const isBetween = (read.verb === 'read' || read.verb === 'lock') && read !== later && read.endNs <= later.startNs;
    if (!isBetween || read.task < 0 || !isInConflict(trace, read, change)) return false;
    return read.task === later.task || !endsOf(trace, read).every((end) => isUnorderedWith(trace, end, start));
  });
}
