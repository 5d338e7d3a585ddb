// Which existing folders may take traces.

import { chmodSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { makeRunFolder } from '../../../src/host/runFolder/runFolder.ts';

it('a folder that others can write takes traces only where they could replace it anyway, as on a Windows drive in WSL', () => {
  const project = mkdtempSync(join(tmpdir(), 'project-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const traces = join(project, '.trace-concurrency');
  mkdirSync(traces);
  chmodSync(traces, 0o777);
  const startIn = (mode: number) => {
    chmodSync(project, mode);
    return makeRunFolder(project, undefined, 'app.js', new Date());
  };
  expect(startIn(0o777).file).toContain(traces);
  for (const mode of [0o755, 0o775, 0o1777]) expect(() => startIn(mode)).toThrow('no other user can write');
});
