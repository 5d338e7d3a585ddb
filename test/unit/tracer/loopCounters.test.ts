// Counters that a thread samples about itself: the kinds on each platform, and the interval.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { noLimits, segmentFileName } from '../../../src/model/contract/launch.ts';
import { counterKinds } from '../../../src/model/vocabulary.ts';
import { Clock } from '../../../src/tracer/base/clock.ts';
import { LoopCounters } from '../../../src/tracer/features/eventLoop/loopCounters.ts';
import { Recorder } from '../../../src/tracer/recording/recorder.ts';
import { testManifest } from '../../support/recordStream.ts';
import { readLines, toText } from './recordLines.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'counters-'));
  writeManifest(folder, testManifest);
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Waits, and then reads the clock of the recorder, which sets the time of samples. */
async function pass(recorder: Recorder, ms: number): Promise<void> {
  const end = performance.now() + ms;
  while (performance.now() < end) await new Promise((resume) => setTimeout(resume, 5));
  recorder.clock.read();
}

async function record(platform: NodeJS.Platform, waits: readonly number[]): Promise<readonly string[]> {
  const place = { folder, runId: testManifest.runId, pid: 1, startNs: waits.length, threadId: platform.length };
  const recorder = new Recorder(place, new Clock(process.hrtime.bigint()), noLimits);
  const counters = new LoopCounters(recorder, platform);
  let nowNs = recorder.clock.time;
  vi.spyOn(recorder.clock, 'read').mockImplementation(() => nowNs);
  for (const ms of waits) {
    await pass(recorder, ms);
    nowNs += ms * 1e6;
    counters.sample();
  }
  recorder.end(0);
  return readLines(readFileSync(join(folder, segmentFileName({ ...place, fileIndex: 0 })))).map(toText);
}

const seriesOf = (lines: readonly string[]): readonly string[] =>
  lines.flatMap((line) => (line.startsWith('series ') ? [counterKinds[Number(line.split(' ')[1])]] : []));
const samplesOf = (lines: readonly string[]): readonly string[] => lines.filter((line) => line.startsWith('sample '));

describe('LoopCounters', () => {
  it('samples the event loop, the heap and its own CPU time on Linux, where the launcher samples the rest', async () => {
    const lines = await record('linux', [110]);
    expect(seriesOf(lines)).toEqual(['eventLoop', 'heap', 'running']);
    const [loop, heap] = samplesOf(lines).map((line) => Number(line.split(' ')[2]));
    expect(loop).toBeLessThanOrEqual(10_000);
    expect(heap).toBeGreaterThan(1e6);
  });

  it('also samples the CPU time and memory of its process on other platforms', async () => {
    const lines = await record('darwin', [110]);
    expect(seriesOf(lines)).toEqual(['eventLoop', 'heap', 'running', 'memory', 'running']);
    expect(Number(samplesOf(lines)[3].split(' ')[2])).toBeGreaterThan(10e6);
  });

  it('samples at most ten times per second', async () => {
    expect(samplesOf(await record('linux', [110, 0, 0, 1]))).toHaveLength(3);
  });

  it('does not change the last reading of the clock', async () => {
    const recorder = new Recorder(
      { folder, runId: testManifest.runId, pid: 2, startNs: 0, threadId: 0 },
      new Clock(process.hrtime.bigint()),
      noLimits,
    );
    const counters = new LoopCounters(recorder, 'linux');
    await pass(recorder, 110);
    const before = { time: recorder.clock.time, ran: recorder.clock.ran };
    counters.sample();
    expect({ time: recorder.clock.time, ran: recorder.clock.ran }).toEqual(before);
    recorder.end(0);
  });
});
