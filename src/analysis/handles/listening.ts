// Recognizes servers: threads that listen for connections at the end of a trace.

import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { seenUntil } from '../traceEnd.ts';
import { handlesOpenDuring } from './openHandles.ts';

/** Only a server that user code has created counts. */
export function isListening(trace: Trace, thread: ThreadIndex): boolean {
  const endNs = seenUntil(trace, thread);
  return handlesOpenDuring(trace, thread, endNs, endNs).some(({ kind }) => kind === 'server');
}

export function hasListeningThread(trace: Trace): boolean {
  return trace.threads.some((_, thread) => isListening(trace, thread));
}
