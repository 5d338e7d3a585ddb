// The folders of src/analysis import only from those that come before them in its README.

import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../../src/analysis');
const order = readFileSync(join(root, 'README.md'), 'utf8').match(/(?<=^\| `)\w+(?=\/`)/gm) ?? [];
const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.ts'));

/** −1 for the base, and for other components. */
const rankOf = (path: string): number => order.findIndex((folder) => path.startsWith(`${folder}/`));

function importsFromLater(path: string, source: string): readonly string[] {
  const imported = (source.match(/(?<=['"])\.\.?\/[^'"]+\.ts/g) ?? []).map((target) => posix.join(posix.dirname(path), target));
  return imported.filter((target) => rankOf(target) > rankOf(path)).map((target) => `${path} imports ${target}`);
}

it('the README lists each folder of the analysis once', () => {
  const folders = new Set(files.flatMap((path) => path.split('/').slice(0, -1).slice(0, 1)));
  expect(order.toSorted()).toEqual([...folders].sort());
});

it('no file of the analysis imports from a later folder', () => {
  expect(files.flatMap((path) => importsFromLater(path, readFileSync(join(root, path), 'utf8')))).toEqual([]);
});

it.each([
  ['services/planted.ts', "import type { Unsettled } from '../hangs/findUnsettled.ts';"],
  ['planted.ts', "export * from './time/selfTime.ts';"],
  ['rules/deadlock/planted.ts', "await import('../../diff/step.ts');"],
])('an import from a later folder is rejected in %s', (path, source) => {
  expect(importsFromLater(path, source)).toHaveLength(1);
});
