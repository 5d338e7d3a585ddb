// Lists what an attempt of a job has done to the outside.
//
// An **action** is whatever leaves the process and is not known to only read: a command of a database, a call of HTTP, a job that is added,
// and under `explore --retry` also a write to another socket, a change of a file or a child process. It is an **effect** if it may have taken
// place: the command may have changed a row and was committed, the call has not failed to connect, or the queue has accepted the job as
// new. The others have no response that says so, and always count.

import { entryOf } from '../../model/entryOf.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { isEffectOfCall } from '../../model/schedule/callEffects.ts';
import { describeOutsideEffect } from '../../model/schedule/outsideEffects.ts';
import { safeMethods } from '../../model/schedule/trials.ts';
import { type TextValue, translatableText } from '../../model/texts/translatableText.ts';
import { findStoredFunction, mayChangeData } from '../../model/trace/commandEffects.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { Send } from '../../model/trace/handoffs.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { callStartedAt } from '../activities/callStarts.ts';
import { spanOfFact } from '../activities/taskActivities.ts';
import { commandOfSpan, endedAt, nameOf } from '../attribution/commandFacts.ts';
import { sendsOfActivity } from '../attribution/handoffs.ts';
import { workByOwner } from '../attribution/remoteWork.ts';
import { accessesByCommand, hasWritten } from '../databases/rowAccesses.ts';
import { sessionsOf } from '../databases/sessions/sessions.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Lines, linesOfFact, linesOfSpan, shapeOfSpan, textOfLine } from './effectLines.ts';
import { findAwaitedCommand } from './pipelines.ts';

export interface Action {
  /** `UPDATE customer`, `POST example.com/charges` */
  readonly name: TextValue;
  /** What it does, without its values. It is the same in all runs of a program. */
  readonly shape: string;
  /** The shape with the lines. All statements of a program can have the line of one helper. */
  readonly key: string;
  readonly lines: Lines;
  /** −1 unless it is a command or a call of HTTP. */
  readonly span: SpanIndex;
  readonly command?: Command;
  readonly isEffect: boolean;
  /** Set for a call with a status of 400 or more, or without a response. Only its server knows whether it has changed something. */
  readonly isUncertain?: boolean;
  /** When its outcome became known, which for a write is the response to its commit. Infinite if it has had none. */
  readonly doneNs: Nanoseconds;
}

const firstErrorStatus = 400;
const known = oncePerTrace(() => new Map<SpanIndex, readonly Action[]>());

/** In the order of their successes. */
export function actionsOf(trace: Trace, attempt: SpanIndex): readonly Action[] {
  return entryOf(known(trace), attempt, () => {
    const jobs = sendsOfActivity(trace, attempt).flatMap((send) => (send.fact.handoff === 'job' ? [actionOfSend(trace, send)] : []));
    const others = (workByOwner(trace).spans.get(attempt) ?? []).flatMap(({ span }) => actionOfSpan(trace, span) ?? []);
    // A queue stores the job with a command of its own.
    const linesOfJobs = new Set(jobs.flatMap(({ lines }) => lines.slice(0, 1).map((line) => textOfLine(trace, line))));
    const own = others.filter(({ lines }) => lines.length === 0 || !linesOfJobs.has(textOfLine(trace, lines[0])));
    const outside = (outsideEffectsOf(trace).get(attempt) ?? []).map((fact) => actionOfFact(trace, fact));
    return [...own, ...jobs, ...outside].sort((a, b) => a.doneNs - b.doneNs || 0);
  });
}

export function effectsOf(trace: Trace, attempt: SpanIndex): readonly Action[] {
  return actionsOf(trace, attempt).filter(({ isEffect }) => isEffect);
}

function actionOfSpan(trace: Trace, span: SpanIndex): Action | undefined {
  const command = commandOfSpan(trace).get(span);
  const facts = command === undefined ? factsOfCall(trace, span) : factsOfCommand(trace, command);
  return facts && { ...facts, span, ...identify(trace, shapeOfSpan(trace, span), linesOfSpan(trace, span)) };
}

type Facts = Pick<Action, 'name' | 'command' | 'isEffect' | 'isUncertain' | 'doneNs'>;

function factsOfCommand(trace: Trace, command: Command): Facts | undefined {
  if (!isChangingCommand(trace, command)) return undefined;
  const commit = sessionsOf(trace).get(command)?.commit ?? null;
  const doneNs = commit === null ? Infinity : endedAt(trace, findAwaitedCommand(trace, commit));
  return { name: nameOfWrite(trace, command), command, isEffect: commit !== null && mayHaveChanged(trace, command), doneNs };
}

function isChangingCommand(trace: Trace, command: Command): boolean {
  const { service, role, content } = command;
  return mayChangeData({ service, role, verb: nameOf(trace, command).split(' ')[1] ?? '', shape: content?.shape });
}

function mayHaveChanged(trace: Trace, command: Command): boolean {
  // A procedure or a function reports no count of its changes, and neither does a command within `MULTI`.
  const hasFunction = command.role === 'read' && findStoredFunction(withoutInserts(command)) !== undefined;
  if (hasFunction || (command.role !== 'read' && command.role !== 'write') || command.content?.count !== 0) return true;
  return accessesByCommand(trace).get(command)?.some(hasWritten) === true;
}

function nameOfWrite(trace: Trace, command: Command): string {
  // The verbs of Redis have no table beside them.
  if (command.service === 'Redis') return nameOf(trace, command);
  const name = nameOf(trace, command).slice(command.service.length + 1);
  if (command.role !== 'read') return name;
  const called = findStoredFunction(withoutInserts(command));
  if (called !== undefined) return `SELECT ${called}()`;
  return /^\s*WITH\b/i.test(command.content?.shape ?? '') ? `WITH … ${name}` : name;
}

/** The columns of an insert, and those of its conflict, look like the arguments of a function. */
function withoutInserts({ content }: Command): string {
  return (content?.shape ?? '').replaceAll(/\b(?:INTO [^\s(]+|ON CONFLICT) ?\(/gi, '(');
}

const outsideEffectsOf = oncePerTrace((trace) => Map.groupBy(observationsOf(trace, 'outsideEffect'), (fact) => spanOfFact(trace, fact)));

function actionOfFact(trace: Trace, fact: Observation<'outsideEffect'>): Action {
  const lines = linesOfFact(trace, fact);
  // A port or the name of a file can differ between runs, so only the lines tell two such effects apart.
  const { key } = identify(trace, fact.effect, lines);
  const name = describeOutsideEffect({ kind: fact.effect, target: fact.target });
  return { name, shape: key, key, lines, span: -1, isEffect: true, doneNs: fact.timeNs };
}

function factsOfCall(trace: Trace, span: SpanIndex): Facts | undefined {
  const { spans, strings } = trace;
  const name = strings[spans.name[span]];
  const [method] = name.split(' ', 1);
  if (safeMethods.includes(method)) return undefined;
  if (!isEffectOfCall(method, strings[spans.detail[span]])) return { name, isEffect: false, doneNs: Infinity };
  const isUncertain = spans.status[span] === 0 || spans.status[span] >= firstErrorStatus;
  const doneNs = callAnswersOf(trace).get(span) ?? spans.endNs.at(span);
  return { name, isEffect: true, isUncertain, doneNs: doneNs || Infinity };
}

/** `fetch` resolves before the body has arrived. */
const callAnswersOf = oncePerTrace(
  (trace) =>
    new Map(
      observationsOf(trace, 'callAnswered').map(({ task, callNs, timeNs }) => [
        callStartedAt(trace, trace.tasks.thread[task], callNs),
        timeNs,
      ]),
    ),
);

/** As the name of its attempts. */
export function nameOfSentJob({ fact }: Send): string {
  return [fact.channel, fact.name].filter(Boolean).join('/');
}

function actionOfSend(trace: Trace, send: Send): Action {
  const { settled } = send;
  const job = nameOfSentJob(send);
  const isAccepted = settled !== undefined && settled.failure === '';
  return {
    name: translatableText('the adding of the job {0}', job),
    ...identify(trace, `job ${job}`, linesOfFact(trace, send.fact)),
    span: -1,
    isEffect: isAccepted && !settled.isDuplicate,
    doneNs: isAccepted ? settled.timeNs : Infinity,
  };
}

function identify(trace: Trace, shape: string, lines: Lines): Pick<Action, 'shape' | 'key' | 'lines'> {
  return { shape, lines, key: [shape, ...lines.map((line) => textOfLine(trace, line))].join(' ') };
}
