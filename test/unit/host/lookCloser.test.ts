// Requests a closer look through the file in the run's folder.

import { mkdtempSync, readdirSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { lookCloser } from '../../../src/host/runFolder/lookCloser.ts';
import { lookFileName } from '../../../src/model/contract/levels.ts';

it('a request for a closer look replaces a link, and leaves its target alone', () => {
  const folder = mkdtempSync(join(tmpdir(), 'look-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const target = join(folder, 'target');
  writeFileSync(target, 'text');
  symlinkSync(target, join(folder, lookFileName));
  const before = Date.now();

  lookCloser(folder, 3600e9);

  expect(statSync(join(folder, lookFileName)).mtimeMs).toBeGreaterThanOrEqual(before + 3599e3);
  expect(statSync(target).mtimeMs).toBeLessThan(before + 3599e3);
  expect(readdirSync(folder).sort()).toEqual([lookFileName, 'target']);
});
