// The committed recording of `media/sample`, as tables.

import { readFileSync } from 'node:fs';
import { readRun } from '../../src/model/recordedRun.ts';
import type { Trace } from '../../src/model/trace.ts';
import { replay } from '../../src/replay/replay.ts';

export function sampleTrace(): Trace {
  const { manifest, threads } = readRun(readFileSync(new URL('../fixtures/sample.ctrace', import.meta.url)));
  return replay(manifest, threads);
}
