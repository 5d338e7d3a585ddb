// The saved state of a server, on disks that lose power, have no space, or break.

import assert from 'node:assert/strict';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Entry } from '../src/core/messages.ts';
import type { SavedState, Write } from '../src/core/state.ts';
import { type Disk, realDisk } from '../src/storage/disk.ts';
import { Storage } from '../src/storage/storage.ts';
import { useFakeClock } from './support/fakeClock.ts';
import { FaultyDisk } from './support/faultyDisk.ts';

const snapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0, members: { a: '' }, state: '' };
const initial: SavedState = { currentTerm: 0, votedFor: null, snapshot, entries: [] };
const entry = (index: number, command: string): Entry => ({ index, term: 1, kind: 'command', command });
const entries = (...list: Entry[]): Write => ({ kind: 'entries', entries: list });

const opened: Storage[] = [];

function createFolder(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), 'raft-'));
  t.after(async () => {
    // Windows can refuse to remove open files.
    for (const storage of opened.splice(0)) await storage.close();
    rmSync(folder, { recursive: true });
  });
  return folder;
}

async function open(folder: string, disk: Disk = realDisk, failed: (error: unknown) => void = assert.ifError) {
  const storage = new Storage(disk, folder, failed);
  opened.push(storage);
  const saved = await storage.open(() => initial);
  const write = (...writes: Write[]) => new Promise<void>((resolve) => storage.write(writes, resolve));
  return { storage, saved, write };
}

test('a server that starts again finds its vote and its log, and new entries have replaced old ones', async (t) => {
  const folder = createFolder(t);
  const { write, storage } = await open(folder);
  await write({ kind: 'vote', currentTerm: 1, votedFor: 'b' }, entries(entry(1, 'x'), entry(2, 'old'), entry(3, 'old')));
  await write(entries(entry(2, 'new')));
  await storage.close();
  const { saved } = await open(folder);
  assert.deepEqual(saved, { currentTerm: 1, votedFor: 'b', snapshot, entries: [entry(1, 'x'), entry(2, 'new')] });
});

test('a snapshot replaces everything before it', async (t) => {
  const folder = createFolder(t);
  const { write } = await open(folder);
  await write(entries(entry(1, 'x'), entry(2, 'y')));
  const state: SavedState = { currentTerm: 2, votedFor: null, snapshot: { ...snapshot, lastIncludedIndex: 1, state: 'x' }, entries: [] };
  await write(entries(entry(3, 'z')), { kind: 'snapshot', ...state }, entries(entry(2, 'after')));
  assert.deepEqual((await open(folder)).saved, { ...state, entries: [entry(2, 'after')] });
  assert.doesNotMatch(readFileSync(join(folder, 'raft.log'), 'utf8'), /"z"/);
});

test('a snapshot is confirmed when it is on disk under the name of the log, and no file is open while it is renamed', async (t) => {
  const steps: string[] = [];
  const disk: Disk = {
    ...realDisk,
    open(path) {
      const file = realDisk.open(path);
      const note = (step: string) => void steps.push(`${step} ${basename(path)}`);
      note('open');
      return { ...file, sync: () => file.sync().then(() => note('sync')), close: () => [file.close(), note('close')] };
    },
    rename: (from, to) => [realDisk.rename(from, to), steps.push('rename')],
  };
  const { write } = await open(createFolder(t), disk);
  steps.length = 0;
  await write({ kind: 'snapshot', ...initial });
  assert.equal(
    steps.join(', '),
    'open raft.log.new, sync raft.log.new, close raft.log.new, close raft.log, rename, open raft.log, sync raft.log',
  );
});

test('a snapshot is saved although another program has the log open for a while', async (t) => {
  useFakeClock(t);
  const folder = createFolder(t);
  const { write } = await open(folder);
  const reader = openSync(join(folder, 'raft.log'), 'r');
  await Promise.all([write({ kind: 'snapshot', ...initial, currentTerm: 7 }), sleep(300).then(() => closeSync(reader))]);
  assert.equal((await open(folder)).saved.currentTerm, 7);
});

test('all writes of one turn and all that arrive while the disk is busy are saved together', async (t) => {
  const disk = new FaultyDisk();
  const { write } = await open(createFolder(t), disk);
  const syncsBefore = disk.syncs;
  const writeAll = (...indexes: number[]) => Promise.all(indexes.map((index) => write(entries(entry(index, 'x')))));
  await writeAll(1, 2, 3);
  assert.equal(disk.syncs - syncsBefore, 1);
  const first = writeAll(4);
  await null;
  const others = [writeAll(5), writeAll(6)];
  await Promise.all([first, ...others]);
  assert.equal(disk.syncs - syncsBefore, 3);
});

test('a power cut within a write loses this write and nothing else', async (t) => {
  const folder = createFolder(t);
  const disk = new FaultyDisk();
  const { write } = await open(folder, disk, () => {});
  await write(entries(entry(1, 'saved')));
  void write(entries(entry(2, 'lost')));
  await null;
  disk.cutPower(20);
  const again = await open(folder);
  assert.deepEqual(again.saved.entries, [entry(1, 'saved')]);
  assert.match(readFileSync(join(folder, 'raft.log'), 'latin1'), /saved.*\n$/);
  await again.write(entries(entry(2, 'new')));
  assert.deepEqual((await open(folder)).saved.entries, [entry(1, 'saved'), entry(2, 'new')]);
});

test('a power cut within a snapshot leaves everything as it was', async (t) => {
  const folder = createFolder(t);
  const disk = new FaultyDisk();
  const { write } = await open(folder, disk, () => {});
  await write(entries(entry(1, 'saved')));
  void write({ kind: 'snapshot', ...initial, snapshot: { ...snapshot, lastIncludedIndex: 1, state: 'saved' } });
  await null;
  disk.cutPower(20);
  assert.deepEqual((await open(folder)).saved.entries, [entry(1, 'saved')]);
});

test('damage before the last write is refused, with its place', async (t) => {
  const folder = createFolder(t);
  const { write } = await open(folder);
  await write(entries(entry(1, 'first')));
  await write(entries(entry(2, 'second')));
  const path = join(folder, 'raft.log');
  const text = readFileSync(path, 'latin1');
  writeFileSync(path, text.replace('first', 'fIrst'));
  await assert.rejects(open(folder), { message: new RegExp(`raft.log is damaged at byte ${text.indexOf('\n') + 1}\\.`) });
  assert.match(readFileSync(path, 'latin1'), /second/);
});

test('damage to the length of a write or to its line break is refused, too', async (t) => {
  const folder = createFolder(t);
  const { write } = await open(folder);
  for (let index = 1; index <= 3; index++) await write(entries(entry(index, 'command')));
  const path = join(folder, 'raft.log');
  const lines = readFileSync(path, 'latin1').split('\n');
  const [snapshot, first, second, third] = lines;
  for (const damaged of [`${first}!${second}`, `${first!.replace(' ', ' 99')}\n${second}`]) {
    writeFileSync(path, `${snapshot}\n${damaged}\n${third}\n`);
    await assert.rejects(open(folder), { message: new RegExp(`raft.log is damaged at byte ${snapshot!.length + 1}\\.`) });
  }
});

test('nothing is saved after the disk has failed once', async (t) => {
  useFakeClock(t);
  const folder = createFolder(t);
  const disk = new FaultyDisk();
  const failed = Promise.withResolvers<unknown>();
  const { storage } = await open(folder, disk, failed.resolve);
  const saved: string[] = [];
  disk.isBroken = true;
  storage.write([entries(entry(1, 'x'))], () => saved.push('x'));
  assert.match(`${await failed.promise}`, /input\/output error/);
  disk.isBroken = false;
  storage.write([entries(entry(2, 'y'))], () => saved.push('y'));
  await sleep(50);
  assert.deepEqual(saved, []);
});

test('writes wait while the disk is full, and leave no trace of the attempt', async (t) => {
  useFakeClock(t);
  const folder = createFolder(t);
  const disk = new FaultyDisk();
  const { storage, write } = await open(folder, disk);
  disk.freeBytes = 20;
  const written = write(entries(entry(1, 'x')));
  await sleep(50);
  assert.equal(storage.isFull, true);
  assert.deepEqual((await open(folder)).saved.entries, []);
  disk.freeBytes = 1000;
  await written;
  assert.equal(storage.isFull, false);
  assert.deepEqual((await open(folder)).saved.entries, [entry(1, 'x')]);
});
