// The names, colors, bands and strips of threads.

import { describe, expect, it } from 'vitest';
import { grayHue, hueOfThread } from '../../../../src/layout/hue.ts';
import { defaultRowOptions, layoutRows } from '../../../../src/layout/rows.ts';
import type { BusyColumns } from '../../../../src/layout/threads/threadGeometry.ts';
import { layoutTile } from '../../../../src/layout/tile.ts';
import { TraceIndex } from '../../../../src/layout/traceIndex.ts';
import type { Trace } from '../../../../src/model/trace/trace.ts';
import { replay } from '../../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../../support/recordStream.ts';
import { syntheticTrace } from '../../../support/syntheticTrace.ts';
import { traceFromText } from '../../../support/traceFromText.ts';

/** The children of `app.ts` start in the opposite order of their creation. */
function programWith(id: 'threadId' | 'pid', names: readonly string[]): Trace {
  const children = names.map((name, at) => ({ name, [id]: 2 + at, startNs: 1_000 - at }));
  const segments = [{ name: 'app.ts', startNs: 0 }, ...children].map((header) => segmentOf({ pid: 1, ...header }, () => undefined));
  return replay(testManifest, segments);
}

function threadRows(trace: Trace, toggled: readonly number[] = []) {
  return layoutRows(new TraceIndex(trace), { ...defaultRowOptions, toggled }).rows.filter(({ kind }) => kind === 'thread');
}

function stripsOf(trace: Trace) {
  const index = new TraceIndex(trace);
  const toNs = trace.header.durationNs;
  return layoutTile(index, layoutRows(index, defaultRowOptions), { fromNs: 0, toNs, firstRow: 0, endRow: 13, nsPerPixel: toNs / 800 })
    .threads;
}

const labelsOf = (trace: Trace): string[] => threadRows(trace).map(({ label }) => label);
const areaOf = ({ from, to, share }: BusyColumns): number => share.reduce((sum, part, i) => sum + part * (to[i] - from[i]), 0);
const testFiles = Array.from({ length: 200 }, (_, at) => `${at}.test.ts`);

describe('threads', () => {
  it('are numbered in the order of their creation if they share a name, skipping names that are taken', () => {
    const trace = programWith('threadId', ['reader.ts', 'reader 2', 'reader.ts', 'app.ts', 'hash.ts']);
    expect(labelsOf(trace)).toEqual(['app.ts', 'reader 1', 'reader 2', 'reader 3', 'app 1', 'hash.ts']);
  });

  it('have a hue each if there are enough', () => {
    const rows = threadRows(programWith('threadId', ['a.ts', 'a.ts', 'b 1', 'b 2', 'app.ts']));
    expect(rows.map(({ hue }) => hue)).toEqual([0, 3, 4, 2, 5, 1]);
  });

  it('otherwise share a hue if they have the same file, or the same name apart from a number', () => {
    const rows = threadRows(programWith('threadId', ['a.ts', 'a.ts', 'a.ts', 'b 1', 'b 2', 'app.ts']));
    expect(rows.map(({ hue }) => hue)).toEqual([0, 3, 3, 3, 2, 2, 1]);
  });

  it('get their hues in the order in which a live view has seen them start, whichever process they are in', () => {
    const headers = [
      { name: 'app.ts', pid: 1, startNs: 0 },
      { name: 'reader.ts', pid: 1, threadId: 1, startNs: 2_000 },
      { name: 'api.ts', pid: 2, startNs: 1_000 },
    ];
    const trace = replay(
      testManifest,
      headers.map((header) => segmentOf(header, () => undefined)),
    );
    expect(threadRows(trace).map(({ label, hue }) => `${label} ${hue}`)).toEqual(['app.ts 0', 'reader.ts 2', 'api.ts 1']);
  });

  it('never get gray or the hue of the main thread when hues are reused', () => {
    const trace = programWith('pid', testFiles);
    expect(trace.threads.filter((_, thread) => [0, grayHue].includes(hueOfThread(trace, thread)))).toHaveLength(1);
  });

  it('of one file fold into a band above 12 threads, which expands to lower strips', () => {
    const pool = (size: number): Trace => programWith('threadId', ['log.ts', ...Array(size).fill('reader.ts')]);
    expect(labelsOf(pool(10))).toHaveLength(12);
    expect(labelsOf(pool(11))).toEqual(['app.ts', 'log.ts', '11 workers']);
    const band = threadRows(pool(11))[2];
    const members = threadRows(pool(11), [band.key]).filter(({ level, height }) => level === 1 && height < band.height);
    expect(members).toHaveLength(11);
  });

  it('of 200 different test files fold into one band', () => {
    expect(labelsOf(programWith('pid', testFiles))).toEqual(['app.ts', '200 processes']);
  });
});

describe('a strip', () => {
  it.each([3, 20])('shows as much busy time as the slices have, with %i threads', (threads) => {
    const trace = syntheticTrace({ events: 8_000, processes: 1, threads });
    const [main, ...workers] = stripsOf(trace).map(({ busy }) => areaOf(busy));
    const drawnNs = main + (workers.reduce((sum, area) => sum + area) * (threads - 1)) / workers.length;
    const ranNs = trace.slices.endNs.toArray().reduce((sum, endNs, slice) => sum + endNs - trace.slices.startNs.at(slice), 0);
    expect(drawnNs / ranNs).toBeCloseTo(1, 2);
  });

  it('marks top-level code as loading until it calls an async function', () => {
    const [{ labels }] = stripsOf(traceFromText('app.ts: a1        enter(f)  exit(f)   a2'));
    expect(labels.map(({ texts }) => texts[1])).toEqual(['load app.ts', 'top-level code']);
    expect(labels[0].to).toBe(18_000);
  });

  it.each([
    [100, 'f ▸ g'],
    [1, 'f'],
  ])('names a call that takes %i µs only if it fills most of its caller', (length, name) => {
    const [{ labels }] = stripsOf(
      traceFromText(`A: init(s,TCPWRAP) before(s) enter(f) enter(g)${' '.repeat(length)}exit(g) exit(f) after(s)`),
    );
    expect(labels.map(({ texts }) => texts[1])).toContain(name);
  });

  it('colors only the part of a callback of Node.js in which user code ran', () => {
    const [{ busy, user }] = stripsOf(traceFromText('A: init(s,TCPWRAP) before(s) enter(f)  exit(f)   after(s)'));
    expect(areaOf(busy) - areaOf(user)).toBe(20_000);
  });
});

it.each([
  ['node --test app.ts', ['node --test', 'app.ts']],
  ['node app.ts --test', ['app.ts', 'app 1']],
])('the processes of "%s" are named %j', (command, names) => {
  const segments = [1, 2].map((pid) => segmentOf({ pid }, () => undefined));
  expect(labelsOf(replay({ ...testManifest, command: command.split(' ') }, segments))).toEqual(names);
});
