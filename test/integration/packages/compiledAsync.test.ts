// Async functions that the pinned compilers have turned into generators or state machines.

import { createRequire } from 'node:module';
import { join } from 'node:path';
import { it } from 'vitest';
import { expectGeneratorLeftOut, expectTasks, names, withTypeScript } from '../../e2e/projects/compiledAsync.ts';
import { without } from '../../e2e/support/variants.ts';
import { tools } from '../../support/loaders.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';

const load = createRequire(join(tools, 'index.js'));
const typescript = () => load('typescript');

const withSwc = (options: object) => (text: string) =>
  load('@swc/core').transformSync(text, {
    filename: 'app.ts',
    sourceMaps: 'inline',
    module: { type: 'commonjs' },
    jsc: { parser: { syntax: 'typescript' }, ...options },
  }).code;
const withBabel = (targets: object) => (text: string) =>
  load('@babel/core').transformSync(text, {
    cwd: tools,
    filename: 'app.ts',
    sourceMaps: 'inline',
    presets: [['@babel/preset-env', { targets }], '@babel/preset-typescript'],
  }).code;

/** In these, the methods are not members of a class any more. */
const withoutClass = names.with(0, 'read');

const compilers = {
  'TypeScript with tslib': [withTypeScript(typescript, { target: 'es2015', importHelpers: true }), names, true],
  swc: [withSwc({ target: 'es2016' }), names, true],
  'swc with @swc/helpers': [withSwc({ target: 'es2016', externalHelpers: true }), names, true],
  'swc for ES5': [withSwc({ target: 'es5' }), withoutClass, false],
  Babel: [withBabel({ node: '6' }), names, true],
  'Babel for ES5': [withBabel({ ie: '11' }), withoutClass, false],
};

/** Further settings of compilers that have another case. */
const soakOnly = byEffort(['swc with @swc/helpers', 'swc for ES5', 'Babel for ES5', 'TypeScript with tslib', 'Babel'], []);

it.each(without(Object.entries(compilers), soakOnly))(
  'the async functions from %s are tasks with their names and lines',
  (name, compiler) => expectTasks(name, compiler, tools),
);

it.each(onlyThorough(withSwc({ target: 'es2016' }), withBabel({ node: '6' })))(
  'a compiled async generator is named as not instrumented (%#)',
  expectGeneratorLeftOut,
);
