// The code in a template's `app/` fits beside its picture. The formatter wraps code, but neither comments nor strings.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const templates = join(import.meta.dirname, '../../src/templates');

it("each line of a template's app has at most 100 columns", () => {
  const files = globSync('*/app/**/*.ts', { cwd: templates });
  expect(files).not.toEqual([]);
  for (const file of files) {
    const lines = readFileSync(join(templates, file), 'utf8').split('\n');
    const longLines = lines.filter((line) => line.length > 100);
    expect(longLines, file).toEqual([]);
  }
});
