// Programs that can only partly be traced, for example with coverage: they behave the same when traced, and the trace lists its gaps.

import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { nodes } from '../support/nodes.ts';
import { record } from './support/record.ts';
import { type Ending, exportLines, programs, run, type TracedEnding } from './support/runs.ts';

interface Pair {
  readonly untraced: Ending;
  readonly traced: TracedEnding;
}

async function runBoth(node: string, programArguments: readonly string[], tracerOptions: readonly string[] = []): Promise<Pair> {
  const options = { cwd: programs };
  return {
    untraced: await run(node, programArguments, options),
    traced: await record([...tracerOptions, '--', node, ...programArguments], { node, ...options }),
  };
}

function expectUnchanged({ untraced, traced: { trace: _trace, ...ending } }: Pair): void {
  const comparable = (text: Ending): Ending => ({ ...text, stderr: text.stderr.replaceAll(/\(node:\d+\)/g, '(node:PID)') });
  expect(comparable(ending)).toEqual(comparable(untraced));
  expect(untraced.code).toBe(0);
}

describe.each(nodes)('partly traced programs under Node $version', ({ path }) => {
  it.each([
    ['evaluated code', ['--permission', '-e', 'console.log(process.permission.has("fs.read"))']],
    ['a file without write access', ['--permission', '--allow-fs-read=*', 'hardened/permission.mjs']],
  ])('with --permission, %s runs and the trace is empty', async (_what, programArguments) => {
    const pair = await runBoth(path, programArguments);
    expectUnchanged(pair);
    expect(loadTrace(pair.traced.trace).trace.threads).toHaveLength(0);
    const { stdout } = await run(process.execPath, ['../../dist/cli.cjs', 'info', pair.traced.trace]);
    expect(stdout).toContain('Nothing was recorded for');
  });

  it('functions in a vm context run, but have no names in the trace', async () => {
    const pair = await runBoth(path, ['gaps/vmContext.mjs']);
    expectUnchanged(pair);
    const names = exportLines(pair.traced.trace)
      .filter(({ type }) => type === 'task')
      .map(({ name }) => name);
    expect(names).toContain('outside');
    expect(names).not.toContain('inside');
  });

  it('with coverage, files run uninstrumented, and the trace says why their functions are missing', async () => {
    const pair = await runBoth(path, ['--experimental-test-coverage', 'nodeBehavior/parts/covered.ts']);
    expectUnchanged(pair);
    const lines = exportLines(pair.traced.trace);
    expect(lines.filter(({ type }) => type === 'task').map(({ name }) => name)).not.toContain('half');
    expect(lines.find(({ type }) => type === 'trace')?.gaps).toEqual([expect.stringContaining('while code coverage is collected')]);
  });

  it.each(['require', 'import'])('coverage through the inspector has the same ranges, after %s', async (how) =>
    expectUnchanged(await runBoth(path, ['--no-warnings', 'gaps/inspectorCoverage.cjs', how])),
  );

  it.each([
    ['nodeOptions in a configuration file', '--experimental-config-file=gaps/node.config.json', 'gaps/options.cjs'],
    ['NODE_OPTIONS in an --env-file', '--no-deprecation', 'nodeBehavior/optionsBehindShell.cjs'],
  ])('the trace reports that %s had no effect', async (what, ...programArguments) => {
    const pair = await runBoth(path, programArguments);
    expectUnchanged(pair);
    const lines = exportLines(pair.traced.trace);
    expect(lines.find(({ type }) => type === 'trace')?.gaps).toEqual([expect.stringContaining(`${what} had no effect`)]);
  });

  it('after process.execve, the trace has both programs and reports that the end of the first one is missing', async () => {
    // Mapped recording would not lose any records.
    const pair = await runBoth(path, ['--no-warnings', 'gaps/execve.mjs'], ['--write-mode', 'buffered']);
    expectUnchanged(pair);
    const { trace } = loadTrace(pair.traced.trace);
    expect(trace.threads).toHaveLength(2);
    const { stdout } = await run(process.execPath, ['../../dist/cli.cjs', 'info', pair.traced.trace]);
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain('was stopped before it wrote its last records');
  });
});
