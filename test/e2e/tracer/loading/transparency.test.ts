// Programs that must have the same output and exit code with the module loader as without it.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nodes } from '../../../support/nodes.ts';
import { type Bundles, buildBundles, type Outcome, type RunRequest, run, writeProgram } from './programs.ts';
import { cases } from './transparencyCases.ts';

const emptyHook = join(import.meta.dirname, '../../../fixtures/tracer/emptyLoadHook.cjs');

interface VersionDifference {
  readonly does: string;
  expected(plain: PlainRun): Promise<Outcome>;
}

/** Programs that behave differently on one Node version, with the outcome to expect there. */
const versionDifferences: Readonly<Record<string, Readonly<Record<string, VersionDifference>>>> = {
  '22.18': {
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

let bundles: Bundles;
beforeAll(() => {
  bundles = buildBundles();
});
afterAll(() => bundles.remove());

describe.each(nodes)('the module loader, under Node $version', ({ version, path: node }) => {
  const programs = Object.entries(cases).map(([name, program]) => {
    const { does = 'as without the tracer', expected = runPlain } = versionDifferences[version]?.[name] ?? {};
    return { name, does, expected, ...program };
  });

  it.concurrent.each(programs)('runs $name $does', async ({ files, args, expected }) => {
    const folder = writeProgram(files);
    try {
      const outcome = await expected({ node, folder, args });
      for (const pass of ['cold', 'warm']) {
        const { report, ...instrumented } = await run({ node, folder, args, bundles });
        expect({ pass, ...instrumented }).toEqual({ pass, ...outcome });
        expect(report.notes).toEqual([]);
      }
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
