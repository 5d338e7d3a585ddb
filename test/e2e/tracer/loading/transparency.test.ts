// Programs that must have the same output and exit code with the module loader as without it.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nodes } from '../../../support/nodes.ts';
import { byEffort, isThorough } from '../../../support/thorough.ts';
import { without } from '../../support/variants.ts';
import { type Bundles, buildBundles, type Outcome, type RunRequest, run, writeProgram } from './programs.ts';
import { cases } from './transparencyCases.ts';

const emptyHook = join(import.meta.dirname, '../../../fixtures/tracer/emptyLoadHook.cjs');

interface VersionDifference {
  readonly does: string;
  expected(plain: PlainRun): Promise<Outcome>;
}

/** Programs that behave differently on one Node version, with the outcome to expect there. */
const versionDifferences: Readonly<Record<string, Readonly<Record<string, VersionDifference>>>> = {
  '22': {
    // With any load hook, Node 22 links CommonJS modules differently and gives a shorter error for a missing export.
    'an import of a missing export': {
      does: 'as with any load hook',
      expected: ({ args, ...plain }) => runPlain({ ...plain, args: ['--require', emptyHook, ...args] }),
    },
    // Node 22 reads the source from disk again, at the column in the instrumented code. The tracer cannot correct that.
    'an assertion error that quotes the source': {
      does: 'as without the tracer, except for the quoted source',
      async expected(plain) {
        const { stdout, ...rest } = await runPlain(plain);
        expect(stdout).toContain('assert(await is(false))');
        return { ...rest, stdout: stdout.replace('assert(await is(false))', 'f()') };
      },
    },
  },
};

type PlainRun = Pick<RunRequest, 'node' | 'folder' | 'args'>;

async function runPlain(request: PlainRun): Promise<Outcome> {
  const { report: _report, ...outcome } = await run(request);
  return outcome;
}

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

/** `npm test` runs these a second time, from the cache. The soak test does that for all cases. */
const withWarmCache = [
  'an ES module with awaits',
  'TypeScript as CommonJS',
  'an error stack in TypeScript',
  'a fatal rejection',
  'toString of many kinds of functions',
  'source maps with --enable-source-maps',
  'a .js file that is an ES module only by its await',
];

let bundles: Bundles;
beforeAll(() => {
  bundles = buildBundles();
});
afterAll(() => bundles.remove());

describe.each(nodes)('the module loader, under Node $version', ({ version, path: node }) => {
  const programs = without(Object.entries(cases), soakOnly).map(([name, program]) => {
    const { does = 'as without the tracer', expected = runPlain } = versionDifferences[version]?.[name] ?? {};
    return { name, does, expected, ...program };
  });

  it.concurrent.each(programs)('runs $name $does', async ({ name, files, args, expected }) => {
    const folder = writeProgram(files);
    try {
      const outcome = await expected({ node, folder, args });
      for (const pass of isThorough || withWarmCache.includes(name) ? ['cold', 'warm'] : ['cold']) {
        const { report, ...instrumented } = await run({ node, folder, args, bundles });
        expect({ pass, ...instrumented }).toEqual({ pass, ...outcome });
        expect(report.notes).toEqual([]);
      }
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
