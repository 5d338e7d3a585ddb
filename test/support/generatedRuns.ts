// Recorded runs of any length, for tests of how they are loaded.

import type { RecordedRun, RecordedThread } from '../../src/model/stored/recordedRun.ts';
import type { RecordWriter } from '../../src/model/wire/recordWriter.ts';
import { recordedBytes, site, testManifest } from './recordStream.ts';

/** A recording in which each frame contains a thousand calls of `f`, with two records per call. */
export function longRun(frameCount: number): RecordedRun {
  const ends: number[] = [];
  const bytes = recordedBytes({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1)]);
    for (let call = 0; call < frameCount * 1_000; call++) {
      records.enter(call * 10, 1);
      records.exit(call * 10 + 5, call + 2);
      if (call % 1_000 === 999) ends.push(records.output.payload.length);
    }
  });
  const frames = ends.map((end, at) => ({ records: 2_000, payload: bytes.slice(at === 0 ? 0 : ends[at - 1], end) }));
  return { manifest: testManifest, threads: [{ frames, cutBytes: 0 }], damage: null };
}

/** A run in which one worker runs after the other, 100 ns each. `addRecords` can add some after its call. */
export function runOfWorkers(count: number, addRecords = (_records: RecordWriter, _startNs: number): void => {}): RecordedRun {
  const threads = Array.from({ length: count }, (_, index): RecordedThread => {
    const startNs = index * 100;
    const payload = recordedBytes({ threadId: index, startNs }, (records) => {
      records.sourceFile('/app/app.ts', [site('async function', 'f', 1)]);
      records.enter(startNs + 10, 1);
      records.exit(startNs + 20, 2);
      addRecords(records, startNs);
      records.end(startNs + 99, 0, 0);
    });
    return { frames: [{ records: 10, payload, startNs }], cutBytes: 0, endNs: startNs + 99 };
  });
  return { manifest: { ...testManifest, ended: { atNs: count * 100, code: 0, signal: null } }, threads, damage: null };
}
