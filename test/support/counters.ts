// Segments with synthetic counters, as the launcher's sampler writes them.

import { type CounterKind, codeOf, counterKinds } from '../../src/model/vocabulary.ts';
import { RecordWriter } from '../../src/model/wire/recordWriter.ts';
import type { SegmentInput } from '../../src/replay/replay.ts';

interface SeriesToWrite {
  readonly kind: CounterKind;
  readonly pid: number;
  readonly osThread: number;
  readonly name?: string;
  /** One sample per millisecond. For a rate, each value is the mean of the previous millisecond. */
  readonly values: readonly number[];
}

const millisecond = 1e6;

/** The segment of a sampler with an interval of one millisecond. */
export function samplerSegment(list: readonly SeriesToWrite[]): SegmentInput {
  const writer = new RecordWriter(1 << 20);
  writer.sampler(JSON.stringify({ runId: 'test', startNs: 0, everyMs: 1 }));
  for (const { kind, pid, osThread, name } of list) writer.series(0, codeOf(counterKinds, kind), pid, osThread, name ?? '');
  const passes = Math.max(0, ...list.map(({ values }) => values.length));
  for (let pass = 0; pass < passes; pass++) {
    // In the sampler's order: first the series that ended after the previous pass, then the new samples.
    for (const [series, { values }] of list.entries()) if (pass === values.length) writer.seriesEnd(pass * millisecond, series + 1);
    for (const [series, { values }] of list.entries()) {
      if (pass < values.length) writer.sample((pass + 1) * millisecond, series + 1, values[pass]);
    }
  }
  writer.samplerEnd(passes * millisecond, JSON.stringify({ passes, costNs: 5, unsampledThreads: 0 }));
  return { frames: [{ payload: writer.output.payload.slice() }], cutBytes: 0 };
}
