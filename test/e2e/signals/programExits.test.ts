// Programs that exit, crash or are killed leave a readable trace. Mapped recording loses no records; buffered recording counts lost ones.

import { spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { withNodeOptions } from '../../support/nodeOptions.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';
import { record } from '../support/record.ts';
import { exportLinesOf, type Line, makeFolder, root } from '../support/runs.ts';
import { without } from '../support/variants.ts';

// On Windows, the addon also needs zig and headers that Node.js does not install there.
const hasCompiler =
  process.platform !== 'win32' && ['cc', 'gcc', 'clang'].some((compiler) => spawnSync(compiler, ['--version']).status === 0);
/** Whether the native addon has been built. */
const isMappedBuilt = existsSync(join(root, 'dist/native'));
const writeModes = isMappedBuilt ? ['mapped', 'buffered'] : ['buffered'];

/** Number of async calls that each program makes before it exits. It prints `worked` after the last one. */
const calls = 1000;

const workload = `
async function work(n) { await null; return n; }
async function main() {
  for (let n = 0; n < ${calls}; n++) await work(n);
  process.stdout.write('worked\\n');
`;

/** `isLastRecordWritten`: whether buffered recording can flush its buffer before the process exits. */
const endings: readonly {
  readonly name: string;
  readonly source: string;
  readonly isLastRecordWritten: boolean;
  readonly code: number | null;
  readonly signal: string | null;
  readonly options?: string;
}[] = [
  { name: 'ends normally', source: `${workload}}\nmain();`, isLastRecordWritten: true, code: 0, signal: null },
  {
    name: 'throws an uncaught exception',
    source: `${workload} setImmediate(() => { throw new Error('gone'); });}\nmain();`,
    isLastRecordWritten: true,
    code: 1,
    signal: null,
  },
  {
    name: 'has an unhandled rejection',
    source: `${workload} throw new Error('gone');}\nmain();`,
    isLastRecordWritten: true,
    code: 1,
    signal: null,
  },
  { name: 'calls process.exit', source: `${workload} process.exit(4);}\nmain();`, isLastRecordWritten: true, code: 4, signal: null },
  {
    name: 'kills itself with SIGTERM',
    source: `${workload} process.kill(process.pid, 'SIGTERM'); setTimeout(() => {}, 1000);}\nmain();`,
    isLastRecordWritten: false,
    code: null,
    signal: 'SIGTERM',
  },
  {
    name: 'kills itself with SIGKILL',
    source: `${workload} process.kill(process.pid, 'SIGKILL'); setTimeout(() => {}, 1000);}\nmain();`,
    isLastRecordWritten: false,
    code: null,
    signal: 'SIGKILL',
  },
  { name: 'aborts', source: `${workload} process.abort();}\nmain();`, isLastRecordWritten: false, code: null, signal: 'SIGABRT' },
  {
    name: 'is killed by another process',
    source: `${workload} require('node:child_process').execFileSync('kill', ['-9', String(process.pid)], { env: process.env }); setTimeout(() => {}, 1000);}\nmain();`,
    isLastRecordWritten: false,
    code: null,
    signal: 'SIGKILL',
  },
  {
    name: 'runs out of memory',
    source: `${workload} const all = []; for (;;) all.push(new Array(100_000).fill(all.length / 3)); }\nmain();`,
    isLastRecordWritten: false,
    code: null,
    signal: 'SIGABRT',
    options: '--max-old-space-size=40',
  },
];

function linesOfType(lines: readonly Line[], type: string): readonly Line[] {
  return lines.filter((line) => line.type === type);
}

function workTasks(lines: readonly Line[]): readonly Line[] {
  return linesOfType(lines, 'task').filter((task) => task.name === 'work');
}

function expectNothingLost(lines: readonly Line[]): void {
  expect(lines[0].lost).toBe(0);
  expect(workTasks(lines)).toHaveLength(calls);
  expect(workTasks(lines).every((task) => task.outcome === 'fulfilled')).toBe(true);
}

describe('mapped recording', () => {
  it.skipIf(!hasCompiler)('the native addon has been built', () => {
    expect(isMappedBuilt).toBe(true);
  });
});

/** By write mode: further exits that can flush a buffer, and further ones that cannot. */
const soakOnly = byEffort<Readonly<Record<string, readonly string[]>>>(
  {
    mapped: [
      'ends normally',
      'has an unhandled rejection',
      'calls process.exit',
      'kills itself with SIGTERM',
      'is killed by another process',
    ],
    buffered: ['kills itself with SIGKILL', 'aborts', 'is killed by another process', 'runs out of memory'],
  },
  {},
);

const cases = nodes.flatMap((node) => writeModes.map((writeMode) => ({ ...node, writeMode })));

describe.each(cases)('program exits under Node $version, $writeMode recording', ({ path, writeMode }) => {
  // tracer/exit.test.ts has the exits that flush a buffer.
  const exits = endings.filter(({ isLastRecordWritten }) => writeMode === 'mapped' || !isLastRecordWritten);
  it.each(without(exits, soakOnly[writeMode] ?? [], ({ name }) => name))(
    'the trace is readable and counts lost records if the program $name',
    async ({ source, isLastRecordWritten, code, signal, options = '' }) => {
      const folder = makeFolder();
      writeFileSync(join(folder, 'program.cjs'), source);
      const env = { ...process.env, NODE_OPTIONS: withNodeOptions(options) };
      const ending = await record(['--write-mode', writeMode, 'program.cjs'], { node: path, cwd: folder, env });
      expect({ stdout: ending.stdout, code: ending.code, signal: ending.signal }).toEqual({ stdout: 'worked\n', code, signal });

      const lines = exportLinesOf(ending.trace, 'trace', 'task');
      const header = lines[0];
      if (isLastRecordWritten || writeMode === 'mapped') {
        expectNothingLost(lines);
      } else {
        expect(header.lostAtMost).toBeGreaterThan(0);
        expect(calls - workTasks(lines).length).toBeLessThanOrEqual(Number(header.lostAtMost));
      }
    },
  );

  it('no record is lost if a worker is terminated', async () => {
    const folder = makeFolder();
    writeFileSync(
      join(folder, 'program.cjs'),
      `const { Worker, isMainThread, parentPort } = require('node:worker_threads');
async function work(n) { await null; return n; }
if (isMainThread) {
  const worker = new Worker(__filename);
  worker.on('message', () => worker.terminate());
  worker.on('exit', (code) => console.log('terminated with', code));
} else {
  (async () => { for (let n = 0; n < ${calls}; n++) await work(n); parentPort.postMessage('worked'); for (;;) await work(0); })();
}`,
    );
    const ending = await record(['--write-mode', writeMode, 'program.cjs'], { node: path, cwd: folder, takesHeapSnapshot: true });
    expect(ending.stdout).toBe('terminated with 1\n');
    const lines = exportLinesOf(ending.trace, 'trace', 'task', 'event');
    expect([lines[0].lost, lines[0].gaps]).toEqual([0, []]);
    expect(workTasks(lines).length).toBeGreaterThanOrEqual(calls);
    const { threads } = loadTrace(ending.trace).trace;
    expect(threads.map(({ complete, exitCode }) => [complete, exitCode])).toEqual([
      [true, 0],
      [true, 1],
    ]);
    expect(linesOfType(lines, 'event').some((event) => event.kind === 'join')).toBe(true);
  });
});
