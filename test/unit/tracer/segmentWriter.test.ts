// Segment files of a thread: gaps, rotation and limits, and the trace that can still be read.

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { pauseRecording, resumeRecording } from '../../../src/host/runFolder/pauseAndResume.ts';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { manifestFileName, noLimits, type RecordingLimits } from '../../../src/model/contract/launch.ts';
import type { RecordedRun } from '../../../src/model/stored/recordedRun.ts';
import { divideRun, excerptOf } from '../../../src/model/trace/excerpt.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { spanKinds } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { nodeDescriptors } from '../../../src/tracer/recording/openSegment.ts';
import { SegmentWriter } from '../../../src/tracer/recording/segmentWriter.ts';
import { site, testManifest } from '../../support/recordStream.ts';
import { checkTrace } from '../../support/traceInvariants.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ctrace-tmp-'));
  writeManifest(folder, testManifest);
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const second = 1e9;

/** A thread with simulated time. Each of its calls of `work` creates a promise, awaits and ends, which takes six records. */
class Thread {
  readonly segments: SegmentWriter;
  timeNs = 0;
  calls = 0;

  constructor(limits: RecordingLimits) {
    this.segments = new SegmentWriter({ folder, runId: testManifest.runId, pid: 1, startNs: 0, threadId: 0 }, limits, undefined);
    this.segments.writeHeader(0, JSON.stringify({ pid: 1, threadId: 0, name: 'app.ts', bufferBytes: 65_536 }));
    this.segments.applyPolicy(0);
    this.segments.makeRoom(100, 0);
    this.segments.writer.sourceFile('/app.ts', [site('async function', 'work', 1), site('await', 'work', 2)]);
  }

  /** Writes the records of `calls` calls, `everyNs` apart. */
  work(calls: number, everyNs: number): void {
    const { writer } = this.segments;
    for (let call = 0; call < calls; call++) {
      const at = (): number => {
        this.timeNs += everyNs;
        this.segments.applyPolicy(this.timeNs);
        // As in the recorder, only for a full frame, because each call checks the stack.
        if (writer.output.length > writer.output.limit) this.segments.makeRoom(0, this.timeNs);
        return this.timeNs;
      };
      at();
      writer.promise(0);
      writer.enter(at(), 1);
      const task = writer.state.tasks;
      writer.suspend(at(), task, 2, 0);
      writer.resume(at(), task);
      writer.exit(at(), task);
      writer.settle(at(), writer.promises);
      this.calls++;
    }
  }

  /** Ends the thread and the run. */
  endRun(): RecordedRun {
    this.segments.end(this.timeNs, 0);
    writeManifest(folder, { ...testManifest, ended: { atNs: this.timeNs, code: 0, signal: null } });
    const run = readRecordedRun(folder);
    expect(run.damage).toBeNull();
    return run;
  }

  end(): Trace {
    return traceOf(this.endRun());
  }
}

function traceOf({ manifest, threads }: RecordedRun): Trace {
  const trace = replay(manifest, threads);
  expect(checkTrace(trace)).toEqual([]);
  return trace;
}

function callsIn({ tasks, strings }: Trace): number {
  return Array.from(tasks.name, (name) => strings[name]).filter((name) => name === 'work').length;
}

function gapsIn({ spans }: Trace): number {
  return Array.from(spans.kind).filter((kind) => spanKinds[kind] === 'gap').length;
}

const recordsPerCall = 6;

describe('SegmentWriter', () => {
  it('drops records while recording is paused, and counts them', () => {
    const thread = new Thread(noLimits);
    thread.work(100, 1e6);
    pauseRecording(folder);
    thread.timeNs += second;
    thread.work(5000, 1e6);
    resumeRecording(folder);
    thread.timeNs += second;
    thread.work(70, 1e6);
    const trace = thread.end();
    expect(callsIn(trace)).toBe(170);
    expect([trace.header.dropped, trace.header.lost, gapsIn(trace)]).toEqual([5000 * recordsPerCall, 0, 1]);
    expect(trace.header.gaps).toEqual([expect.stringContaining(`${5000 * recordsPerCall} records between 1.601 s and 32.601 s`)]);
    expect(trace.threads[0].complete).toBe(false);
  });

  it('can be paused from the start to the end of a thread', () => {
    pauseRecording(folder);
    const thread = new Thread(noLimits);
    thread.work(300, 1e6);
    const trace = thread.end();
    // The record of the source file is dropped as well.
    expect([callsIn(trace), trace.header.dropped]).toEqual([0, 300 * recordsPerCall + 1]);
    expect(trace.threads[0].exitCode).toBe(0);
  });

  it('continues tasks and promises that began before or during a gap', () => {
    const thread = new Thread(noLimits);
    const { segments } = thread;
    const { writer } = segments;
    writer.promise(0);
    writer.enter(1e6, 1);
    writer.promise(0);
    writer.suspend(2e6, 2, 2, 2);
    pauseRecording(folder);
    segments.applyPolicy(second);
    writer.promise(0);
    writer.enter(second, 1);
    writer.suspend(second, 3, 2, 3);
    resumeRecording(folder);
    segments.applyPolicy(2 * second);
    writer.settle(2 * second, 2);
    writer.resume(2 * second + 1000, 2);
    writer.exit(2 * second + 2000, 2);
    writer.resume(2 * second + 3000, 3);
    writer.suspend(2 * second + 4000, 3, 2, 3);
    thread.timeNs = 3 * second;
    const trace = thread.end();
    const { waits } = trace;
    expect(callsIn(trace)).toBe(2);
    const wait = Array.from({ length: waits.count }, (_, at) => at).find((at) => waits.startNs.at(at) === 2e6)!;
    expect([waits.readyNs.at(wait), waits.wokenBy[wait] >= 0]).toEqual([2 * second, true]);
  });

  it('exceeds the rate limit by at most one frame', () => {
    const thread = new Thread({ ...noLimits, recordsPerSecond: 1000 });
    thread.work(10_000, 1e5);
    const trace = thread.end();
    const seconds = thread.timeNs / second;
    expect(trace.header.records).toBeLessThan((seconds + 1) * 1010);
    expect(callsIn(trace)).toBeGreaterThan(seconds * 150);
    expect(trace.header.dropped + callsIn(trace) * recordsPerCall).toBeGreaterThan(9_990 * recordsPerCall);
  });
});

describe('SegmentWriter, in several files', () => {
  it('keeps the last part of a thread at the size limit @variant', () => {
    const thread = new Thread({ ...noLimits, bytes: 1e6 });
    thread.work(50_000, 1e6);
    const size = readdirSync(folder).reduce((sum, name) => sum + readFileSync(join(folder, name)).length, 0);
    expect(size).toBeGreaterThan(0.75e6);
    expect(size).toBeLessThan(1.15e6);
    const files = readdirSync(folder);
    expect(files.length).toBeGreaterThan(1);
    expect(files).not.toContain('1-0-0.segment');
    const trace = thread.end();
    const calls = callsIn(trace);
    expect(calls * recordsPerCall + trace.header.dropped).toBeGreaterThanOrEqual(49_998 * recordsPerCall);
    expect(gapsIn(trace)).toBe(1);
    expect(trace.header.gaps).toEqual([expect.stringContaining('were dropped to keep the recording within its time or size limit')]);
    // No records are missing in the remaining part: every call has its two slices.
    expect(trace.slices.count).toBeGreaterThanOrEqual(calls * 2);
  });

  it('updates the time of a file before the next one exists, from when on the launcher may delete it', () => {
    const thread = new Thread({ ...noLimits, keepNs: second });
    thread.segments.flush();
    const first = join(folder, readdirSync(folder).find((name) => name !== manifestFileName)!);
    utimesSync(first, 0, 0);
    const { open } = nodeDescriptors;
    const timesMs = [];
    using _ = vi.spyOn(nodeDescriptors, 'open').mockImplementation((path, flags) => {
      timesMs.push(statSync(first).mtimeMs);
      return open(path, flags);
    });
    thread.segments.applyPolicy(second);
    expect(timesMs[0]).toBeGreaterThan(0);
    thread.endRun();
  });

  it('reads rotated files as one trace when none has been deleted', () => {
    const thread = new Thread({ ...noLimits, keepNs: 40 * second });
    thread.work(10_000, 1e6);
    expect(readdirSync(folder).length).toBeGreaterThan(4);
    const trace = thread.end();
    expect([callsIn(trace), trace.header.dropped, trace.header.gaps]).toEqual([10_000, 0, []]);
    expect(trace.threads[0].complete).toBe(true);
  });

  it('writes sections that can be read without the earlier ones', () => {
    const thread = new Thread({ ...noLimits, keepNs: 40 * second });
    thread.work(10_000, 1e6);
    const run = thread.endRun();
    const ranges = divideRun(run, 25_000);
    const traces = ranges.map((range) => traceOf(excerptOf(run, range)));
    expect(ranges.length).toBeGreaterThan(2);
    for (const [part, { header }] of traces.entries()) {
      expect(header.excerpt).toMatchObject({ fromNs: ranges[part].fromNs, runNs: thread.timeNs });
      expect([header.dropped, header.lostAtMost, header.gaps]).toEqual([0, 0, []]);
      expect(header.ended === null).toBe(part < ranges.length - 1);
    }
    // A call that continues in the next section is in both.
    const calls = traces.reduce((sum, trace) => sum + callsIn(trace), 0);
    expect(calls).toBeGreaterThanOrEqual(10_000);
    expect(calls).toBeLessThan(10_000 + ranges.length);
    expect(traces.at(-1)!.header.durationNs).toBe(thread.timeNs);
  });

  it('drops records at the size limit while no new file can be created @variant', () => {
    const next = join(folder, '1-0-0.1.segment');
    mkdirSync(next);
    const thread = new Thread({ ...noLimits, bytes: 2e6 });
    thread.work(100_000, 1e6);
    expect(statSync(join(folder, '1-0-0.segment')).size).toBeLessThan(2.5e5);
    rmSync(next, { recursive: true });
    thread.work(50_000, 1e6);
    const trace = thread.end();
    expect([gapsIn(trace), trace.header.lost]).toEqual([1, 0]);
    expect(callsIn(trace)).toBeGreaterThan(25_000);
    expect(trace.header.records + trace.header.dropped).toBeGreaterThanOrEqual(150_000 * recordsPerCall);
    expect(trace.header.gaps).toEqual([expect.stringContaining('no new one could be created')]);
  });

  it('writes no files to the folder of a later run with the same path', () => {
    const thread = new Thread({ ...noLimits, keepNs: 40 * second });
    thread.work(1000, 1e6);
    rmSync(folder, { recursive: true });
    mkdirSync(folder);
    thread.work(10_000, 1e6);
    writeManifest(folder, { ...testManifest, runId: 'a later run' });
    thread.work(10_000, 1e6);
    new Thread(noLimits).work(10, 1e6);
    expect(readdirSync(folder)).toEqual([manifestFileName]);
  });

  it('does not delete other files in the run folder', () => {
    writeFileSync(join(folder, 'notes.txt'), 'mine');
    const thread = new Thread({ ...noLimits, keepNs: 3600 * second, bytes: 1e5 });
    thread.work(50_000, 1e6);
    expect(readFileSync(join(folder, 'notes.txt'), 'utf8')).toBe('mine');
  });
});

describe('a thread that buffers its records and is killed', () => {
  function kill({ timeNs }: Thread): Trace {
    writeManifest(folder, { ...testManifest, ended: { atNs: timeNs, code: null, signal: 'SIGKILL' } });
    const { manifest, threads } = readRecordedRun(folder);
    return replay(manifest, threads);
  }

  // The second number fills several frames.
  it.each([1, 5000])('has lost none of %d calls that it made while buffering was suspended', (calls) => {
    const thread = new Thread(noLimits);
    thread.work(3, 1000);
    thread.segments.suspendBuffering();
    thread.work(calls, 1000);
    const { header, tasks } = kill(thread);
    expect([header.gaps, header.lostAtMost, tasks.count]).toEqual([[], 0, 1 + 3 + calls]);
  });

  it('may have lost its buffer after it has resumed buffering', () => {
    const thread = new Thread(noLimits);
    thread.segments.suspendBuffering();
    thread.segments.resumeBuffering();
    thread.work(3, 1000);
    const { header, tasks } = kill(thread);
    expect([header.lostAtMost, tasks.count]).toEqual([65_536, 1]);
  });
});
