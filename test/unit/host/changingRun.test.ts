// Finds and reads a run while its processes change their files.

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { findRunOfProcess } from '../../../src/host/runFolder/findRun.ts';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { readManifest } from '../../../src/host/traces/readRecordedRun.ts';
import { segmentFileName } from '../../../src/model/contract/launch.ts';
import { manifest, writeRunFolder } from './recordedFolder.ts';

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

it('reads a whole manifest although a longer one replaces it after its size was read', () => {
  const folder = writeRunFolder([]);
  const longer = { ...manifest, cwd: '/home/ada/projects/shop' };
  const replacements = [longer];
  for (const name of ['statSync', 'fstatSync']) {
    const original = fs[name];
    vi.spyOn(fs, name).mockImplementation((...args) => {
      const status = original(...args);
      for (const replacement of replacements.splice(0)) writeManifest(folder, replacement);
      return status;
    });
  }
  syncBuiltinESMExports();

  expect(readManifest(folder).cwd).toBe(manifest.cwd);
  expect(readManifest(folder).cwd).toBe(longer.cwd);
});

it.runIf(process.platform === 'linux')('finds the run of a process that starts a new segment after its descriptors were listed', () => {
  const folder = writeRunFolder([]);
  const segment = join(folder, segmentFileName({ pid: 7, threadId: 0, startNs: 0, fileIndex: 1 }));
  vi.spyOn(fs, 'readdirSync').mockReturnValueOnce(['20']).mockReturnValue(['21']);
  vi.spyOn(fs, 'readlinkSync').mockImplementation((link) => {
    if (link === '/proc/7/fd/21') return segment;
    throw Object.assign(new Error('The descriptor is closed.'), { code: 'ENOENT' });
  });
  syncBuiltinESMExports();

  expect(findRunOfProcess(7, folder)).toBe(folder);
});
