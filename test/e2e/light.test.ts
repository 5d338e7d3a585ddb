// The light level: records the same tasks and messages as the full level, but no wakers.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../src/host/loadTrace.ts';
import { nodes } from '../support/nodes.ts';
import { checkTrace } from '../support/traceInvariants.ts';
import { exportLines, type Line, makeFolder, run, runTraced } from './support/runs.ts';

const light = ['--level', 'watch'] as const;

/** Programs, and some of the tasks and transports that their traces contain. */
const realPrograms: readonly (readonly [programArguments: readonly string[], tasks: readonly string[], transports: readonly string[]])[] = [
  [['piscina/main.mjs'], ['submit', 'square', 'load'], ['messagePort']],
  [['fastify/main.ts'], ['findItem'], ['ipc', 'http']],
  [['cluster/main.mjs'], ['handle', 'primary'], ['http']],
  [['tenThousand.ts'], ['fetchRow', 'handleRow'], []],
];

const endings: readonly (readonly [how: string, source: string])[] = [
  ['an error of an async function', 'async function f(): Promise<void> {\n  await null;\n  throw new Error("late");\n}\nawait f();\n'],
  ['a printed stack trace', 'async function f(): Promise<void> {\n  await null;\n  console.log(new Error("here").stack);\n}\nawait f();\n'],
  ['a promise that never settles', 'console.log(1);\nawait new Promise(() => {});\n'],
  ['process.exit during a wait', 'setTimeout(() => process.exit(7), 5);\nawait new Promise(() => {});\n'],
];

const valuesOf = (lines: readonly Line[], type: string, key: string): ReadonlySet<unknown> =>
  new Set(lines.filter((line) => line.type === type).map((line) => line[key]));

describe.each(nodes)('at the light level under Node $version', ({ path }) => {
  it.each(realPrograms)(
    '%j behaves the same when traced, and its trace has tasks and messages, but no wakers',
    async (programArguments, tasks, transports) => {
      const untraced = await run(path, programArguments);
      const traced = await runTraced([...light, ...programArguments], { node: path });
      expect({ stdout: traced.stdout, stderr: traced.stderr, code: traced.code, signal: traced.signal }).toEqual(untraced);

      expect(checkTrace(loadTrace(traced.trace).trace)).toEqual([]);
      const lines = exportLines(traced.trace);
      expect([...valuesOf(lines, 'trace', 'level')]).toEqual(['watch']);
      expect([...valuesOf(lines, 'task', 'name')]).toEqual(expect.arrayContaining([...tasks]));
      expect([...valuesOf(lines, 'message', 'transport')]).toEqual(expect.arrayContaining([...transports]));
      // Waits in Atomics.wait have a waker at the light level too.
      const waits = lines.filter((line) => line.reason !== 'Atomics.wait');
      expect([...valuesOf(waits, 'wait', 'readyNs')]).toEqual([null]);
      expect([...valuesOf(waits, 'wait', 'wokenBy')]).toEqual([null]);
      // Promise tasks exist only for reactions that block in Atomics.wait.
      const others = lines.filter((line) => line.name !== 'unknown reaction');
      expect([...valuesOf(others, 'task', 'kind')]).not.toContain('promise');
    },
  );

  it('records calls of process.nextTick in user code, but not in Node itself', async () => {
    const folder = makeFolder();
    writeFileSync(
      join(folder, 'ticks.mjs'),
      `import { PassThrough } from 'node:stream';
      setTimeout(() => {
        new PassThrough().on('end', () => process.nextTick(() => {})).resume().end('x');
      }, 1);`,
    );
    const lines = exportLines((await runTraced([...light, 'ticks.mjs'], { node: path, cwd: folder })).trace);
    const timer = lines.find((line) => line.type === 'task' && line.kind === 'timer');
    const ticks = lines.filter((line) => line.type === 'task' && line.kind === 'tick' && Number(line.createdNs) > Number(timer?.createdNs));
    expect(ticks.map(({ name, outcome }) => `${name} ${outcome}`)).toEqual(['process.nextTick finished']);
  });

  it.each(endings)('a program that ends with %s behaves the same when traced', async (_how, source) => {
    const folder = makeFolder();
    writeFileSync(join(folder, 'program.mts'), source);
    const untraced = await run(path, ['program.mts'], { cwd: folder });
    const { trace: _trace, ...traced } = await runTraced([...light, 'program.mts'], { node: path, cwd: folder });
    expect(traced).toEqual(untraced);
  });
});
