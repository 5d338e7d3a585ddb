// Recognizes traces whose critical path says nothing.

import type { Trace } from '../../model/trace.ts';
import { codeOf, spanKinds } from '../../model/vocabulary.ts';
import { testsOf } from '../tests.ts';

/** Whether the trace is a part of a run that continued, or its path is mostly a server's waits for clients. O(spans + messages). */
export function endsArbitrarily(trace: Trace): boolean {
  const { header, spans, messages } = trace;
  const { trigger, ended, excerpt } = header;
  if (trigger !== undefined && ended === null) return true;
  if (trigger !== undefined || excerpt !== null) return [...spans.kind].includes(codeOf(spanKinds, 'request'));
  const isCutShort = ended !== null && ended.code !== 0;
  return isCutShort && [...messages.serverPort].some((port) => port > 0) && testsOf(trace).length === 0;
}
