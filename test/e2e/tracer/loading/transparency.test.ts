// Programs that must have the same output and exit code with the module loader as without it.

import { describe, expect, it } from 'vitest';
import { nodes } from '../../../support/nodes.ts';
import { byEffort, isThorough } from '../../../support/thorough.ts';
import { splitOutput } from '../../support/inTurn.ts';
import { without } from '../../support/variants.ts';
import { joinPrograms, sharedBundles } from './programs.ts';
import { expectSameOutput, furtherCases } from './sameOutput.ts';
import { cases } from './transparencyCases.ts';

/** Further examples of what the other cases check. */
const soakOnly = byEffort(
  [
    'TypeScript without a package.json type',
    'a fatal rejection with own properties',
    'a fatal rejection in TypeScript',
    'a thrown string at the top level of an ES module',
    'a runtime error in a timer',
    'an error in a callback of a built-in function',
    'a syntax error in a required file',
    'a missing required module',
    'a missing entry point',
    'toString of functions in TypeScript',
    'prepareStackTrace on a subclass of Error',
    'a rejection with undefined',
    'a .js file that begins with an await',
    'a .ts file that only awaits',
    'a syntax error in an imported file',
    'a fatal import of a missing module',
    'an error handled by a listener',
    'a failing assertion',
    'an error in a required file while it loads',
    'a .ts file that awaits before it exports',
  ],
  [],
);

/** These need no options and don't end their process, so they share one. */
const harmless = [
  'an ES module with awaits',
  'CommonJS with awaits',
  'a .js file that is an ES module by its syntax',
  'TypeScript as ES module',
  'TypeScript as CommonJS',
  'an error stack of async functions',
  'an error stack in TypeScript',
  'a missing module',
  'CommonJS imported by an ES module',
  'an ES module required',
  'valid and invalid JSON files',
  'toString of many kinds of functions',
  'an inspection of patched built-in functions',
  'a custom Error.prepareStackTrace',
  'an error from a worker',
  'a hashbang and a directive',
  'a query in the specifier',
  'a package path that is not exported',
  'captureStackTrace with a custom stackTraceLimit',
];

/** `npm test` runs these a second time, from the cache. The soak test does that for all cases. */
const withWarmCache = ['source maps with --enable-source-maps', 'a .js file that is an ES module only by its await'];

describe.each(nodes)('the module loader, under Node $version', (node) => {
  it('runs the programs that succeed as without the tracer, also from the cache', async () => {
    const outcome = await expectSameOutput(
      node,
      sharedBundles(),
      'harmless',
      ['cold', 'warm'],
      joinPrograms(harmless.map((name) => cases[name])),
    );
    expect(splitOutput(outcome, harmless.length).filter(({ stdout }) => stdout === '')).toEqual([]);
  });

  it.each(without(Object.keys(cases), [...soakOnly, ...harmless, ...furtherCases]))('runs %s as without the tracer', async (name) => {
    await expectSameOutput(node, sharedBundles(), name, isThorough || withWarmCache.includes(name) ? ['cold', 'warm'] : ['cold']);
  });
});
