// Recognizes traces whose critical path says nothing.

import type { Trace } from '../../model/trace.ts';
import { codeOf, spanKinds } from '../../model/vocabulary.ts';
import { testsOf } from '../tests.ts';
import { wasAnyThreadThrottled } from '../watchedTime.ts';

/**
 * Whether the trace is a part of a run that continued, its path is mostly a server's waits for clients, or it has only samples of a server's
 * work. O(spans + messages).
 */
export function endsArbitrarily(trace: Trace): boolean {
  const { header, spans, messages } = trace;
  const { trigger, ended, excerpt } = header;
  if (trigger !== undefined && ended === null) return true;
  const hasRequests = (): boolean => [...spans.kind].includes(codeOf(spanKinds, 'request'));
  if (trigger !== undefined || excerpt !== null) return hasRequests();
  if (wasAnyThreadThrottled(trace) && hasRequests()) return true;
  const isCutShort = ended !== null && ended.code !== 0;
  return isCutShort && [...messages.serverPort].some((port) => port > 0) && testsOf(trace).length === 0;
}
