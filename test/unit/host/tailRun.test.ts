// Following a run folder while it is written: new segments, completed frames, and the ways in which a run ends.

import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { makeRunId } from '../../../src/host/launch/prepareRun.ts';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { type RunUpdate, tailRun } from '../../../src/host/runFolder/tailRun.ts';
import { openFrame, segmentHeader, writeFrameHeader } from '../../../src/model/stored/segment.ts';
import { framed, makeTemporaryFolder, manifest, writeRunFolder } from './recordedFolder.ts';

const bytes = (...values: number[]): Uint8Array => Uint8Array.from(values);
const ended = { ...manifest, ended: { atNs: 5, code: 0, signal: null } };

function follow(folder: string) {
  const updates: RunUpdate[] = [];
  const presents: RunUpdate[] = [];
  const stop = tailRun(folder, (update) => (update.kind === 'present' ? presents : updates).push(update));
  onTestFinished(stop);
  const waitFor = (condition: () => boolean): Promise<void> => expect.poll(condition, { interval: 10 }).toBe(true);
  const frames = (segment: string) =>
    updates.flatMap((update) => (update.kind === 'frames' && update.segment === segment ? update.frames : []));
  const payloads = (segment: string): number[][] => frames(segment).map(({ payload }) => [...payload]);
  const end = () => updates.find((update) => update.kind === 'end');
  return { updates, presents, stop, waitFor, frames, payloads, end };
}

const name = '7-100-0.segment';

describe('tailRun', () => {
  it('reports the manifest first, then each frame once it is complete', async () => {
    const whole = framed(bytes(4, 5, 6));
    const folder = writeRunFolder([{ pid: 7, startNs: 100, frames: [bytes(1), bytes(2, 3)], rest: whole.subarray(0, 5) }]);
    const { updates, waitFor, payloads } = follow(folder);
    await waitFor(() => payloads(name).length === 2);
    expect(updates[0]).toEqual({ kind: 'manifest', manifest });
    appendFileSync(join(folder, name), whole.subarray(5, 9));
    await new Promise((resume) => setTimeout(resume, 150));
    expect(payloads(name)).toEqual([[1], [2, 3]]);
    appendFileSync(join(folder, name), whole.subarray(9));
    await waitFor(() => payloads(name).length === 3);
    expect(payloads(name)).toEqual([[1], [2, 3], [4, 5, 6]]);
  });

  it('reads a segment that is created later, in two writes', async () => {
    const folder = writeRunFolder([]);
    const { waitFor, payloads, updates } = follow(folder);
    await waitFor(() => updates.length === 1);
    writeFileSync(join(folder, name), segmentHeader().subarray(0, 3));
    await new Promise((resume) => setTimeout(resume, 130));
    appendFileSync(join(folder, name), Buffer.concat([segmentHeader().subarray(3), framed(bytes(9))]));
    await waitFor(() => payloads(name).length === 1);
    expect(updates.map(({ kind }) => kind)).toEqual(['manifest', 'frames']);
  });

  it('reports records as they are added to an open frame', async () => {
    const folder = writeRunFolder([]);
    const { waitFor, payloads, updates } = follow(folder);
    await waitFor(() => updates.length === 1);
    // A mapped file is larger than its records.
    const file = Buffer.alloc(4096);
    const show = (): void => writeFileSync(join(folder, name), file, { flag: 'r+' });
    writeFileSync(join(folder, name), file);
    file.set(segmentHeader());
    const write = (at: number, records: number, ...payload: number[]): void => {
      writeFrameHeader(file, at, payload.length, records);
      file.set(payload, at + 8);
      show();
    };
    write(8, openFrame | 2, 1, 2);
    await waitFor(() => payloads(name).length === 1);
    write(8, openFrame | 3, 1, 2, 3);
    await waitFor(() => payloads(name).length === 2);
    write(8, 3, 1, 2, 3, 0);
    write(20, openFrame | 1, 9);
    await waitFor(() => payloads(name).flat().includes(9));
    // The padding counts, because the view continues in the packed trace after as many bytes as it has got.
    expect(payloads(name)).toEqual([[1, 2], [3], [0], [9]]);
  });

  it('reports all frames before the end, with the number of incomplete bytes of each segment', async () => {
    const folder = writeRunFolder([{ pid: 7, startNs: 100, frames: [], rest: bytes(1, 2) }]);
    const { waitFor, end, frames } = follow(folder);
    await new Promise((resume) => setTimeout(resume, 30));
    const large = Array.from({ length: 3 }, (_, fill) => new Uint8Array(3 << 20).fill(fill));
    writeFileSync(join(folder, '8-1-0.segment'), Buffer.concat([segmentHeader(), ...large.map(framed)]));
    writeManifest(folder, ended);
    await waitFor(() => end() !== undefined);
    expect(frames('8-1-0.segment').map(({ payload }) => payload.length)).toEqual([3 << 20, 3 << 20, 3 << 20]);
    expect(end()).toMatchObject({
      how: 'ended',
      manifest: ended,
      cut: new Map([
        [name, 2],
        ['8-1-0.segment', 0],
      ]),
    });
  });

  it('reports that the folder was deleted', async () => {
    const folder = writeRunFolder([{ pid: 7, startNs: 100, frames: [bytes(1)] }]);
    const { waitFor, end, payloads } = follow(folder);
    await waitFor(() => payloads(name).length === 1);
    rmSync(folder, { recursive: true });
    await waitFor(() => end() !== undefined);
    expect(end()).toMatchObject({ how: 'gone', manifest });
  });

  it('reads frames that were written immediately before the folder was deleted', async () => {
    const folder = writeRunFolder([{ pid: 7, startNs: 100, frames: [bytes(1)] }]);
    const { waitFor, end, payloads } = follow(folder);
    await waitFor(() => payloads(name).length === 1);
    appendFileSync(join(folder, name), framed(bytes(2)));
    rmSync(folder, { recursive: true });
    await waitFor(() => end() !== undefined);
    expect(payloads(name)).toEqual([[1], [2]]);
  });

  it('continues when a segment file is damaged', async () => {
    const folder = writeRunFolder([{ pid: 7, startNs: 100, frames: [bytes(1)] }]);
    writeFileSync(join(folder, '8-1-0.segment'), 'something else altogether');
    const { updates, waitFor, payloads } = follow(folder);
    await waitFor(() => payloads(name).length === 1);
    expect(updates.find((update) => update.kind === 'damaged')).toMatchObject({
      segment: '8-1-0.segment',
      why: expect.stringContaining('TCSEG'),
    });
    appendFileSync(join(folder, name), framed(bytes(2)));
    await waitFor(() => payloads(name).length === 2);
  });

  it('reports a run as abandoned when its processes have ended without a final manifest, unless its launcher simulates it', async () => {
    // No process has this pid: it is above the maximum of the system.
    const folder = writeRunFolder([{ pid: 2 ** 30, startNs: 100, frames: [bytes(1)] }]);
    const stepped = writeRunFolder([{ pid: 5_000_010, startNs: 100, frames: [bytes(1)] }]);
    const machine = { ...manifest.machine, unsampled: 'the run is simulated' };
    writeManifest(stepped, { ...manifest, runId: makeRunId(), machine, savedNs: 200 });
    const startMs = performance.now();
    const clock = vi.spyOn(performance, 'now').mockReturnValue(startMs);
    onTestFinished(() => clock.mockRestore());
    const pollsAt = (ms: number) => {
      clock.mockReturnValue(startMs + ms);
      return new Promise((resume) => setTimeout(resume, 250));
    };
    const simulated = follow(stepped);
    await simulated.waitFor(() => simulated.presents.length > 0);
    const { waitFor, end, updates } = follow(folder);
    await waitFor(() => updates.some(({ kind }) => kind === 'frames'));
    await pollsAt(3000);
    expect(end()).toBeUndefined();
    await pollsAt(10_000);
    await waitFor(() => end() !== undefined);
    expect(end()).toMatchObject({ how: 'abandoned' });
    expect([simulated.end(), simulated.presents]).toMatchObject([undefined, [{ present: { savedNs: 200 } }]]);
  });

  it('reports a missing folder and an invalid manifest as unreadable', async () => {
    const nowhere = follow(join(makeTemporaryFolder(), 'nowhere'));
    await nowhere.waitFor(() => nowhere.end() !== undefined);
    expect(nowhere.end()).toMatchObject({ how: 'unreadable', manifest: null });
    const folder = join(makeTemporaryFolder(), 'run');
    mkdirSync(folder);
    writeFileSync(join(folder, 'run.json'), '{');
    const broken = follow(folder);
    await broken.waitFor(() => broken.end() !== undefined);
    expect(broken.end()).toMatchObject({ how: 'unreadable', why: expect.stringContaining('expected JSON') });
  });

  it('reports nothing after it was stopped', async () => {
    const folder = writeRunFolder([{ pid: 7, startNs: 100, frames: [bytes(1)] }]);
    const { updates, presents, waitFor, stop } = follow(folder);
    await waitFor(() => updates.length === 2);
    stop();
    const before = presents.length;
    appendFileSync(join(folder, name), framed(bytes(2)));
    await new Promise((resume) => setTimeout(resume, 250));
    expect([updates.length, presents.length]).toEqual([2, before]);
  });
});
