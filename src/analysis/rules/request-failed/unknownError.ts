// Finds the places to look at for a request that has failed without a known error.

import { activityCode } from '../../../model/codes.ts';
import type { Observation } from '../../../model/facts/observations.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { SourceIndex, SpanIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import { factsAt, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { isCall } from '../../abandoned/taskFacts.ts';
import { findAncestor } from '../../ancestors.ts';
import { sourceOfCommand } from '../../attribution/commandCalls.ts';
import { commandsOf } from '../../attribution/commandFacts.ts';
import { tasksWithin } from '../../attribution/operationWork.ts';
import { startsOf } from '../../attribution/startedSpans.ts';
import { errorTextWithTable } from '../../errors/errorPath.ts';
import { errorsOfActivity, requestArrivedAt } from '../../errors/recordedErrors.ts';
import { type Finding, relatedAt } from '../../findings/finding.ts';
import { observationsOf } from '../../observations.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';

const maxOfEachKind = 3;

const failedCommands = oncePerTrace((trace) => {
  const failed = commandsOf(trace).filter(({ span }) => trace.spans.outcome[span] === activityCode.failed);
  return Map.groupBy(failed, ({ span }) => trace.spans.thread[span]);
});

/** The last function that has received the response, or else the last call that a framework has made for the request. 0 if unknown. */
export function handlerOf(trace: Trace, request: SpanIndex): SourceIndex {
  const { spans, tasks, waits } = trace;
  if (spans.source[request] !== 0) return spans.source[request];
  const calls = new Set([...tasksWithin(trace, request)].filter((task) => isCall(trace, task)));
  const isMiddleware = (call: TaskIndex): boolean =>
    [...waitsOf(trace, call)].some((wait) => factsAt(trace, waits.source[wait]).awaitedName === 'next');
  const isCalledByFramework = (call: TaskIndex): boolean => {
    const caller = findAncestor(trace, tasks.parent[call], (task) => calls.has(task));
    return caller < 0 || isMiddleware(caller);
  };
  return tasks.source[[...calls].findLast(isCalledByFramework) ?? -1] ?? 0;
}

/** The line of the user's code that has sent the status of a failed request; 0 if a framework has, or that is unknown. */
export function senderOfStatus(trace: Trace, request: SpanIndex): SourceIndex {
  const isOfRequest = ({ task, requestNs, isArrivalExact }: Observation<'failureSent'>): boolean =>
    requestArrivedAt(trace, trace.tasks.thread[task], requestNs, isArrivalExact) === request;
  return observationsOf(trace, 'failureSent').find(isOfRequest)?.source ?? 0;
}

/** Its last failed commands and handled errors. None of them is known to be the cause. */
export function otherFailuresOf(trace: Trace, request: SpanIndex): Finding['related'] {
  const { spans, strings } = trace;
  const endNs = spans.endNs.at(request);
  const isDuring = (span: SpanIndex): boolean => spans.startNs.at(request) <= spans.startNs.at(span) && spans.endNs.at(span) <= endNs;
  // The request for which a plugin sends a command is often unknown.
  const mayBeOwn = (span: SpanIndex): boolean => (startsOf(trace).get(span)?.owner?.span ?? request) === request;
  const commands = (failedCommands(trace).get(spans.thread[request]) ?? []).filter(({ span }) => isDuring(span) && mayBeOwn(span));
  const distinct = new Map(commands.map((command) => [`${spans.name[command.span]} ${spans.detail[command.span]}`, command]));
  const ofCommands = [...distinct.values()].slice(-maxOfEachKind).flatMap((command) => {
    const values = [strings[spans.name[command.span]], strings[spans.detail[command.span]]];
    // A plugin sends its commands without a line of the user.
    const location = sourceLocation(trace, sourceOfCommand(trace, command) || handlerOf(trace, request));
    return location === null ? [] : [{ location, message: translatableText('During this request, {0} failed ({1})', ...values) }];
  });
  const errors = errorsOfActivity(trace, request).filter(({ steps }) => steps[0].timeNs <= endNs);
  const ofErrors = errors
    .slice(-maxOfEachKind)
    .flatMap(({ thrownAt, facts }) =>
      relatedAt(trace, thrownAt, translatableText('During this request, your code handled {0}', errorTextWithTable(facts))),
    );
  return [...ofCommands, ...ofErrors];
}
