// Which file of the workspace stands for a path in a recording.

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { RecordedSources } from '../../../src/extension/recordedSources.ts';
import { findInWorkspace } from '../../../src/extension/workspacePath.ts';
import { contentKey } from '../../../src/model/contentKey.ts';

const parent = mkdtempSync(join(tmpdir(), 'trace-concurrency-test-'));
const workspace = join(parent, 'workspace');
mkdirSync(join(workspace, 'src'), { recursive: true });
for (const name of ['outside.js', 'workspace/index.js', 'workspace/src/a.js']) writeFileSync(join(parent, name), 'same\n');
symlinkSync(parent, join(workspace, 'link'), 'junction');
afterAll(() => rmSync(parent, { recursive: true }));

it.each([
  ['D:\\ci\\src\\a.js', 'same\r\n', 'src/a.js'],
  ['/ci/app/src/a.js', 'same\n', 'src/a.js'],
  ['/ci/src/a.js', 'other', 'src/a.js'],
  ['/ci/lib/index.js', 'other', undefined],
  ['/ci/link/outside.js', 'same\n', undefined],
  ['../outside.js', 'same\n', undefined],
  ['/ci/src', 'same\n', undefined],
])('the recorded file %s with the text %j is %s', (path, text, expected) => {
  const folders = [workspace];
  const access = { folders, inWorkspace: (each: string) => findInWorkspace(folders, each) && each, confirm: async () => null };
  const sources = new RecordedSources({ cwd: '/ci', files: [{ path, key: contentKey(text) }] }, access);
  expect(sources.find(path)?.path).toBe(expected && join(workspace, expected));
});
