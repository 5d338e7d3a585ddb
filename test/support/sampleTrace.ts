// The committed recording of a crawler with 31 pages, two worker threads and a server, as tables. Its source is an earlier `media/sample`.

import { readFileSync } from 'node:fs';
import { readRun } from '../../src/model/stored/recordedRun.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { replay } from '../../src/replay/replay.ts';

export function sampleTrace(): Trace {
  const { manifest, threads } = readRun(readFileSync(new URL('../fixtures/sample.ctrace', import.meta.url)));
  return replay(manifest, threads);
}
