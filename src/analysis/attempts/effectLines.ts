// Finds the lines of the user behind a command, an outgoing call or another effect, and the one that tells it from the others.
//
//     const one = (sql) => await db.query(sql);      has sent all statements, so it names none
//     await one('UPDATE users …');                   the line of this statement

import { entryOf } from '../../model/entryOf.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { SourceIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource, isUserTask } from '../../model/userCode.ts';
import { callStartedAt } from '../activities/callStarts.ts';
import { findAncestor } from '../ancestors.ts';
import { commandOfSpan } from '../attribution/commandFacts.ts';
import { allCallsOf } from '../attribution/mergedCalls.ts';
import { ownerAt } from '../attribution/owners.ts';
import { startsOf } from '../attribution/startedSpans.ts';
import { callersOf } from '../databases/races/callers.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { findAwaitedCommand } from './pipelines.ts';

/** From the inside out, each line once. Empty if unknown. */
export type Lines = readonly SourceIndex[];

export function linesOfSpan(trace: Trace, span: SpanIndex): Lines {
  const atNs = trace.spans.startNs.at(span);
  const command = commandOfSpan(trace).get(span);
  if (command === undefined) return linesOfCall(trace, span, atNs);
  const [call] = allCallsOf(trace, findAwaitedCommand(trace, command));
  if (call === undefined) return distinct(trace, [command.source]);
  const callers = callersOf(trace, call, atNs).map(({ wait }) => trace.waits.source[wait] ?? 0);
  return distinct(trace, [command.source, call.returnedAt ?? 0, ...callers]);
}

export function linesOfFact(trace: Trace, fact: Pick<Observation, 'source' | 'task' | 'timeNs'>): Lines {
  return distinct(trace, [fact.source, ...linesAbove(trace, fact.task, fact.timeNs)]);
}

/** A handler that takes a callback awaits nothing, so only the stack of its call has a line. */
function linesOfCall(trace: Trace, span: SpanIndex, atNs: number): Lines {
  const awaiting = distinct(trace, linesAbove(trace, trace.spans.task[span], atNs));
  return awaiting.length > 0 ? awaiting : distinct(trace, [callSitesOf(trace).get(span) ?? 0]);
}

const callSitesOf = oncePerTrace(
  (trace) =>
    new Map(
      observationsOf(trace, 'callSent')
        .filter(({ source }) => source !== 0)
        .map(({ task, callNs, source }) => [callStartedAt(trace, trace.tasks.thread[task], callNs), source]),
    ),
);

function linesAbove(trace: Trace, running: TaskIndex, atNs: number): Lines {
  const task = findAncestor(trace, running, (each) => isUserTask(trace, each));
  // The code that has started a worker or a server is an ancestor of all its handlers, but it waits for something else.
  if (task < 0 || ownerAt(trace, task, atNs)?.span !== ownerAt(trace, running, atNs)?.span) return [];
  return callersOf(trace, { task, wait: -1 }, atNs).map(({ wait }) => trace.waits.source[wait] ?? 0);
}

function distinct(trace: Trace, sources: Lines): Lines {
  const ofUser = sources.filter((source) => source !== 0 && isUserSource(trace, source));
  return Array.from(Map.groupBy(ofUser, (source) => textOfLine(trace, source)).values(), ([first]) => first);
}

/** The same in all runs of a program. */
export function textOfLine({ sources, strings }: Trace, source: SourceIndex): string {
  return `${strings[sources.file[source]]}:${sources.line[source]}`;
}

/** The name of a command or call, with the shape of its statement. */
export function shapeOfSpan(trace: Trace, span: SpanIndex): string {
  const name = trace.strings[trace.spans.name[span]];
  // The port of a server can differ between runs.
  return commandOfSpan(trace).has(span) ? `${name} ${commandOfSpan(trace).get(span)!.content?.shape}` : name.replace(/:\d+/, '');
}

/** The innermost line that has started nothing else, or else the outermost. O(commands + calls) once per trace. */
export function ownLineOf(trace: Trace, lines: Lines): SourceLocation | null {
  const own = lines.find((source) => (shapesByLine(trace).get(textOfLine(trace, source))?.size ?? 0) <= 1);
  return sourceLocation(trace, own ?? lines.at(-1) ?? 0);
}

const shapesByLine = oncePerTrace((trace) => {
  const shapes = new Map<string, Set<string>>();
  for (const span of startsOf(trace).keys()) {
    const role = commandOfSpan(trace).get(span)?.role;
    // A client connects and opens transactions on behalf of the first line that needs that.
    if (role !== undefined && role !== 'read' && role !== 'write') continue;
    for (const source of linesOfSpan(trace, span))
      entryOf(shapes, textOfLine(trace, source), () => new Set()).add(shapeOfSpan(trace, span));
  }
  return shapes;
});
