// The recorder: buffering, writing, retrying and counting lost records.

import { closeSync, ftruncateSync, mkdirSync, mkdtempSync, openSync, readFileSync, readSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { noLimits, type RecordingLimits } from '../../../src/model/contract/launch.ts';
import { readFrameHeader, segmentHeaderBytes } from '../../../src/model/stored/segment.ts';
import { Clock } from '../../../src/tracer/base/clock.ts';
import { PromiseStamp } from '../../../src/tracer/base/promiseStamp.ts';
import type { Mapping } from '../../../src/tracer/recording/mapping.ts';
import { Recorder } from '../../../src/tracer/recording/recorder.ts';
import { testManifest } from '../../support/recordStream.ts';
import { readLines, toText } from './recordLines.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'recorder-'));
  writeManifest(folder, testManifest);
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function recorderIn(own: string, limits: RecordingLimits = noLimits, mapping?: Mapping): Recorder {
  return new Recorder(
    { folder: own, runId: testManifest.runId, pid: 1, startNs: 2, threadId: 0 },
    new Clock(process.hrtime.bigint()),
    limits,
    mapping,
  );
}

/** A simulated memory mapping that writes each window to the file when it is replaced or unmapped. Allows `windows` windows. */
function simulatedMapping(windows: number): Mapping {
  const writeBacks = new Map<ArrayBuffer, () => void>();
  const unmap = (memory: ArrayBuffer): void => {
    writeBacks.get(memory)?.();
    writeBacks.delete(memory);
    new Uint8Array(memory).fill(0);
  };
  let rest = windows;
  return {
    open: (path, flags) => openSync(path, flags),
    close: closeSync,
    reserve: (length) => new ArrayBuffer(length),
    map(memory, file, start, length) {
      if (rest-- <= 0) throw new Error('ENOSPC');
      unmap(memory);
      ftruncateSync(file, start + length);
      readSync(file, new Uint8Array(memory), 0, length, start);
      writeBacks.set(memory, () => writeSync(file, new Uint8Array(memory), 0, length, start));
    },
    unmap,
  };
}

describe.each([1, 2, 100])('Recorder, with up to %d mapped windows', (windows) => {
  it('writes every record once, and switches to buffered writing when no window can be mapped', () => {
    const path = join(folder, '1-2-0.segment');
    const recorder = recorderIn(folder, noLimits, simulatedMapping(windows));
    expect(recorder.bufferBytes).toBe(0);
    const sites = Array.from({ length: 200 }, (_, i) => ({ kind: 1, name: 'f'.repeat(i), line: i + 1, column: 1 }));
    // Fewer than fill the first segment file.
    const calls = 200_000;
    for (let i = 0; i < calls; i++) {
      recorder.begin().enter(recorder.now(), i);
      if (i % 20_000 === 0) recorder.sourceFile('/file.ts', sites);
      if (i % 7_000 === 0) recorder.mark(0, 'x'.repeat(i % 16_000));
    }
    recorder.end(3);
    const lines = readLines(readFileSync(path));
    const entered = lines.filter(({ name }) => name === 'enter');
    expect(entered.every(({ fields }, i) => fields[0] === i)).toBe(true);
    expect([entered.length, lines.filter(({ name }) => name === 'sourceFile').length]).toEqual([calls, 10]);
    expect(lines.filter(({ name }) => name === 'buffering').map(toText)).toEqual(windows === 100 ? [] : ['buffering 65536']);
    expect(toText(lines.at(-1)!)).toBe('end 3 0');
    expect(recorder.hasUnwritten).toBe(false);
    // Records after the end are ignored.
    const written = readFileSync(path);
    for (let i = 0; i < calls; i++) recorder.begin().enter(recorder.now(), i);
    expect(readFileSync(path).equals(written)).toBe(true);
  });
});

describe('Recorder', () => {
  it('writes buffered records when no window can be mapped', () => {
    const path = join(folder, '1-2-0.segment');
    const recorder = recorderIn(folder, noLimits, simulatedMapping(0));
    expect(recorder.bufferBytes).toBe(65_536);
    recorder.begin().enter(recorder.now(), 1);
    recorder.end(0);
    expect(readLines(readFileSync(path)).map(toText)).toEqual(['enter 1', 'end 0 0']);
  });

  it('writes any number of records in frames', () => {
    const path = join(folder, '1-2-0.segment');
    const recorder = recorderIn(folder);
    for (let i = 0; i < 50_000; i++) recorder.begin().enter(recorder.now(), i);
    recorder.end(3);
    const lines = readLines(readFileSync(path)).map(toText);
    expect(lines).toHaveLength(50_001);
    expect([lines[0], lines[49_999], lines[50_000]]).toEqual(['enter 0', 'enter 49999', 'end 3 0']);
  });

  it('writes records that are larger than its buffer, and truncates long texts', () => {
    const path = join(folder, '1-2-0.segment');
    const recorder = recorderIn(folder);
    recorder.begin().enter(recorder.now(), 1);
    const sites = Array.from({ length: 20_000 }, (_, i) => ({ kind: 1, name: `function${i}`, line: i + 1, column: 1 }));
    expect(recorder.sourceFile('/big.ts', sites)).toBe(1);
    expect(recorder.sourceFile('/next.ts', sites.slice(0, 2))).toBe(20_001);
    recorder.mark(0, 'x'.repeat(1e6));
    recorder.end(0);
    const lines = readLines(readFileSync(path));
    expect(lines.map((line) => line.name)).toEqual(['enter', 'sourceFile', 'sourceFile', 'mark', 'end']);
    expect(lines[1].fields[1]).toEqual(sites);
    expect(String(lines[3].fields[1])).toHaveLength(16_384);
  });

  it('keeps records that it could not write, and writes them later', () => {
    const path = join(folder, 'later', '1-2-0.segment');
    const recorder = recorderIn(join(folder, 'later'));
    for (let i = 0; i < 8000; i++) recorder.begin().enter(recorder.now(), i);
    recorder.flush();
    // The timer must not wake an idle program again and again.
    expect(recorder.hasUnwritten).toBe(false);
    mkdirSync(join(folder, 'later'));
    writeManifest(join(folder, 'later'), testManifest);
    recorder.end(0);
    const lines = readLines(readFileSync(path)).map(toText);
    expect(lines).toHaveLength(8001);
    expect(lines.at(-1)).toBe('end 0 0');
  });

  it('counts lost records, and still writes the exit code and the time of the end', () => {
    const path = join(folder, 'later', '1-2-0.segment');
    const recorder = recorderIn(join(folder, 'later'));
    const records = 200_000; // more than the recorder keeps in memory
    for (let i = 0; i < records; i++) recorder.begin().enter(recorder.now(), i);
    mkdirSync(join(folder, 'later'));
    writeManifest(join(folder, 'later'), testManifest);
    recorder.end(5);
    const lines = readLines(readFileSync(path));
    expect(lines.map(({ name }) => name)).toEqual(['checkpoint', 'end']);
    expect(lines[0].fields[0]).toMatchObject({ records, lost: records, tasks: records + 1 });
    expect(toText(lines[1])).toBe(`end 5 ${records}`);
    expect(Math.abs(lines[1].timeNs! - recorder.clock.time)).toBeLessThan(2);
  });

  it('writes each string once', () => {
    const path = join(folder, '1-2-0.segment');
    const recorder = recorderIn(folder);
    expect([recorder.intern('Timeout'), recorder.intern('TickObject'), recorder.intern('Timeout')]).toEqual([1, 2, 1]);
    recorder.end(0);
    expect(readLines(readFileSync(path)).map(toText)).toEqual(['string Timeout', 'string TickObject', 'end 0 0']);
  });

  it('writes the start of a reaction before the next record', () => {
    const path = join(folder, '1-2-0.segment');
    const recorder = recorderIn(folder);
    recorder.begin().promise(0);
    recorder.startReaction(new PromiseStamp(Promise.resolve(), 1));
    recorder.enter(9);
    recorder.end(0);
    expect(readLines(readFileSync(path)).map(toText)).toEqual(['promise 0', 'reactionStart 1', 'enter 9', 'end 0 0']);
  });

  it('writes pending records before any other record', () => {
    const path = join(folder, '1-2-0.segment');
    const recorder = recorderIn(folder);
    expect([recorder.promise(), recorder.promise()]).toEqual([1, 2]);
    expect(recorder.promises).toBe(2);
    recorder.enter(9);
    recorder.resumeBeforeInstantProbe(2);
    recorder.suspend(2, 9, 0);
    recorder.resumeBeforeInstantProbe(2);
    recorder.exitBeforeSettle(2);
    recorder.end(0);
    const lines = readLines(readFileSync(path)).map(toText);
    expect(lines).toEqual(['promise 0', 'promise 0', 'enter 9', 'resume 2', 'suspend 2 9 0', 'resume 2', 'exit 2', 'end 0 0']);
  });

  it('combines the records of an async function that ends immediately after it resumed', () => {
    const path = join(folder, '1-2-0.segment');
    const recorder = recorderIn(folder);
    const settles = recorder.promise();
    for (const [time, write] of [
      [10, () => recorder.enter(1)],
      [20, () => recorder.suspend(2, 2, 0)],
      [30, () => recorder.resumeBeforeInstantProbe(2)],
      [30, () => recorder.exitBeforeSettle(2)],
      [30, () => recorder.settle(settles)],
    ] as const) {
      recorder.clock.time = time;
      write();
    }
    recorder.flush();
    const bytes = readFileSync(path);
    expect(readFrameHeader(bytes, segmentHeaderBytes)?.payloadBytes).toBe(3 + 5 + 4);
    const lines = readLines(bytes).map(toText);
    expect(lines).toEqual(['promise 0', 'enter 1', 'suspend 2 2 0', 'resume 2', 'exit 2', 'settle 1']);
  });
});
