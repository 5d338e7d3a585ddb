// What the product may delete, and what it refuses to.

import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { removeRunFolder } from '../../../src/host/runFolder/runFolder.ts';
import { findUnpackedRun } from '../../../src/host/runFolder/unpackedRun.ts';
import { runFolderOf } from '../../../src/host/traces/traceOnDisk.ts';
import { claimUnused, removeOwn, truncateOwn } from '../../../src/ownFiles/ownFiles.ts';

/** Creates the files in a new folder, and returns a function that makes a path in it. */
function withFiles(...files) {
  const root = mkdtempSync(join(tmpdir(), 'trace-concurrency-test-'));
  for (const file of files) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), 'mine');
  }
  return (path) => `${root}/${path}`;
}

it.each([
  ['build.ctrace', 'build.ctrace'],
  ['build.ctrace-run', 'build.ctrace-run/run.json'],
  ['ctrace-tmp-a1b2c3/copy', 'ctrace-tmp-a1b2c3/copy/data'],
  ['2026-11-21T09-15-30-server', '2026-11-21T09-15-30-server/run.json'],
])('deletes %s', (path, file) => {
  const at = withFiles(file);
  removeOwn(at(path));
  expect(existsSync(at(path))).toBe(false);
});

it.each([
  ['build', 'build/run.json'],
  ['folder.ctrace', 'folder.ctrace/data'],
  ['trace-concurrency/src', 'trace-concurrency/src/main.ts'],
  ['.trace-concurrency/notes.txt', '.trace-concurrency/notes.txt'],
  ['2026-11-21T09-15-30-backup', '2026-11-21T09-15-30-backup/data'],
  ['a.ctrace-run/../data', 'data'],
])('refuses %s', (path, file) => {
  const at = withFiles(file, 'a.ctrace-run/run.json');
  expect(() => removeOwn(at(path))).toThrow('was not made by Trace Concurrency');
  removeRunFolder(at(path));
  expect(existsSync(at(file))).toBe(true);
});

it('follows no link out of its own folder, or in place of it', () => {
  const at = withFiles('volume/log', 'a.ctrace-run/run.json');
  for (const link of ['a.ctrace-run/data', 'b.ctrace-run']) {
    symlinkSync(at('volume'), at(link));
    expect(() => removeOwn(at(`${link}/log`))).toThrow('was not made');
  }
  symlinkSync(at('volume/log'), at('a.ctrace-run/log'));
  expect(() => truncateOwn(at('a.ctrace-run/log'), 0)).toThrow('ELOOP');
  for (const folder of ['a.ctrace-run', 'b.ctrace-run/']) removeOwn(at(folder));
  expect(readFileSync(at('volume/log'), 'utf8')).toBe('mine');
});

it('deletes under an ordinary name only what was claimed while it was unused', () => {
  const at = withFiles('app/old', 'volume/moved');
  expect(['app/old', 'app/new', 'app/moved'].map(at).map(claimUnused)).toEqual([false, true, true]);
  writeFileSync(at('app/new'), '');
  removeOwn(at('app/new'));
  expect(existsSync(at('app/new'))).toBe(false);
  expect(() => removeOwn(at('app/old'))).toThrow('was not made');
  renameSync(at('app'), at('former'));
  symlinkSync(at('volume'), at('app'));
  expect(() => removeOwn(at('app/moved'))).toThrow('was not made');
});

it.each(['build', 'build.ctrace-run'])('finds the run in %s by its trace', (folder) => {
  const at = withFiles(`${folder}/run.json`, 'build/index.html');
  const found = [runFolderOf(at('build.ctrace')), findUnpackedRun(at('build.ctrace'))?.folder];
  expect(found).toEqual([at(folder), at(folder)]);
});
