// The `recursive` option of `mkdir` can loop forever: see src/host/files/createFolders.ts.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const src = join(import.meta.dirname, '../../src');

it('no component creates folders with the recursive option', () => {
  const files = globSync('**/*.ts', { cwd: src, exclude: ['templates'] });
  expect(files.filter((file) => /\bmkdir(?:Sync)?\([^;]*recursive/.test(readFileSync(join(src, file), 'utf8')))).toEqual([]);
});
