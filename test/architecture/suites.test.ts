// Each test file belongs to one of the two tiers.

import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { selectSuites } from '../../scripts/testing/suites.mjs';

const pathsOf = (...requested: string[]) => selectSuites(requested).flatMap((row) => row.flatMap(({ paths }) => paths));

it('each test file runs in npm test or in npm run test:integration', () => {
  const files = globSync('**/*.test.ts', { cwd: join(import.meta.dirname, '..'), exclude: ['programs', 'fixtures', 'packages'] });
  const folders = [...pathsOf(), ...pathsOf('integration')].filter((path) => path.endsWith('/'));
  expect(files.length).toBeGreaterThan(100);
  expect(files.filter((file) => folders.filter((folder) => file.replaceAll('\\', '/').startsWith(folder)).length !== 1)).toEqual([]);
});

it.each([
  ['no mark', 'reads\na file', 'first'],
  ['the mark', 'reads\na file @variant', 'second'],
  ['the mark of a first case', 'reads a file @variant 0', 'first'],
  ['the mark of a later case', 'reads a file @variant 10', 'second'],
])('a test with %s runs in one tier, and whenever its file is named', (_what, title, tier) => {
  const file = 'architecture/suites.test.ts';
  const selects = ({ paths, titles }) => paths.some((path) => file.startsWith(path)) && (titles?.test(title) ?? true);
  const requests = Object.entries({ first: [], second: ['integration'], named: [file] });
  expect(requests.filter(([, paths]) => selectSuites(paths).flat().some(selects)).map(([name]) => name)).toEqual([tier, 'named']);
});

it('npm test installs only a browser', () => {
  expect(new Set(selectSuites([]).flatMap((row) => row.flatMap(({ needs }) => needs)))).toEqual(new Set(['chromium']));
});

it('a path selects the files of its suite that start with it', () => {
  expect(pathsOf('unit/cli/mach', 'test/integration/editor/')).toEqual(['unit/cli/mach', 'integration/editor/']);
  expect(() => pathsOf('uni')).toThrow('Unknown suite uni');
});
