// The entry of the bundle with the formats of other tools, which only `import` and `export` load.

import { hash } from 'node:crypto';
import { type OtlpBatch, otlpBatches } from '../../interchange/otlp.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { Trace } from '../../model/trace/trace.ts';

export { exportChrome } from '../../interchange/chrome.ts';
export { exportShiviz } from '../../interchange/shiviz.ts';
export { importPath } from './importPath.ts';
export { sendOtlp } from './sendOtlp.ts';

export function batchesOf(trace: Trace, range: TimeRange): Iterable<OtlpBatch> {
  return otlpBatches(trace, range, (text) => hash('sha256', text));
}

/** As the file exporters of OpenTelemetry write it: one request in each line. */
export function* exportOtlp(trace: Trace, range: TimeRange): Generator<string, boolean> {
  let hasEvents = false;
  for (const { request } of batchesOf(trace, range)) {
    hasEvents = true;
    yield `${JSON.stringify(request)}\n`;
  }
  return hasEvents;
}
export { setAudience } from '../../model/texts/audience.ts';
