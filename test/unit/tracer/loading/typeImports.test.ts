// A resolve hook slows down each later `require`, so an import that is only a type in a comment must not cause one.

import { expect, it } from 'vitest';
import { ImportResolution } from '../../../../src/tracer/loading/resolution.ts';

function specifiersToResolve(line: string): readonly string[] {
  const asked: string[] = [];
  const resolution = new ImportResolution((specifier) => {
    asked.push(specifier);
    return null;
  });
  resolution.prepareFor(`'use strict';\n${line}\n`, `${import.meta.dirname}/program.js`, false);
  return asked;
}

it.each(["/** @type {import('./types').Options} */", "/**\n * @param {{ a: import('./types').A, b: import('./types').B }} options\n */"])(
  'does not resolve the types in %j',
  (line) => {
    expect(specifiersToResolve(line)).toEqual([]);
  },
);

it.each([
  "/** @type {import('./types').Job} */ const job = await import('./job');",
  "/**\n * @returns {void}\n */\nfunction load() {import('./job')}",
  "const text = ' * @type {'; import('./job');",
])('resolves the import of code in %j', (line) => {
  expect(specifiersToResolve(line)).toEqual(['./job']);
});
