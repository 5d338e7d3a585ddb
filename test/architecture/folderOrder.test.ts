// The folders of a component import only from those that come before them in the table of its README.

import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { describe, expect, it } from 'vitest';

interface Root {
  readonly path: string;
  /** The top-level files that may import everything. The other top-level files are the base, which imports from no folder. */
  readonly entryPoints: readonly string[];
}

const roots: readonly Root[] = [
  { path: 'src/tracer', entryPoints: ['preload.ts', 'startTracing.ts', 'createTracer.ts'] },
  { path: 'src/tracer/features', entryPoints: ['asyncCalls.ts'] },
  { path: 'src/analysis', entryPoints: [] },
  { path: 'src/extension', entryPoints: ['activate.ts', 'commands.ts'] },
  { path: 'webview', entryPoints: ['htmlEntry.ts', 'vscodeEntry.ts'] },
];

/** `file` is relative to the root. */
function importsFromLater(root: Root, order: readonly string[], file: string, source: string): readonly string[] {
  // The base and other components have the rank −1.
  const rankOf = (path: string): number =>
    root.entryPoints.includes(path) ? order.length : order.findIndex((folder) => path.startsWith(`${folder}/`));
  return (source.match(/(?<=['"])\.\.?\/[^'"]+\.ts/g) ?? [])
    .map((target) => posix.relative(root.path, posix.join(root.path, posix.dirname(file), target)))
    .filter((target) => rankOf(target) > rankOf(file))
    .map((target) => `${file} imports ${target}`);
}

describe.each(roots)('$path', (root) => {
  const folder = join(import.meta.dirname, '../..', root.path);
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const order = read('README.md').match(/(?<=^\| `)[\w-]+(?=\/`)/gm) ?? [];
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));

  it('lists each of its folders once in its README', () => {
    const folders = new Set(paths.flatMap((path) => path.split('/').slice(0, -1).slice(0, 1)));
    expect(order.toSorted()).toEqual([...folders].sort());
  });

  it('has its entry points at the top level', () => {
    expect(readdirSync(folder)).toEqual(expect.arrayContaining([...root.entryPoints]));
  });

  it('has no file that imports from a later folder or from an entry point', () => {
    const files = paths.filter((path) => path.endsWith('.ts'));
    expect(files.flatMap((file) => importsFromLater(root, order, file, read(file)))).toEqual([]);
  });
});

it.each([
  ['first/planted.ts', "import type { Later } from '../second/later.ts';"],
  ['first/inner/planted.ts', "await import('../../second/later.ts');"],
  ['first/planted.ts', "import '../../example/second/later.ts';"],
  ['second/planted.ts', "import { start } from '../main.ts';"],
  ['planted.ts', "export * from './first/later.ts';"],
  ['planted.ts', "import './main.ts';"],
])('the order of folders rejects in %s: %s', (file, source) => {
  expect(importsFromLater({ path: 'src/example', entryPoints: ['main.ts'] }, ['first', 'second'], file, source)).toHaveLength(1);
});
