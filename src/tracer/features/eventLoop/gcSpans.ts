// Records garbage collections as spans.

import { constants, PerformanceObserver, performance } from 'node:perf_hooks';
import { codeOf, spanKinds } from '../../../model/vocabulary.ts';
import { guarded } from '../../base/guard.ts';
import { symbolOf } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';

const elapsedMs: () => number = performance.now.bind(performance);
const gc: number = codeOf(spanKinds, 'gc');

const names: Readonly<Record<number, string>> = {
  [constants.NODE_PERFORMANCE_GC_MINOR]: 'minor',
  [constants.NODE_PERFORMANCE_GC_MAJOR]: 'major',
  [constants.NODE_PERFORMANCE_GC_INCREMENTAL]: 'incremental',
  [constants.NODE_PERFORMANCE_GC_WEAKCB]: 'weak callbacks',
};

interface GcEntry {
  readonly entryType: string;
  readonly startTime: number;
  readonly duration: number;
  readonly detail?: { readonly kind?: number };
}

export const garbageCollections: Feature = { name: 'garbage collections', level: 'watch', start: installGcSpans };

/**
 * Uses a performance observer, but takes the entries from its internal method `kMaybeBuffer`. The observer's callback would run
 * in an immediate, which the program could see, and which would keep the process running for another turn of the event loop.
 * Node.js versions without that method get no spans. Collections are reported in a later turn.
 */
function installGcSpans({ recorder, contract, isSimulated }: Tracer): void {
  // Each step causes garbage collections, so a debugger that steps through their observer would never get to its end.
  if (contract.isDebugged || isSimulated) return;
  const bufferMethod = symbolOf(PerformanceObserver.prototype, 'kMaybeBuffer');
  if (bufferMethod === undefined) return;
  const observer = new PerformanceObserver(() => {});
  Object.defineProperty(observer, bufferMethod, { value: (entry: GcEntry) => guarded('the event loop', () => record(recorder, entry)) });
  observer.observe({ entryTypes: ['gc'] });
}

function record(recorder: Recorder, entry: GcEntry): void {
  if (entry.entryType !== 'gc') return;
  const startedAgoNs = (elapsedMs() - entry.startTime) * 1e6;
  recorder.clock.keepingReading(() => recorder.span(gc, startedAgoNs, entry.duration * 1e6, names[entry.detail?.kind ?? 0] ?? ''));
}
