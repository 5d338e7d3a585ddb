// Only src/host/system knows how Windows differs, and only one function reads the path of a file of the editor.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const src = join(import.meta.dirname, '../../src');

function filesWith(text: RegExp): readonly string[] {
  const files = globSync('{cli,extension,host}/**/*.ts', { cwd: src }).map((file) => file.replaceAll('\\', '/'));
  return files.filter((file) => !file.startsWith('host/system/') && text.test(readFileSync(join(src, file), 'utf8'))).sort();
}

it('no other file of the launcher, the command line or the extension asks for Windows', () => {
  expect(filesWith(/'win32'|\.PATH\b/)).toEqual([]);
});

it('the extension reads fsPath only in pathOf', () => {
  expect(filesWith(/\bfsPath\b/)).toEqual(['extension/pathOf.ts']);
});
