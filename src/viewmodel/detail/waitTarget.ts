// Describes what a task waited for: "waited 38.4 ms for the response 200".

import { arrivalThatWoke, describeQueue } from '../../analysis/account/queuedTime.ts';
import { readyFrom } from '../../analysis/account/readiness.ts';
import { isForCalls } from '../../analysis/attribution/libraryWaits.ts';
import { wakerOf } from '../../analysis/blocks/waitCauses.ts';
import { callOfWait, describeCallWait, describeParts } from '../../analysis/calls/callParts.ts';
import { reasonOfBackOff } from '../../analysis/calls/retries.ts';
import { minStepNs } from '../../analysis/causes/stepCollector.ts';
import { describePoolHolders } from '../../analysis/services/poolHolders.ts';
import { describeServiceWait, serviceWaitOf } from '../../analysis/services/serviceWaits.ts';
import { waitLength } from '../../analysis/time/selfTime.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { taskTraits } from '../../model/kinds/taskKinds.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { aggregateOfWait, keywordOfWait } from '../../model/trace/taskHistory.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import { type AggregateMode, aggregateModes, codeOf, eventKinds, taskKinds, waitReasons } from '../../model/vocabulary.ts';
import type { Phrase } from '../../protocol/timelineSource.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t, translatable, translateText } from '../../text/translate.ts';
import { describeDelay } from '../busyText.ts';
import { isInternalJob, sourcePhrases, taskPhrase, threadPhrase } from '../labels.ts';
import { translatePhrases } from '../translatePhrases.ts';
import { lockPhrases } from './lockTarget.ts';
import { messagePhrase, receivedMessage } from './messageLabel.ts';

const abort = codeOf(eventKinds, 'abort');

/** A stop in the debugger is stored as a wait, but it takes none of the trace's time, so no text gives its length. */
export function isDebuggerWait({ trace }: TraceIndex, wait: WaitIndex): boolean {
  return waitReasons[trace.waits.reason[wait]] === 'debugger';
}

/** `38.4 ms for the response 200 crawler.ts:52` */
export function describeWaitTarget(index: TraceIndex, wait: WaitIndex): Phrase[] {
  const { waits } = index.trace;
  const target = waitTargetPhrases(index, wait);
  return [
    ...(isDebuggerWait(index, wait) ? target : translatePhrases('{0} {1}', formatDuration(waitLength(index.trace, wait)), target)),
    ...sourcePhrases(index.trace, waits.source[wait]),
  ];
}

/** `It waited for the response 200.` */
export function waitSentence(index: TraceIndex, wait: WaitIndex): Phrase[] {
  if (isDebuggerWait(index, wait)) return [{ text: t('The debugger paused it here.') }];
  const target = waitTargetPhrases(index, wait);
  const { trace } = index;
  const [endNs, readyNs] = [trace.waits.endNs.at(wait), readyFrom(trace, wait)];
  if (Number.isNaN(endNs)) return translatePhrases('It is waiting {0}.', target);
  const isMostlyReady = endNs - readyNs > Math.max(minStepNs, readyNs - trace.waits.startNs.at(wait));
  const delay = isMostlyReady ? describeDelay(trace, trace.tasks.thread[trace.waits.task[wait]], readyNs, endNs) : null;
  if (delay !== null) return translatePhrases('It waited {0}, but mostly for its thread, which {1}.', target, delay);
  const service = serviceWaitOf(trace, wait);
  const holders = service && describePoolHolders(trace, service);
  return [...translatePhrases('It waited {0}.', target), ...(holders ? [{ text: ` ${translateText(holders.message)}` }] : [])];
}

/** Names the message, task or timer that ended the wait; if it is unknown, the kind of wait. */
export function waitTargetPhrases(index: TraceIndex, wait: WaitIndex): Phrase[] {
  const { trace } = index;
  const { reason, awaited, task } = trace.waits;
  const lock = aggregateOfWait(trace, wait) < 0 ? lockPhrases(index, wait) : null;
  if (lock !== null) return lock;
  if (waitReasons[reason[wait]] === 'Atomics.wait') return atomicsWaitPhrases(index, wait);
  if (isDebuggerWait(index, wait)) return [{ text: t('in the debugger') }];
  const aggregate = aggregateOfWait(trace, wait);
  const service = serviceWaitOf(trace, wait);
  if (aggregate >= 0 && (service === null || isForCalls(trace, wait))) return aggregatePhrases(index, aggregate);
  if (service !== null)
    return translatePhrases(service.basis === 'recorded' ? translatable('for {0}') : translatable('probably for {0}'), {
      text: translateText(describeServiceWait(trace, service)),
      select: { kind: 'span', index: service.command.span },
    });
  const arrival = arrivalThatWoke(trace, wait);
  const message = arrival < 0 ? -1 : receivedMessage(index, arrival);
  const call = callOfWait(trace, wait);
  if (call !== null && (message < 0 || describeParts(call) !== null))
    return translatePhrases(call.basis === 'recorded' ? translatable('for {0}') : translatable('probably for {0}'), {
      text: translateText(describeCallWait(trace, call)),
      select: { kind: 'span', index: call.call },
    });
  const answer = message < 0 ? null : messagePhrase(index, message, 'receiver');
  const queue = describeQueue(trace, wait, answer?.text);
  if (queue !== null) return [{ ...answer, text: translateText(queue) }];
  if (answer !== null) return translatePhrases('for {0}', answer);
  const backOff = reasonOfBackOff(trace, task[wait]) ?? reasonOfBackOff(trace, trace.events.task[wakerOf(trace, wait)]);
  if (backOff !== null) return translatePhrases('for the back-off after {0}', translateText(backOff));
  if (waitReasons[reason[wait]] === 'start' || waitReasons[reason[wait]] === 'next')
    return [{ text: t(taskTraits[taskKinds[trace.tasks.kind[task[wait]]]].waits) }];
  const waker = wakerOf(trace, wait);
  const wakingTask = waker < 0 ? -1 : trace.events.task[waker];
  // The promise callback of a library only passes on what has woken it.
  if (awaited[wait] >= 0 && !isInternalJob(trace, awaited[wait])) return translatePhrases('for {0}', taskPhrase(index, awaited[wait]));
  if (awaited[wait] >= 0 && wakingTask < 0)
    return translatePhrases('for {0}', { ...taskPhrase(index, awaited[wait]), text: t('a promise') });
  if (wakingTask >= 0 && trace.events.kind[waker] === abort) return translatePhrases('until {0} aborted it', taskPhrase(index, wakingTask));
  if (wakingTask >= 0 && wakingTask !== task[wait]) return translatePhrases('for {0}', taskPhrase(index, wakingTask));
  const keyword = keywordOfWait(trace, wait);
  return keyword === 'await' ? translatePhrases('for {0}', t('a promise')) : translatePhrases('at {0}', keyword);
}

/** Describes an `Atomics.wait`: `in Atomics.wait, until release #4 notified it`. */
function atomicsWaitPhrases(index: TraceIndex, wait: WaitIndex): Phrase[] {
  const { waits, events } = index.trace;
  const own = { text: t('in Atomics.wait') };
  if (Number.isNaN(waits.endNs.at(wait))) return [own];
  if (waits.wokenBy[wait] < 0) return translatePhrases('{0}, without being notified', own);
  const notify = events.cause[waits.wokenBy[wait]];
  if (notify < 0) return translatePhrases('{0} until it was notified', own);
  const waker = wakerOf(index.trace, wait);
  const task = waker < 0 ? -1 : events.task[waker];
  // Code outside of functions, such as the top level of a worker that is still loading, is named after its thread.
  const who = task < 0 ? threadPhrase(index.trace, threadOfEvent(index.trace, notify)) : taskPhrase(index, task);
  return translatePhrases('{0} until {1} notified it', own, who);
}

/** Maximum number of promises to name. The others are only counted. */
const maxNamed = 4;

const modeTexts: Readonly<Record<AggregateMode, string>> = {
  all: translatable('for all of {0}'),
  allSettled: translatable('for all of {0} to settle'),
  any: translatable('for the first of {0} to be fulfilled'),
  race: translatable('for the first of {0} to settle'),
};

/**
 * Describes a wait for several promises: "for the last of fetchPage #3, fetchPage #4 and a promise, which was fetchPage #4".
 * `row` is an index into the trace's table of aggregates.
 */
function aggregatePhrases(index: TraceIndex, row: number): Phrase[] {
  const { mode, wait } = index.trace.aggregates;
  return [...translatePhrases(modeTexts[aggregateModes[mode[row]]], memberPhrases(index, row)), ...deciderPhrases(index, row, wait[row])];
}

function memberPhrases(index: TraceIndex, row: number): Phrase[] {
  const { firstMember, memberTask } = index.trace.aggregates;
  const first = firstMember[row];
  const count = firstMember[row + 1] - first;
  if (count === 0) return [{ text: t('no promises') }];
  const named = count > maxNamed + 1 ? maxNamed : count;
  const phrases: Phrase[] = [];
  for (let at = 0; at < named; at++) {
    if (at > 0) phrases.push({ text: at === count - 1 ? ` ${t('and')} ` : ', ' });
    const task = memberTask[first + at];
    phrases.push(task < 0 ? { text: t('a promise') } : taskPhrase(index, task));
  }
  if (named < count) phrases.push({ text: ` ${t('and {0} more', formatCount(count - named))}` });
  return phrases;
}

/** Names the task that ended the wait, unless it is the waiting task itself. */
function deciderPhrases(index: TraceIndex, row: number, wait: WaitIndex): Phrase[] {
  const { waits, events, aggregates } = index.trace;
  const waker = wakerOf(index.trace, wait);
  const task = waker < 0 ? -1 : events.task[waker];
  if (task < 0 || task === waits.task[wait]) return [];
  const mode = aggregateModes[aggregates.mode[row]];
  const isLast = mode === 'all' || mode === 'allSettled';
  return translatePhrases(isLast ? translatable('; ended by {0}') : translatable(', which was {0}'), taskPhrase(index, task));
}
