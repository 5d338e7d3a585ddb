// The committed recording of `media/sample`, as tables.
// To record it again, copy that folder and the Node.js binary to /tmp/sample, so that no path of your machine is in it, and run there:
// ./node <repository>/dist/cli.cjs run --out <repository>/test/fixtures/sample.ctrace crawler.ts

import { readFileSync } from 'node:fs';
import { readRun } from '../../src/model/stored/recordedRun.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { replay } from '../../src/replay/replay.ts';

export function sampleTrace(): Trace {
  const { manifest, threads } = readRun(readFileSync(new URL('../fixtures/sample.ctrace', import.meta.url)));
  return replay(manifest, threads);
}
