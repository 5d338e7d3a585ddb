// Level `watch` with real packages and with floods of requests.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { countActivities } from '../../../src/report/activityCounts.ts';
import { record } from '../../e2e/support/record.ts';
import { exportLines, type Line, programs, run } from '../../e2e/support/runs.ts';
import { nodes } from '../../support/nodes.ts';
import { onlyThorough } from '../../support/thorough.ts';
import { checkTrace } from '../../support/traceInvariants.ts';

const watch = ['--level', 'watch'] as const;

/** Programs, and some of the tasks and transports that their traces contain. */
const realPrograms: readonly (readonly [programArguments: readonly string[], tasks: readonly string[], transports: readonly string[]])[] = [
  [['piscina/main.mjs'], ['submit'], ['messagePort']],
  ...onlyThorough(
    [['cluster/main.mjs'], ['primary'], ['http']],
    [['fastify/main.ts'], ['findItem'], ['http']],
    [['tenThousand.ts'], ['fetchRow', 'handleRow'], []],
  ),
];

const valuesOf = (lines: readonly Line[], type: string, key: string): ReadonlySet<unknown> =>
  new Set(lines.filter((line) => line.type === type).map((line) => line[key]));

describe.each(nodes)('at level watch under Node $version', ({ path }) => {
  it.each(realPrograms)(
    '%j behaves the same when traced, and its trace has tasks and matched messages',
    async (programArguments, tasks, transports) => {
      const untraced = await run(path, programArguments);
      const traced = await record([...watch, ...programArguments], { node: path });
      expect({ stdout: traced.stdout, stderr: traced.stderr, code: traced.code, signal: traced.signal }).toEqual(untraced);

      expect(checkTrace(loadTrace(traced.trace).trace)).toEqual([]);
      const lines = exportLines(traced.trace);
      expect(lines.some((line) => line.type === 'span' && line.kind === 'watch')).toBe(true);
      expect([...valuesOf(lines, 'task', 'name')]).toEqual(expect.arrayContaining([...tasks]));
      expect([
        ...valuesOf(
          lines.filter(({ send, receive }) => send && receive),
          'message',
          'transport',
        ),
      ]).toEqual(expect.arrayContaining([...transports]));
    },
  );

  it('records the open requests at the exit, also if the event loop had no turn to check them', async () => {
    const { trace } = loadTrace((await record([...watch, join(programs, 'levels/flood.mjs'), 'blocked'], { node: path })).trace);
    expect(countActivities(trace, 'request', ['unfinished'])).toBe(16);
  });
});
