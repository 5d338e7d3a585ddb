// Names and locations of run folders.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, linkSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { pauseRecording } from '../../../src/host/runFolder/pauseAndResume.ts';
import { listSegments, makeRunFolder, removeRunFolder, writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { readManifest } from '../../../src/host/traces/readRecordedRun.ts';
import { manifestFileName } from '../../../src/model/contract/launch.ts';
import { makeTemporaryFolder, manifest } from '../../unit/host/recordedFolder.ts';

const now = new Date(2026, 10, 21, 9, 15, 30);

describe.runIf(process.platform !== 'win32')('the folder of a run that came with a workspace', () => {
  it('can not make a reader open pipes, devices or other files', () => {
    const folder = makeTemporaryFolder();
    writeFileSync(join(folder, '1-1-0.segment'), '');
    symlinkSync('/dev/zero', join(folder, '2-1-0.segment'));
    execFileSync('mkfifo', [join(folder, '3-1-0.segment')]);
    expect(listSegments(folder).map(({ pid }) => pid)).toEqual([1]);
  });

  it('can not make pauseRecording empty another file', () => {
    const folder = makeTemporaryFolder();
    writeFileSync(join(folder, 'precious'), 'text');
    symlinkSync(join(folder, 'precious'), join(folder, 'paused'));
    pauseRecording(folder);
    expect(readFileSync(join(folder, 'precious'), 'utf8')).toBe('text');
  });
});

it.runIf(process.getuid?.() === 0)('writeManifest overwrites no file in a folder that was given to another user', () => {
  const folder = makeTemporaryFolder();
  chownSync(folder, 1, 1);
  writeFileSync(join(folder, 'precious'), 'text');
  linkSync(join(folder, 'precious'), join(folder, manifestFileName));
  mkdirSync(join(folder, `${manifestFileName}.part`));
  expect(() => writeManifest(folder, manifest)).toThrow();
  expect(readFileSync(join(folder, 'precious'), 'utf8')).toBe('text');
});

describe('makeRunFolder', () => {
  it('names the folder after the local time and the program, in a folder that Git ignores', () => {
    const cwd = makeTemporaryFolder();
    const place = makeRunFolder(cwd, undefined, 'src/my server.ts', now);
    expect(place.folder).toBe(join(cwd, '.trace-concurrency', '2026-11-21T09-15-30-my-server.ctrace-run'));
    expect(`${place.file}-run`).toBe(place.folder);
    expect(readFileSync(join(cwd, '.trace-concurrency', '.gitignore'), 'utf8')).toBe('*\n');
  });

  it('appends a number when another run of the same second has the name, running or finished', () => {
    const cwd = makeTemporaryFolder();
    const first = makeRunFolder(cwd, undefined, 'a.ts', now);
    const second = makeRunFolder(cwd, undefined, 'a.ts', now);
    const stem = first.file.replace(/\.ctrace$/, '');
    writeFileSync(`${stem}-3.ctrace`, '');
    const fourth = makeRunFolder(cwd, undefined, 'a.ts', now);
    expect([second.folder, fourth.folder]).toEqual([`${stem}-2.ctrace-run`, `${stem}-4.ctrace-run`]);
  });

  it('creates the folder next to the requested trace file, with its parent folders', () => {
    const cwd = makeTemporaryFolder();
    const place = makeRunFolder(cwd, 'deep/er/x.ctrace', 'a.ts', now);
    expect(place).toEqual({ folder: join(cwd, 'deep/er/x.ctrace-run'), file: join(cwd, 'deep/er/x.ctrace') });
  });

  it('does not reuse an existing folder', () => {
    const cwd = makeTemporaryFolder();
    mkdirSync(join(cwd, 'x.ctrace-run'));
    expect(makeRunFolder(cwd, 'x.ctrace', 'a.ts', now)).toEqual({ folder: join(cwd, 'x-2.ctrace-run'), file: join(cwd, 'x.ctrace') });
  });

  it('names the file or folder that is in the way', () => {
    const cwd = makeTemporaryFolder();
    writeFileSync(join(cwd, 'file'), '');
    expect(() => makeRunFolder(cwd, 'file/x.ctrace', 'a.ts', now)).toThrow(
      'file/x.ctrace: cannot be written: a file with this name already exists (EEXIST)',
    );
    mkdirSync(join(cwd, 'folder.ctrace'));
    expect(() => makeRunFolder(cwd, 'folder.ctrace', 'a.ts', now)).toThrow('folder.ctrace: expected a file to write, found a folder');
  });

  it('suggests another file if the default folder cannot be written', () => {
    const cwd = makeTemporaryFolder();
    writeFileSync(join(cwd, '.trace-concurrency'), '');
    expect(() => makeRunFolder(cwd, undefined, 'a.ts', now)).toThrow(/cannot be written: .*; use --out FILE to write the trace elsewhere$/);
  });

  it('creates a folder that removeRunFolder can delete while a process still writes files to it', async () => {
    const cwd = makeTemporaryFolder();
    const { folder } = makeRunFolder(cwd, 'x.ctrace', 'a.ts', now);
    const writeUntilError =
      "let n = 0; process.stdout.write('!'); for (;;) require('node:fs').writeFileSync(process.argv[1] + '/' + n++, '')";
    const survivor = spawn(process.execPath, ['-e', writeUntilError, folder], { stdio: ['ignore', 'pipe', 'ignore'] });
    const ended = once(survivor, 'exit');
    try {
      await once(survivor.stdout, 'data');
      while (readdirSync(folder).length < 100);
      removeRunFolder(folder);
      expect(readdirSync(cwd)).toEqual([]);
      expect(await ended).toEqual([1, null]);
    } finally {
      survivor.kill('SIGKILL');
    }
  });
});

describe('writeManifest', () => {
  it('overwrites the manifest if no other file can be written, for example on a full disk', () => {
    const folder = makeTemporaryFolder();
    writeManifest(folder, manifest);
    mkdirSync(join(folder, 'run.json.part'));
    const ended = { atNs: 5, code: 7, signal: null };
    writeManifest(folder, { ...manifest, ended });
    expect(readManifest(folder).ended).toEqual(ended);
    expect(readdirSync(folder)).toEqual(['run.json']);
  });
});
