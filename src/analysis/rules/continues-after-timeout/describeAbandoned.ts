// Words the findings about work that went on after its caller had given up.

import { taskCode } from '../../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { isDeepSource, isUserCall } from '../../../model/userCode.ts';
import type { AbandonedWork } from '../../abandoned/abandonedWork.ts';
import { momentClauses } from '../../abandoned/describeGiveUp.ts';
import type { Operation } from '../../abandoned/effects.ts';
import type { GiveUpKind } from '../../abandoned/giveUp.ts';
import { laterCallsOf } from '../../abandoned/secondRuns.ts';
import { isCall, isPendingAt, waitFrom } from '../../abandoned/taskFacts.ts';
import { withExplanation } from '../../beneath/explainWait.ts';
import { nearestUserCode, type UserCode } from '../../blocks/nearestUserCode.ts';
import { callerOf } from '../../calls/outgoingCalls.ts';
import { type Evidence, findingId, relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../../findings/rule.ts';

const cancelOnClose = translatableText(
  'Abort a signal when the response closes, and pass it to this work. If the work must finish, make it safe to run twice.',
);
export const suggestions: Readonly<Record<GiveUpKind, TranslatableText>> = {
  timeout: translatableText('Cancel the work at the timeout with an AbortSignal, or make it safe to run twice.'),
  abort: translatableText('Pass the signal to each wait of this work, and check it before each write.'),
  disconnect: cancelOnClose,
  close: cancelOnClose,
  expiry: translatableText('Give the job more time, or stop its work when it expires. Make it safe to run twice.'),
  cancel: translatableText('Stop this work when the call is cancelled. If the work must finish, make it safe to run twice.'),
};

export function describeAbandoned(trace: Trace, work: AbandonedWork): Found {
  const { giveUp, wait, effect, retry, isHarmful } = work;
  const { waits, tasks, strings } = trace;
  const call = work.workers.find(({ task }) => isCall(trace, task))?.task ?? -1;
  const started = starterOf(trace, work, call);
  const waiting = sourceLocation(trace, waits.source[wait] ?? 0);
  const acting = effect === null ? null : lineOf(trace, effect);
  const outermost = work.workers[0]?.task ?? -1;
  const hasBegunEffect = effect !== null && effect.startNs > giveUp.atNs;
  const location =
    (retry === null ? null : started?.location) ??
    (hasBegunEffect ? acting : null) ??
    waiting ??
    started?.location ??
    sourceLocation(trace, tasks.source[outermost] ?? 0);
  const actor = subjectOf(trace, work, call);
  const name = actor < 0 ? (started?.name ?? '') : strings[tasks.name[actor]];
  const isOperation = actor < 0 && work.operations.length > 0 && !hasBegunEffect && work.callerWait < 0;
  const subject = isOperation ? trace.strings[trace.spans.name[work.operations[0].span]] : capitalizedFunctionName(name);
  const related: Found['related'] = [
    ...at(acting, translatableText('This took effect after the caller had given up')),
    ...at(waiting, translatableText('This wait was not cancelled')),
    ...relatedAt(trace, drivingLine(trace, work, call), translatableText('This line kept the work going')),
    ...relatedAt(trace, timerInPackage(trace, work), translatableText('This timer of a package was not cancelled')),
    ...relatedAt(trace, giveUp.source, translatableText('The caller gave up here')),
    ...at(started?.location, translatableText('The work was started here')),
    ...at(retry && lineOfRetry(trace, retry), translatableText('The call was repeated here')),
  ];
  return {
    id: findingId('continuesAfterTimeout', location, name),
    severity: isHarmful ? 'warning' : 'information',
    name,
    location,
    count: 1,
    message: sentencesOf(trace, work, subject, call).reduce((all, each) => translatableText('{0} {1}', all, each)),
    suggestion: suggestionFor(work, call),
    evidence: evidenceOf(trace, work, call),
    related: related.filter((each) => each.location.file !== location?.file || each.location.line !== location.line),
    explains: symptomsOf(trace, work),
  };
}

/** A program that has a signal is not told to create one, and a call of a package that has got it is not told to pass it. */
function suggestionFor({ giveUp }: AbandonedWork, call: TaskIndex): TranslatableText {
  const hasSignal = giveUp.kind === 'abort' || giveUp.isOfSignal === true;
  if (!hasSignal) return suggestions[giveUp.kind];
  const isInPackage = call < 0 && giveUp.caller >= 0;
  return isInPackage ? translatableText('The signal did not stop this operation at once. Make it safe to run twice.') : suggestions.abort;
}

function at(location: SourceLocation | null | undefined, message: TranslatableText): Found['related'] {
  return location ? [{ location, message }] : [];
}

/** Where the outermost call was waiting while a call below it began the effect. Otherwise 0. */
function drivingLine(trace: Trace, { giveUp, effect }: AbandonedWork, call: TaskIndex): SourceIndex {
  if (call < 0 || effect === null || effect.startNs <= giveUp.atNs || effect.task === call) return 0;
  return trace.waits.source[waitFrom(trace, call, effect.startNs)] ?? 0;
}

/** With `--deep`: the line of the timer that fired last of those that were set at the moment. Otherwise 0. */
function timerInPackage(trace: Trace, { giveUp, workers, untilNs }: AbandonedWork): SourceIndex {
  const { kind, source, settledNs } = trace.tasks;
  const timers = workers.map(({ task }) => task).filter((task) => kind[task] === taskCode.timer && isDeepSource(trace, source[task]));
  const fired = timers.filter((task) => isPendingAt(trace, task, giveUp.atNs) && settledNs.at(task) <= untilNs);
  return source[fired.sort((a, b) => settledNs.at(b) - settledNs.at(a))[0]] ?? 0;
}

function starterOf(trace: Trace, work: AbandonedWork, call: TaskIndex): UserCode | null {
  const { caller, spans } = work.giveUp;
  if (caller >= 0) return nearestUserCode(trace, caller, startOf(trace, work, call));
  return spans.length > 0 ? callerOf(trace, spans[0]) : null;
}

function startOf({ tasks, spans }: Trace, { giveUp }: AbandonedWork, call: TaskIndex): number {
  if (giveUp.tasks.includes(call)) return tasks.createdNs.at(call);
  return giveUp.spans.length > 0 ? spans.startNs.at(giveUp.spans[0]) : tasks.createdNs.at(giveUp.tasks[0]);
}

/** The outermost call if it has run twice, and otherwise the innermost one that was pending at the moment and has led to the effect. */
function subjectOf(trace: Trace, { giveUp, workers, retry, effect, wait }: AbandonedWork, call: TaskIndex): TaskIndex {
  if (retry !== null && giveUp.request < 0) return call;
  const inner = effect !== null && effect.startNs > giveUp.atNs ? effect.task : trace.waits.task[wait];
  let worker = workers.find(({ task }) => task === inner) ?? null;
  while (worker?.creator && !(isCall(trace, worker.task) && isPendingAt(trace, worker.task, giveUp.atNs))) worker = worker.creator;
  if (worker !== null && isCall(trace, worker.task)) return worker.task;
  if (call >= 0) return call;
  // Without an async function, the work is that of reactions and timers.
  const callback = workers.find(({ task }) => isUserCall(trace, task) && (giveUp.request >= 0 || task === inner));
  return callback?.task ?? -1;
}

function lineOf(trace: Trace, { source, task, startNs }: Operation): SourceLocation | null {
  return sourceLocation(trace, source) ?? nearestUserCode(trace, task, startNs).location;
}

function lineOfRetry(trace: Trace, { kind, index }: Evidence): SourceLocation | null {
  const { parent, createdNs } = trace.tasks;
  return kind === 'task' ? nearestUserCode(trace, parent[index], createdNs.at(index)).location : callerOf(trace, index).location;
}

function sentencesOf(trace: Trace, work: AbandonedWork, subject: TranslatableText | string, call: TaskIndex): readonly TranslatableText[] {
  const { giveUp, effect, retry, wait, callerWait, operations } = work;
  const moment = momentClauses[giveUp.kind];
  const length = { ns: work.untilNs - giveUp.atNs };
  const sentences: TranslatableText[] = [];
  if (effect !== null && effect.startNs > giveUp.atNs) {
    const values = [subject, effect.name, { ns: effect.startNs - giveUp.atNs }, moment] as const;
    sentences.push(
      effect.kind === 'write'
        ? translatableText('{0} wrote to {1} {2} after {3}.', ...values)
        : translatableText('{0} sent {1} {2} after {3}.', ...values),
    );
  } else {
    const first = translatableText('{0} went on for {1} after {2}.', subject, length, moment);
    sentences.push(wait < 0 ? first : withExplanation(trace, first, wait));
    if (effect !== null)
      sentences.push(translatableText('{0} was already in progress, and succeeded.', trace.strings[trace.spans.name[effect.span]]));
  }
  const later = operations.filter(({ startNs, span }) => startNs > giveUp.atNs && span >= 0);
  if (later.length > 1) {
    const last = trace.strings[trace.spans.name[later.at(-1)!.span]];
    sentences.push(
      translatableText('In all, it sent {0} more commands or requests, and the last one was {1}.', { count: later.length }, last),
    );
  }
  const fileWrites = operations.filter(({ startNs, span }) => startNs > giveUp.atNs && span < 0);
  if (fileWrites.length > 1)
    sentences.push(translatableText('It wrote to a file {0} times after that moment.', { count: fileWrites.length }));
  if (callerWait >= 0) sentences.push(translatableText('Its caller still had to wait for it.'));
  const isCalledAgain = giveUp.kind === 'timeout' && giveUp.request < 0 && call >= 0 && laterCallsOf(trace, giveUp, call).length > 0;
  if (retry !== null) sentences.push(translatableText('It ran concurrently with its retry.'));
  else if (isCalledAgain) sentences.push(translatableText('The same function was called again before it had ended.'));
  return sentences;
}

function evidenceOf(trace: Trace, work: AbandonedWork, call: TaskIndex): readonly Evidence[] {
  const { giveUp, wait, effect, retry, operations, workers } = work;
  const span = (effect ?? operations[0])?.span ?? -1;
  const rows: readonly Evidence[] = [
    ...(effect !== null && effect.startNs > giveUp.atNs ? [rowOf(trace, effect)] : []),
    { kind: 'wait', index: wait },
    { kind: 'task', index: call },
    { kind: 'span', index: span },
    { kind: 'span', index: giveUp.request },
    ...(retry === null ? [] : [retry]),
  ];
  const known = rows.filter(({ index }) => index >= 0);
  const distinct = [...new Map(known.map((row) => [`${row.kind} ${row.index}`, row])).values()];
  return distinct.length > 0 ? distinct : [{ kind: 'task', index: workers[0].task }];
}

/** The write of a file has no span, so its row is the wait for it. */
function rowOf(trace: Trace, { span, task, startNs, isBlocking }: Operation): Evidence {
  if (span >= 0) return { kind: 'span', index: span };
  return isBlocking || !isCall(trace, task) ? { kind: 'task', index: task } : { kind: 'wait', index: waitFrom(trace, task, startNs) };
}

/** A wait that nobody needs is not one to make shorter. */
function symptomsOf(trace: Trace, { giveUp, workers, callerWait, operations }: AbandonedWork): readonly Evidence[] {
  const calls = workers.filter(({ task }) => isCall(trace, task));
  const waits = calls.flatMap(({ task }) => [...waitsOf(trace, task)].filter((wait) => wait >= waitFrom(trace, task, giveUp.atNs)));
  const spans = [giveUp.request, ...operations.map(({ span }) => span)];
  const rows = [
    ...[callerWait, ...waits].map((index): Evidence => ({ kind: 'wait', index })),
    ...spans.map((index): Evidence => ({ kind: 'span', index })),
  ];
  return rows.filter(({ index }) => index >= 0);
}
