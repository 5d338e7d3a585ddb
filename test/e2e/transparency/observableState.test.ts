// Globals, modules and objects look the same to a traced program, except for the listed differences.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder, programs, run } from '../support/runs.ts';

/** Paths of the known differences; src/tracer/NOTES.md explains them. */
const knownDifferences = [
  'globalThis.__tc$',
  'globalThis.Error.prepareStackTrace',
  'process.__proto__.emit',
  'module.prototype.load',
  'process._preload_modules', // Node iterates over it while it loads preload scripts
  // Internals of Node: the URL of a module that load hooks have handled, and the exit callback of a child process.
  'process.mainModule.[kURL]',
  'child._handle.onexit',
  // The class of the standard streams, which are pipes in this test, has its own `write`.
  'stdout.__proto__.write',
  // Ports inherit this method in an untraced program. Patching it where it is defined would affect every EventTarget.
  'globalThis.MessagePort.prototype.[nodejs.internal.kHybridDispatch]',
  'stdout.[kPort].__proto__.[nodejs.internal.kHybridDispatch]', // the same, in a worker
];

function linesOf(folder: string, thread: string): readonly string[] {
  return readFileSync(join(folder, thread), 'utf8').split('\n');
}

/** Returns the lines that only one of the two has, except known differences. */
function findDifferences(untraced: readonly string[], traced: readonly string[]): readonly string[] {
  const [untracedLines, tracedLines] = [new Set(untraced), new Set(traced)];
  return [
    ...untraced.filter((line) => !tracedLines.has(line)).map((line) => `- ${line}`),
    ...traced.filter((line) => !untracedLines.has(line)).map((line) => `+ ${line}`),
  ].filter((line) => !knownDifferences.some((path) => line.startsWith(path, 2)));
}

describe.each(nodes)('observable state under Node $version', ({ path }) => {
  it('globals, modules and objects are the same when traced', async () => {
    const [untraced, traced] = [makeFolder(), makeFolder()];
    const programArguments = ['--no-warnings', 'observableState.cjs'];
    expect(await run(path, [...programArguments, untraced])).toMatchObject({ code: 0, stderr: '' });
    expect(
      await runCliHere(
        programs,
        'run',
        '--quiet',
        '--out',
        join(traced, 'run.ctrace'),
        ...(path === process.execPath ? [] : ['--node', path]),
        '--',
        path,
        ...programArguments,
        traced,
      ),
    ).toMatchObject({ code: 0, stderr: '' });
    for (const thread of ['main', 'worker']) {
      const lines = linesOf(untraced, thread);
      expect(lines.length).toBeGreaterThan(20_000);
      expect(findDifferences(lines, linesOf(traced, thread))).toEqual([]);
    }
  });
});
