// A law: however a run ends, its live view then equals the opened file. Stored runs are written again in pieces, under a fake clock.

import { appendFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { followTrace } from '../../../src/extension/editor/followTrace.ts';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { claimRun } from '../../../src/host/runFolder/supervisor.ts';
import { packRun } from '../../../src/host/traces/packRun.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { segmentFileName } from '../../../src/model/contract/launch.ts';
import { formatVersion } from '../../../src/model/stored/container.ts';
import type { RecordedThread } from '../../../src/model/stored/recordedRun.ts';
import { segmentHeader } from '../../../src/model/stored/segment.ts';
import { ignoredRecords, RecordReader } from '../../../src/model/wire/readRecords.ts';
import { root } from '../../e2e/support/runs.ts';
import { storedPathOf } from '../../support/storedRuleTraces.ts';
import { isThorough } from '../../support/thorough.ts';
import { framed, makeTemporaryFolder } from '../host/recordedFolder.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] }));
afterEach(() => void vi.useRealTimers());

const fixtures = join(root, 'test/fixtures');
const pieceCount = 4;

/** The bytes of a segment with short frames, in pieces that end within a frame. */
function piecesOf({ frames }: RecordedThread): Uint8Array[] {
  const reader = new RecordReader();
  const parts = [segmentHeader()];
  for (const { payload } of frames) {
    for (let from = 0, to = 0; from < payload.length; from = to) {
      to = reader.read(payload, ignoredRecords, from, Math.min(payload.length, from + 200));
      parts.push(framed(payload.subarray(from, to)));
    }
  }
  const bytes = Buffer.concat(parts);
  const size = Math.ceil(bytes.length / pieceCount);
  return Array.from({ length: pieceCount }, (_, at) => bytes.subarray(at * size, (at + 1) * size));
}

/** Plays the program and the launcher of a stored run. The last thread writes first, so the indexes differ from those of the file. */
function playRun(stored: string) {
  const { manifest, threads } = readRecordedRun(stored);
  const file = join(makeTemporaryFolder(), 'run.ctrace');
  const folder = `${file}-run`;
  // No process has such a pid.
  const pathOf = (thread: number) => join(folder, segmentFileName({ pid: 2 ** 30, startNs: thread, threadId: thread, fileIndex: 0 }));
  const pieces = threads.map(piecesOf);
  const last = { ...manifest, convertedFrom: undefined, version: formatVersion };
  mkdirSync(folder);
  writeManifest(folder, { ...last, ended: undefined, untraced: undefined, endlessStalls: undefined, trigger: undefined });
  return {
    file,
    folder,
    write(thread: number): void {
      appendFileSync(pathOf(thread), pieces[thread].shift() ?? '');
    },
    order: [...threads.keys()].toReversed(),
    addEmptySegment: () => writeFileSync(pathOf(threads.length), ''),
    end: () => writeManifest(folder, last),
    pack(): void {
      writeFileSync(file, Buffer.concat([...packRun(readRecordedRun(folder))]));
      rmSync(folder, { recursive: true });
    },
  };
}

/** Like a tab, it advances after each notification, and opens a new source when it is told to. */
function openTab(file: string) {
  const tab = { source: undefined, opened: 0, isLive: false };
  const onOpen = (create, isLive: boolean): void => {
    const source = create();
    Object.assign(tab, { source, isLive, opened: tab.opened + 1 });
    source.onChange?.(({ live }) => {
      if (tab.source === source) tab.isLive = live;
      void source.advance();
      void source.rows(defaultRowOptions);
    });
  };
  onTestFinished(followTrace(file, onOpen, (error) => expect.fail(String(error))));
  return tab;
}

/** These fields hold indexes of rows, which depend on the order in which threads are read. */
const indexFields = new Set(['numbering', 'index', 'key', 'rowKeys', 'lane', 'thread', 'slowest', 'span']);

async function contentOf({ source }: ReturnType<typeof openTab>): Promise<unknown> {
  await source.whenComplete();
  const content = {
    overview: await source.overview(),
    rows: (await source.rows(defaultRowOptions)).rows,
    findings: await source.findings(),
    story: await source.runStory(),
  };
  return JSON.parse(JSON.stringify(content, (name, value) => (indexFields.has(name) ? undefined : value)));
}

async function pass(ms: number): Promise<void> {
  await vi.advanceTimersByTimeAsync(ms);
  await setImmediate();
}

type Run = ReturnType<typeof playRun>;
const writeRest = (run: Run): void => run.order.forEach(run.write);

/** Each starts before the last piece of each thread is written, and ends before the run is packed. */
const endings: Readonly<Record<string, (run: Run, tab: ReturnType<typeof openTab>) => Promise<void>>> = {
  async 'is read before it is packed'(run) {
    writeRest(run);
    run.addEmptySegment();
    run.end();
    await pass(200);
  },
  async 'is packed between two polls'(run) {
    writeRest(run);
    run.end();
  },
  async 'waits long for its busy launcher'(run, tab) {
    claimRun(run.folder);
    writeRest(run);
    await pass(6000);
    expect(tab.isLive).toBe(true);
    run.end();
    await pass(200);
  },
  async 'is abandoned, and adopted later'(run, tab) {
    writeRest(run);
    await pass(6000);
    expect(tab.isLive).toBe(false);
    run.end();
  },
  async 'has a process that writes after the end'(run) {
    run.end();
    await pass(200);
    writeRest(run);
  },
};
const keepsItsView = ['is read before it is packed', 'is packed between two polls', 'waits long for its busy launcher'];

const allStored = (): string[] =>
  ['rules', 'recorded', 'editor']
    .flatMap((folder) => readdirSync(join(fixtures, folder), { recursive: true }).map((name) => join(fixtures, folder, name)))
    .filter((path) => path.endsWith('.ctrace') && !path.endsWith('invalid.ctrace'));
const nameOf = (path: string): string => path.slice(fixtures.length + 1);
const usual = ['closed-by-peer/example.ts', 'deadlock/example.ts'].map(storedPathOf);
const cases = [
  ...usual.flatMap((path) => Object.keys(endings).map((ending) => [nameOf(path), ending])),
  ...(isThorough ? allStored() : []).map((path) => [nameOf(path), keepsItsView[0]]),
];

it.each(cases)('the live view of %s equals the opened file if the run %s', async (name, ending) => {
  const run = playRun(join(fixtures, name));
  const tab = openTab(run.file);
  for (let piece = 1; piece < pieceCount; piece++) {
    for (const thread of run.order) {
      run.write(thread);
      await pass(100);
    }
  }
  await tab.source.runStory();
  await endings[ending](run, tab);
  run.pack();
  await pass(500);
  expect(await contentOf(tab)).toEqual(await contentOf(openTab(run.file)));
  expect(tab.isLive).toBe(false);
  if (keepsItsView.includes(ending)) expect(tab.opened).toBe(1);
});
