// Says where a thread was at level `watch`.

import { countBefore } from '../model/binarySearch.ts';
import type { SpanIndex } from '../model/indexes.ts';
import type { Trace } from '../model/trace.ts';
import { spanKinds } from '../model/vocabulary.ts';
import { oncePerTrace } from './oncePerTrace.ts';

/** Whether any part of a span lacks full detail. O(spans) once per trace, then O(log spans). */
export function isWatched(trace: Trace, span: SpanIndex): boolean {
  const { thread, startNs, endNs } = trace.spans;
  const own = watchSpansOf(trace)[thread[span]];
  const last = own[countBefore(own.length, (at) => !(startNs.at(own[at]) >= endNs.at(span))) - 1];
  return last !== undefined && !(endNs.at(last) <= startNs.at(span));
}

/** By thread, in order of time. */
const watchSpansOf = oncePerTrace(({ threads, spans }) => {
  const found = threads.map((): SpanIndex[] => []);
  for (let span = 0; span < spans.count; span++) if (spanKinds[spans.kind[span]] === 'watch') found[spans.thread[span]].push(span);
  return found.map((own) => own.sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b)));
});
