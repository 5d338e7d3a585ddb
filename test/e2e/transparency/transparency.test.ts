// Real programs behave the same when traced: same output, errors and exit code.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { byEffort, isThorough } from '../../support/thorough.ts';
import { record } from '../support/record.ts';
import { exportLinesOf, makeFolder, programs, root, run, runTraced } from '../support/runs.ts';
import { without } from '../support/variants.ts';

const namesOf = (lines: readonly Readonly<Record<string, unknown>>[], type: string, key: string): ReadonlySet<unknown> =>
  new Set(lines.filter((line) => line.type === type).map((line) => line[key]));

/** tracer/loading/transparency.test.ts has these failures too. */
const soakOnly = byEffort(
  [
    'throws in an async function',
    'throws a string',
    'has a syntax error',
    'imports a missing module',
    'has an unhandled rejection',
    'never settles',
  ],
  [],
);

describe.each(nodes)('programs under Node $version', ({ path }) => {
  if (isThorough)
    it('a program with enums, decorators and path aliases behaves as with tsx', async () => {
      const folder = join(programs, 'decorated');
      const untraced = await run(path, [join(root, 'node_modules/tsx/dist/cli.mjs'), 'src/main.ts'], { cwd: folder });
      const traced = await record(['src/main.ts'], { node: path, cwd: folder, takesHeapSnapshot: true });
      expect({ stdout: traced.stdout, stderr: traced.stderr, code: traced.code, signal: traced.signal }).toEqual(untraced);
      expect(untraced.stdout).toContain('total 15');
      expect([...namesOf(exportLinesOf(traced.trace, 'task'), 'task', 'name')]).toEqual(
        expect.arrayContaining(['Runner.run', 'Queue.drain']),
      );
    });

  if (isThorough)
    it('tsx can be the traced command', async () => {
      const folder = join(programs, 'decorated');
      const programArguments = [path, join(root, 'node_modules/tsx/dist/cli.mjs'), 'src/main.ts'];
      const untraced = await run(programArguments[0], programArguments.slice(1), { cwd: folder });
      const traced = await record(['--', ...programArguments], { node: path, cwd: folder, takesHeapSnapshot: true });
      expect({ stdout: traced.stdout, stderr: traced.stderr, code: traced.code, signal: traced.signal }).toEqual(untraced);
      expect([...namesOf(exportLinesOf(traced.trace, 'task'), 'task', 'name')]).toEqual(
        expect.arrayContaining(['Runner.run', 'Queue.drain']),
      );
    });

  const failing: readonly (readonly [string, string, string])[] = [
    [
      'throws synchronously',
      'throws.ts',
      'const word: string = "x";\nfunction fail(): never {\n  throw new TypeError(`bad ${word}`);\n}\nfail();\n',
    ],
    [
      'throws in an async function',
      'throwsLater.mts',
      'async function fail(): Promise<never> {\n  await null;\n  throw new RangeError("later");\n}\nawait fail();\n',
    ],
    ['has an unhandled rejection', 'rejects.cjs', 'async function fail() {\n  await null;\n  throw new Error("unhandled");\n}\nfail();\n'],
    ['throws a string', 'throwsText.mjs', 'setTimeout(() => {\n  throw "text";\n}, 1);\n'],
    ['has a syntax error', 'syntax.ts', 'async function f(): Promise<void> {\n  await (;\n}\n'],
    ['imports a missing module', 'imports.mjs', "import './nothing.mjs';\nasync function f() { await 1; }\n"],
    ['never settles', 'never.mjs', 'console.log("before");\nawait new Promise(() => {});\n'],
  ];

  it.each(without(failing, soakOnly))('a program that %s has the same output and exit code when traced', async (_what, name, source) => {
    const folder = makeFolder();
    writeFileSync(join(folder, name), source);
    const untraced = await run(path, [name], { cwd: folder });
    const traced = await runTraced([name], { node: path, cwd: folder });
    expect(withoutPids({ stdout: traced.stdout, stderr: traced.stderr, code: traced.code, signal: traced.signal })).toEqual(
      withoutPids(untraced),
    );
  });
});

/** Replaces the process id in Node's warnings. */
function withoutPids<Value extends { readonly stderr: string }>(ending: Value): Value {
  return { ...ending, stderr: ending.stderr.replaceAll(/\(node:\d+\)/g, '(node:PID)') };
}
