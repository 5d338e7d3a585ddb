// The folder for instrumented source: where it is, and when it is safe to use.

import { chmodSync, chownSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { cacheFolder, openPrivateFolder } from '../../../src/host/files/cacheFolder.ts';
import { makeTemporaryFolder } from './recordedFolder.ts';

describe('cacheFolder', () => {
  it('is in the cache folder of the user, for each platform', () => {
    expect(cacheFolder({ XDG_CACHE_HOME: '/x' }, 'linux')).toBe(join('/x/trace-concurrency'));
    expect(cacheFolder({}, 'linux')).toBe(join(homedir(), '.cache/trace-concurrency'));
    expect(cacheFolder({}, 'darwin')).toBe(join(homedir(), 'Library/Caches/trace-concurrency'));
    expect(cacheFolder({ LOCALAPPDATA: '/x' }, 'win32')).toBe(join('/x/trace-concurrency'));
  });
});

describe('openPrivateFolder', () => {
  it('creates a folder that only its owner can read', () => {
    const folder = join(makeTemporaryFolder(), 'a', 'b');
    expect(openPrivateFolder(folder)).toBe(folder);
    expect(openPrivateFolder(folder)).toBe(folder);
    if (process.platform !== 'win32') expect(statSync(folder).mode & 0o777).toBe(0o700);
  });

  it('rejects a path that can not be a folder', () => {
    const file = join(makeTemporaryFolder(), 'file');
    writeFileSync(file, '');
    expect([openPrivateFolder(file), openPrivateFolder(join(file, 'b'))]).toEqual([null, null]);
  });

  it.runIf(process.platform !== 'win32')('rejects a folder that others can write', () => {
    const folder = join(makeTemporaryFolder(), 'shared');
    mkdirSync(folder);
    chmodSync(folder, 0o1777);
    expect(openPrivateFolder(folder)).toBeNull();
  });

  // Only root can give a folder to another user.
  it.runIf(process.getuid?.() === 0)('rejects a folder of another user', () => {
    const folder = join(makeTemporaryFolder(), 'planted');
    mkdirSync(folder);
    chownSync(folder, 65534, 65534);
    expect(openPrivateFolder(folder)).toBeNull();
  });
});
