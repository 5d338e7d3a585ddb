// Compares a program of transparencyCases.ts with and without the module loader.

import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { type Bundles, type Outcome, type RunRequest, run, writeProgram } from './programs.ts';
import { cases } from './transparencyCases.ts';

const emptyHook = join(import.meta.dirname, '../../../fixtures/tracer/emptyLoadHook.cjs');

type VersionDifference = (plain: PlainRun) => Promise<Outcome>;

/** Programs that behave differently on one Node version, with the outcome to expect there. */
const versionDifferences: Readonly<Record<string, Readonly<Record<string, VersionDifference>>>> = {
  '22': {
    // With any load hook, Node 22 links CommonJS modules differently and gives a shorter error for a missing export.
    'an import of a missing export': ({ args, ...plain }) => runPlain({ ...plain, args: ['--require', emptyHook, ...args] }),
    // Earlier releases of Node 22 read the source from disk again, at the column in the instrumented code. The tracer cannot correct that.
    'an assertion error that quotes the source': async (plain) => {
      const { stdout, ...rest } = await runPlain(plain);
      expect(stdout).toContain('assert(await is(false))');
      return { ...rest, stdout: readsSourceForAssert(plain.node) ? stdout.replace('assert(await is(false))', 'f()') : stdout };
    },
  },
};

function readsSourceForAssert(node: string): boolean {
  const source = execFileSync(node, ['--no-deprecation', '--print', "process.binding('natives')['internal/assert/utils']"]);
  return source.includes('openSync');
}

type PlainRun = Pick<RunRequest, 'node' | 'folder' | 'args'>;

async function runPlain(request: PlainRun): Promise<Outcome> {
  const { report: _report, ...outcome } = await run(request);
  return outcome;
}

/** The second pass gets the instrumented code from the cache. */
export async function expectSameOutput(
  { version, path: node },
  bundles: Bundles,
  name: string,
  passes = ['cold'],
  { files, args } = cases[name],
): Promise<Outcome> {
  const folder = writeProgram(files);
  try {
    const outcome = await (versionDifferences[version]?.[name] ?? runPlain)({ node, folder, args });
    for (const pass of passes) {
      const { report, ...instrumented } = await run({ node, folder, args, bundles });
      expect({ pass, ...instrumented }).toEqual({ pass, ...outcome });
      expect(report.notes).toEqual([]);
    }
    return outcome;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Further ways to fail, which integration/programs/loading.test.ts runs. */
export const furtherCases = [
  'an error thrown in a timer',
  'an error thrown by a built-in function',
  'source that is not ASCII',
  'an exit code',
  'an import of a missing export',
  'source maps without --enable-source-maps',
  'a warning with a stack trace',
  'an assertion error that quotes the source',
  'an exit listener that changes the exit code of a rejection',
  'an AggregateError',
  'an error with a cause and a long stack',
];
