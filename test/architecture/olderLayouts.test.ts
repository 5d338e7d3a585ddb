// Only the converters know which release wrote a trace. Other code asks them what it lacks.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../..');
const sources = globSync('{src,webview}/**/*.ts', { cwd: root, exclude: ['src/templates', 'src/model/olderLayouts'] }).map((file) => ({
  file: file.replaceAll('\\', '/'),
  text: readFileSync(join(root, file), 'utf8'),
}));

/** Each with the only files that may have it: the one that declares it, or that refuses a newer format. */
it.each<[string, RegExp, readonly string[]]>([
  ['names an older layout', /\bconvertedFrom\b|\bOlderLayout\b|\bfirstLayout\b/, ['src/model/contract/launch.ts']],
  ['reads a retired observation', /\bsourceHints\b(?!\.ts)/, ['src/model/facts/observations.ts']],
  [
    'compares the version of a trace or of its tracer',
    /\b(?:manifest\.version|header\.version|tracerVersion) *(?:[<>]=?|[!=]==) *['\d]/,
    [],
  ],
])('no code outside of the converters %s', (_, pattern, allowed) => {
  expect(sources.filter(({ text }) => pattern.test(text)).map(({ file }) => file)).toEqual(allowed);
});
