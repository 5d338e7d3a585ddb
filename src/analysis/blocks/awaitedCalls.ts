// Names the call that a wait was for, as the source writes it.

import { coroutineCodes } from '../../model/codes.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { aggregateOfWait } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { aggregateModes } from '../../model/vocabulary.ts';
import { wordsOfCall } from './writtenCalls.ts';

/** The words of the awaited call, or else as {@link awaitedCall}, or else the call that the source awaits. */
export function awaitedText(trace: Trace, wait: WaitIndex): string | null {
  const awaited = trace.waits.awaited[wait];
  const words = coroutineCodes.has(trace.tasks.kind[awaited]) ? wordsOfCall(trace, awaited) : '';
  if (words !== '') return words.endsWith(')') ? words : `${words}()`;
  const { awaitedName } = factsAt(trace, trace.waits.source[wait]);
  return awaitedCall(trace, wait) ?? (awaitedName === undefined ? null : `${awaitedName}()`);
}

/** `load()` or `Promise.all()`; null if the wait was for neither an async function nor several promises. */
export function awaitedCall(trace: Trace, wait: WaitIndex): string | null {
  const { waits, tasks, strings, aggregates } = trace;
  const awaited = waits.awaited[wait];
  if (coroutineCodes.has(tasks.kind[awaited]) && tasks.source[awaited] !== 0) return `${strings[tasks.name[awaited]]}()`;
  const mode = aggregateModes[aggregates.mode[aggregateOfWait(trace, wait)]];
  return mode === undefined ? null : `Promise.${mode}()`;
}
