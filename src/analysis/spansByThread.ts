// Lists the spans of some kinds for each thread.

import type { SpanIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { type SpanKind, spanKinds } from '../model/vocabulary.ts';
import { oncePerTrace } from './oncePerTrace.ts';

/** The function returns a list for each thread, in order of start. O(spans log spans) once per trace. */
export function spansByThread(...kinds: readonly SpanKind[]): (trace: Trace) => readonly (readonly SpanIndex[])[] {
  return oncePerTrace(({ threads, spans }) => {
    const found = threads.map((): SpanIndex[] => []);
    for (let span = 0; span < spans.count; span++) if (kinds.includes(spanKinds[spans.kind[span]])) found[spans.thread[span]].push(span);
    return found.map((own) => own.sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b)));
  });
}
