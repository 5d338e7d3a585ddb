// Programs that use published packages behave the same when traced.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../../e2e/support/record.ts';
import { exportLinesOf, root, run } from '../../e2e/support/runs.ts';
import { nodes } from '../../support/nodes.ts';
import { onlyThorough } from '../../support/thorough.ts';
import { checkTrace } from '../../support/traceInvariants.ts';

interface RealProgram {
  readonly name: string;
  readonly programArguments: readonly string[];
  /** Some of the tasks in its trace. */
  readonly tasks: readonly string[];
  readonly processes: number;
  readonly threads: number;
  readonly transports: readonly string[];
}

const realPrograms: readonly RealProgram[] = [
  {
    name: 'an express server in a child process, CommonJS',
    programArguments: ['express/main.cjs'],
    tasks: ['add', 'main'],
    processes: 2,
    threads: 2,
    transports: ['ipc', 'http'],
  },
  {
    name: 'a pool of the npm package piscina',
    programArguments: ['piscina/main.mjs'],
    tasks: ['submit', 'square', 'load'],
    processes: 1,
    threads: 3,
    transports: ['messagePort'],
  },
  ...onlyThorough(
    {
      name: 'a cluster of two workers',
      programArguments: ['cluster/main.mjs'],
      tasks: ['handle', 'primary'],
      processes: 3,
      threads: 3,
      transports: ['http'],
    },
    {
      name: 'the sample of the extension',
      programArguments: [join(root, 'media/sample/crawler.ts')],
      tasks: ['crawl', 'countWords'],
      processes: 2,
      threads: 3,
      transports: ['ipc', 'http', 'worker'],
    },
    {
      name: 'a fastify server in a child process under autocannon',
      programArguments: ['fastify/main.ts'],
      tasks: ['findItem'],
      processes: 2,
      threads: 2,
      transports: ['ipc', 'http'],
    },
    {
      name: 'ten thousand async tasks at once',
      programArguments: ['tenThousand.ts'],
      tasks: ['fetchRow', 'handleRow'],
      processes: 1,
      threads: 1,
      transports: [],
    },
  ),
];

const namesOf = (lines: readonly Readonly<Record<string, unknown>>[], type: string, key: string): ReadonlySet<unknown> =>
  new Set(lines.filter((line) => line.type === type).map((line) => line[key]));

describe.each(nodes)('real programs under Node $version', ({ path }) => {
  it.each(realPrograms)('$name behaves the same when traced, and its trace has the expected lanes, tasks and messages', async (program) => {
    const untraced = await run(path, program.programArguments);
    const traced = await record(program.programArguments, { node: path, takesHeapSnapshot: true });
    expect({ stdout: traced.stdout, stderr: traced.stderr, code: traced.code, signal: traced.signal }).toEqual(untraced);
    expect(untraced.code).toBe(0);

    expect(checkTrace(loadTrace(traced.trace).trace)).toEqual([]);
    const lines = exportLinesOf(traced.trace, 'lane', 'task', 'message');
    const lanes = lines.filter((line) => line.type === 'lane');
    expect(lanes.filter((lane) => lane.kind === 'process')).toHaveLength(program.processes);
    expect(lanes.filter((lane) => lane.kind === 'thread')).toHaveLength(program.threads);
    expect([...namesOf(lines, 'task', 'name')]).toEqual(expect.arrayContaining([...program.tasks]));
    expect([...namesOf(lines, 'message', 'transport')]).toEqual(expect.arrayContaining([...program.transports]));
  });
});
