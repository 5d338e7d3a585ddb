// Each test file belongs to one of the two tiers.

import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { selectSuites } from '../../scripts/suites.mjs';

const pathsOf = (...requested: string[]) => selectSuites(requested).flatMap((row) => row.flatMap(({ paths }) => paths));

it('each test file runs in npm test or in npm run test:integration', () => {
  const files = globSync('**/*.test.ts', { cwd: join(import.meta.dirname, '..'), exclude: ['programs', 'fixtures'] });
  const folders = [...pathsOf(), ...pathsOf('integration')];
  expect(files.length).toBeGreaterThan(100);
  expect(files.filter((file) => folders.filter((folder) => file.replaceAll('\\', '/').startsWith(folder)).length !== 1)).toEqual([]);
});

it('npm test installs only a browser and an editor', () => {
  expect(new Set(selectSuites([]).flatMap((row) => row.flatMap(({ needs }) => needs)))).toEqual(new Set(['chromium', 'vscode']));
});

it('a path selects the files of its suite that start with it', () => {
  expect(pathsOf('unit/cli/mach', 'test/integration/editor/')).toEqual(['unit/cli/mach', 'integration/editor/']);
  expect(() => pathsOf('uni')).toThrow('Unknown suite uni');
});
