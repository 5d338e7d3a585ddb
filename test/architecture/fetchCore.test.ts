// The template `fetch` has a core, which its README leads through, and which knows neither the formats nor the scale-out.

import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, it } from 'vitest';

const template = join(import.meta.dirname, '../../src/templates/fetch');
const read = (path: string): string => readFileSync(join(template, 'src', path), 'utf8');
const sources = readdirSync(join(template, 'src'), { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.ts'));
const core = sources.filter((path) => path !== 'main.ts' && /^(engine\/|storage\/|[^/]+$)/.test(path));

/** Includes imports of types, `import()`, and the files of threads. */
function importsOf(path: string): readonly string[] {
  const specifiers = read(path).matchAll(/(?:from |import |import\(|new URL\()'([^']+\.ts)'/g);
  return Array.from(specifiers, ([, specifier]) => posix.join(posix.dirname(path), specifier));
}

it('the core and the features that it calls import nothing but each other', () => {
  const inner = [...core, ...sources.filter((path) => path.startsWith('features/'))];
  expect(importsOf('fetchAll.ts')).toContain('engine/engine.ts');
  const outward = inner.flatMap((path) => importsOf(path).flatMap((target) => (inner.includes(target) ? [] : `${path} → ${target}`)));
  expect(outward).toEqual([]);
});

it('the steps in the README name each file of the core, and no other', () => {
  const steps = /^## Read the core$.*?^(1\. .*?)\n\n/ms.exec(readFileSync(join(template, 'README.md'), 'utf8'))?.[1] ?? '';
  const named = Array.from(steps.matchAll(/(\w+\.ts)`/g), ([, name]) => name);
  expect(new Set(named)).toEqual(new Set(core.map((path) => posix.basename(path))));
});
