// Writes a segment as fast as it can, with the writer of the tracer. Arguments: the folder of a run, its id, the write mode, and a count.

import { join } from 'node:path';
import { noLimits } from '../../src/model/contract/launch.ts';
import { loadAddon } from '../../src/tracer/recording/loadAddon.ts';
import { SegmentWriter } from '../../src/tracer/recording/segmentWriter.ts';

const [folder, runId, mode, count] = process.argv.slice(2);
const { addon } = mode === 'mapped' ? loadAddon(join(import.meta.dirname, '../../dist/preload.cjs'), folder) : {};
const segments = new SegmentWriter({ folder, runId, pid: 1, startNs: 0, threadId: 0 }, noLimits, addon);
const { writer } = segments;
segments.writeHeader(0, '{}');
segments.flush();
process.stdout.write('started');
process.stdin.resume().on('end', () => {
  for (let time = 1; time <= Number(count); time++) {
    if (writer.output.length > writer.output.limit) segments.makeRoom(0, time);
    writer.enter(time, time % 20_000);
    // A small frame is written into the zeros that the file already has.
    if (time % 701 === 0) segments.flush();
  }
  segments.end(Number(count), 0);
});
