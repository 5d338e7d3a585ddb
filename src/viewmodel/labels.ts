// Display names of tasks, threads and messages, and links to them.

import { wordsOfCall } from '../analysis/blocks/writtenCalls.ts';
import { threadName } from '../analysis/threadNames.ts';
import { inputLabels } from '../layout/calls/callInputs.ts';
import type { TraceIndex } from '../layout/traceIndex.ts';
import { taskTraits } from '../model/kinds/taskKinds.ts';
import { transportTraits } from '../model/kinds/transports.ts';
import type { MessageIndex, SliceIndex, SourceIndex, TaskIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { shortLocation, sourceLocation } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import { nameOf, taskKinds, transports } from '../model/vocabulary.ts';
import type { Phrase } from '../protocol/timelineSource.ts';
import { displayName } from '../text/displayName.ts';
import { formatCount } from '../text/format.ts';
import { t } from '../text/translate.ts';
import { taskKindLabel } from './kindLabels.ts';

/** A link to a source location: `crawler.ts:52`. Empty if the location is unknown. */
export function sourcePhrases(trace: Trace, source: SourceIndex, before: string = ' '): Phrase[] {
  const place = sourceLocation(trace, source);
  if (place === null) return [];
  const link = { text: shortLocation(place), source: place };
  return before === '' ? [link] : [{ text: before }, link];
}

/** `placeOrder({ id: 12, … }) → 1500`, or else as {@link writtenName}. A callback has other inputs in each `slice`. */
export function taskTitle(index: TraceIndex, task: TaskIndex, slice: SliceIndex = -1): string {
  return inputLabels(index.trace, task, slice)[0] ?? writtenName(index, task);
}

/** For sentences: {@link taskTitle} without the result. */
export function taskName(index: TraceIndex, task: TaskIndex): string {
  return inputLabels(index.trace, task)[1] ?? writtenName(index, task);
}

/** In a larger group, the words of most calls are unknown, so they can't identify one. */
const maxComparedCalls = 128;

/** `withdraw('ana', 70)`, with a number if other calls have the same words. Without words, as {@link numberedName}. */
function writtenName(index: TraceIndex, task: TaskIndex): string {
  const { trace } = index;
  const words = wordsOfCall(trace, task);
  if (words === '') return numberedName(index, task, hasTwinWithArguments(index, task) ? '(…)' : '');
  const group = index.groups.get(trace.tasks.lane[task]);
  // The group of an operation of Node.js has those of all lines.
  if (group === undefined || trace.tasks.source[task] === 0) return words;
  const isTwin = (other: TaskIndex): boolean => other !== task && wordsOfCall(trace, other) === words;
  const isAmbiguous = group.tasks.length > maxComparedCalls || Array.from(group.tasks).some(isTwin);
  return isAmbiguous ? `${words} #${formatCount(group.ordinalOf(task) + 1)}` : words;
}

/** A string that is long enough for a password is not recorded, so `brew('coffee')` becomes `brew(…) #2` beside `brew('tea')`. */
function hasTwinWithArguments({ trace, groups }: TraceIndex, task: TaskIndex): boolean {
  const twins = groups.get(trace.tasks.lane[task])?.tasks ?? [];
  if (twins.length > maxComparedCalls || trace.tasks.source[task] === 0) return false;
  return Array.from(twins).some((twin) => wordsOfCall(trace, twin).endsWith(')'));
}

/**
 * `fetchPage #12`: the task's name and its number among the tasks of the function on its thread. Without the number if it is the only one,
 * or if it is a promise callback, tick or microtask of Node.js or a library, whose number would mean nothing to the user.
 */
export function numberedName(index: TraceIndex, task: TaskIndex, inputs: string = ''): string {
  const name = displayName(index.trace.strings[index.trace.tasks.name[task]]) || taskKindLabel(index.trace.tasks.kind[task]);
  const group = index.groups.get(index.trace.tasks.lane[task]);
  return group === undefined || group.tasks.length === 1 || isInternalJob(index.trace, task)
    ? name
    : `${name}${inputs} #${formatCount(group.ordinalOf(task) + 1)}`;
}

export function isInternalJob({ tasks }: Trace, task: TaskIndex): boolean {
  return tasks.source[task] === 0 && taskTraits[taskKinds[tasks.kind[task]]].role === 'job';
}

export function taskPhrase(index: TraceIndex, task: TaskIndex): Phrase {
  return { text: taskTitle(index, task), select: { kind: 'task', index: task } };
}

export function threadPhrase(trace: Trace, thread: ThreadIndex): Phrase {
  return { text: threadName(trace, thread), select: { kind: 'lane', index: trace.threads[thread].lane } };
}

/** The message's name, such as `GET /item/17`; without a name, its transport. */
export function messageTitle(trace: Trace, message: MessageIndex): string {
  const { messages, strings } = trace;
  return strings[messages.name[message]] || t('{0} message', transportLabel(messages.transport[message]));
}

export function transportLabel(code: number): string {
  const transport = nameOf(transports, code);
  return transport === 'unknown' ? t('unknown') : t(transportTraits[transport].label);
}

export function plainText(phrases: readonly Phrase[]): string {
  return phrases.map(({ text }) => text).join('');
}
