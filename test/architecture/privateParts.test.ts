// The list in src/tracer/base/privateParts.ts has each private field and symbol that the code names. Types ensure that for bindings.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const src = join(import.meta.dirname, '../../src');
const uses = /(?<=[.'])_[a-zA-Z]+\b|(?<=(?:symbolOf|getSymbolProperty)\([^']+, ')[^']+/g;
const ofLibraries = ['_createHook', '_predestroy', '_readyState', '_transformState', 'JEST_STATE_SYMBOL'];

it('each private field and symbol in the tracer and the scheduler is listed', () => {
  const listed = new Set(readFileSync(join(src, 'tracer/base/privateParts.ts'), 'utf8').match(/\b_\w+|(?<=\[)[\w -]+(?=\])/g));
  // The descriptions of libraries name the fields of packages, which integration/brokers and integration/packages check.
  const used = globSync('{tracer,scheduler}/**/*.ts', {
    cwd: src,
    exclude: ['tracer/features/handoffs/{libraries/*,operations/*,openTelemetry.ts}'],
  }).flatMap((file) => {
    const code = readFileSync(join(src, file), 'utf8').replaceAll(/^\s*(?:\/\/|\/?\*).*/gm, '');
    return code.split('\n').flatMap((line) => line.match(uses) ?? []);
  });
  expect([...new Set(used)].filter((name) => !listed.has(name)).sort()).toEqual(ofLibraries.toSorted());
});
