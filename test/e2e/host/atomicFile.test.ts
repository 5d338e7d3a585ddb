// Writing a file atomically: it appears complete or not at all.

import { execFileSync } from 'node:child_process';
import { closeSync, lstatSync, mkdirSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createVerifiedWriter, writePrivateFile } from '../../../src/host/files/atomicFile.ts';
import { makeTemporaryFolder } from '../../unit/host/recordedFolder.ts';

function* failing(): Generator<Uint8Array> {
  yield Buffer.from('half');
  throw new Error('no more');
}

it('writePrivateFile replaces an existing file', () => {
  const folder = makeTemporaryFolder();
  writeFileSync(join(folder, 'a'), 'CTRACE\r\nold');
  writePrivateFile(join(folder, 'a'), [Buffer.from('CTRACE\r\nnew '), Buffer.from('text')]);
  expect([readFileSync(join(folder, 'a'), 'utf8'), readdirSync(folder)]).toEqual(['CTRACE\r\nnew text', ['a']]);
});

it('writePrivateFile keeps the existing file and leaves no partial file when its input fails', () => {
  const folder = makeTemporaryFolder();
  writeFileSync(join(folder, 'a'), 'old');
  expect(() => writePrivateFile(join(folder, 'a'), failing())).toThrow('no more');
  expect([readFileSync(join(folder, 'a'), 'utf8'), readdirSync(folder)]).toEqual(['old', ['a']]);
});

it('writePrivateFile throws and leaves no partial file when the path is a folder', () => {
  const folder = makeTemporaryFolder();
  mkdirSync(join(folder, 'a', 'full'), { recursive: true });
  expect(() => writePrivateFile(join(folder, 'a'), [])).toThrow(/EISDIR|ENOTEMPTY|EEXIST|EPERM/);
  expect(readdirSync(folder)).toEqual(['a']);
});

it('writePrivateFile does not replace a pipe or a device', () => {
  const pipe = join(makeTemporaryFolder(), 'pipe');
  execFileSync('mkfifo', [pipe]);
  expect(() => writePrivateFile(pipe, [])).toThrow('expected a regular file, found a device or pipe');
  expect(lstatSync(pipe).isFIFO()).toBe(true);
});

it('createVerifiedWriter throws if the file does not contain what was written', () => {
  // Accepts all data, and contains none.
  const descriptor = openSync('/dev/null', 'r+');
  onTestFinished(() => closeSync(descriptor));
  expect(() => createVerifiedWriter(descriptor)(Buffer.from('lost'))).toThrow('byte 0: the file differs from what was written');
});
