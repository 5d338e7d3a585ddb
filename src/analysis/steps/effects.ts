// The effects of code: what it has printed, read, written, queried, locked or thrown.

import { eventCode, functionCodes, markCode, outcomeCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { type Command, isSynchronous } from '../../model/trace/commands.ts';
import type { EventIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { nameOfSource, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { slicesOf } from '../../model/trace/taskHistory.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall, isUserTask } from '../../model/userCode.ts';
import { exactSourceOf } from '../attribution/commandCalls.ts';
import { commandsOf, sentAt } from '../attribution/commandFacts.ts';
import { statementName } from '../databases/describeCommands.ts';
import { rejectionOf } from '../errors/recordedErrors.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { callerOf } from '../services/transactions.ts';
import { never } from '../waitGraph/lock.ts';
import { locksOf } from '../waitGraph/lockUses.ts';
import { lockLabelOf } from './lockNames.ts';
import { printedOutputOf } from './printedOutput.ts';
import { sharedAccessesOf } from './sharedAccesses.ts';

/** A `note` has its own words, as a performance mark or a line of an answer of `why` has. */
export type EffectKind = 'print' | 'read' | 'write' | 'statement' | 'request' | 'acquire' | 'release' | 'reject' | 'throw' | 'note';

export interface Effect {
  readonly kind: EffectKind;
  /** The printed text, or the name of a place, a statement or a lock. */
  readonly text: string;
  readonly task: TaskIndex;
  readonly atNs: Nanoseconds;
  readonly location: SourceLocation | null;
  /** Set if it is a part of a race. */
  readonly isMarked?: boolean;
  /** Set if no task was running, as in a listener of `exit`. Its task is then the top-level code. */
  readonly isOutsideTasks?: boolean;
}

const kindOfMark: Readonly<Record<number, EffectKind>> = {
  [markCode['fs.read']]: 'read',
  [markCode['fs.write']]: 'write',
  [markCode['performance.mark']]: 'note',
};

/** In order of time. O(events + observations). */
export const effectsOf: (trace: Trace) => readonly Effect[] = oncePerTrace((trace) => {
  const statements = commandsOf(trace)
    .filter(isSynchronous)
    .flatMap((command) => statementOf(trace, command));
  const all = [...sharedAccessesOf(trace), ...statements, ...lockEffects(trace), ...printEffects(trace), ...eventEffects(trace)];
  return all.filter(({ task }) => task >= 0).sort((a, b) => a.atNs - b.atNs);
});

/** The commands that calls have sent to services. Among all lanes, the arrows of their messages show them instead. O(commands). */
export const sentStatementsOf: (trace: Trace) => readonly Effect[] = oncePerTrace((trace) =>
  commandsOf(trace).flatMap((command) => (isSynchronous(command) || command.role === 'connect' ? [] : statementOf(trace, command))),
);

/** A pool writes a command later than its call has asked for it. It then belongs to the last step that the call has had before. */
function statementOf(trace: Trace, command: Command): readonly Effect[] {
  const task = callerOf(trace, command);
  if (task < 0) return [];
  const sentNs = sentAt(trace, command);
  const slices = slicesOf(trace, task);
  const slice = slices[countBefore(slices.length, (at) => trace.slices.startNs.at(slices[at]) <= sentNs) - 1];
  if (slice === undefined) return [];
  const atNs = Math.min(sentNs, trace.slices.endNs.at(slice));
  const location = sourceLocation(trace, exactSourceOf(trace, command));
  return [{ kind: 'statement', text: statementName(trace, command), task, atNs, location }];
}

function printEffects(trace: Trace): readonly Effect[] {
  return printedOutputOf(trace).map(({ text, task, thread, source, atNs }) => {
    const effect: Effect = { kind: 'print', text, task, atNs, location: sourceLocation(trace, source) };
    return task >= 0 ? effect : { ...effect, task: trace.events.task[eventAt(trace.threads[thread], 1)], isOutsideTasks: true };
  });
}

function* eventEffects(trace: Trace): Generator<Effect> {
  const { events, strings } = trace;
  for (let event = 0; event < events.count; event++) {
    const kind = kindOfEvent(trace, event);
    if (kind === undefined) continue;
    const at = { kind, task: events.task[event], atNs: events.timeNs.at(event) };
    if (kind === 'reject') yield { ...at, ...describeRejection(trace, at.task) };
    else yield { ...at, text: strings[events.name[event]], location: sourceLocation(trace, events.source[event]) };
  }
}

/** The line is that of the throw in the call where the error began, and that of the `await` in those that it has passed. */
function describeRejection(trace: Trace, task: TaskIndex): Pick<Effect, 'text' | 'location'> {
  const error = rejectionOf(trace, task);
  if (error === undefined) return { text: '', location: null };
  const [first] = error.steps;
  const own = error.steps.filter((step) => step.task === task);
  const source = first.task === task ? error.thrownAt : (own.findLast(({ step }) => step === 'thrown')?.source ?? own[0].awaitSource);
  return { text: error.facts.className, location: sourceLocation(trace, source) };
}

function kindOfEvent(trace: Trace, event: EventIndex): EffectKind | undefined {
  const { events, tasks } = trace;
  const task = events.task[event];
  if (events.kind[event] === eventCode.mark) {
    const isThrowOfCallback = events.detail[event] === markCode.uncaughtException && !functionCodes.has(tasks.kind[task]);
    return isThrowOfCallback && isUserTask(trace, task) ? 'throw' : kindOfMark[events.detail[event]];
  }
  const isRejection = tasks.settleEvent[task] === event && tasks.outcome[task] === outcomeCode.rejected;
  return isRejection && isUserCall(trace, task) ? 'reject' : undefined;
}

function* lockEffects(trace: Trace): Generator<Effect> {
  const locks = locksOf(trace);
  for (const { uses } of locks) {
    for (const { source, requester, holder, requestedNs, grantedNs, releasedNs } of uses) {
      const text = lockLabelOf(nameOfSource(trace, source), locks.length === 1);
      yield { kind: 'request', text, task: requester, atNs: requestedNs, location: sourceLocation(trace, source) };
      if (grantedNs !== never) yield { kind: 'acquire', text, task: holder, atNs: grantedNs, location: null };
      if (releasedNs !== never) yield { kind: 'release', text, task: holder, atNs: releasedNs, location: null };
    }
  }
}
