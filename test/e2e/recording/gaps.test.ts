// Programs that can only partly be traced, for example with coverage: they behave the same when traced, and the trace lists its gaps.

import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { nodes } from '../../support/nodes.ts';
import { expectUnchanged, runBoth } from '../support/runBoth.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { exportLines, programs } from '../support/runs.ts';

describe.each(nodes)('partly traced programs under Node $version', ({ path }) => {
  it.each([
    ['evaluated code', ['--permission', '-e', 'console.log(process.permission.has("fs.read"))']],
    ['a file without write access', ['--permission', '--allow-fs-read=*', 'hardened/permission.mjs']],
  ])('with --permission, %s runs and the trace is empty', async (_what, programArguments) => {
    const pair = await runBoth(path, programArguments);
    expectUnchanged(pair);
    expect(loadTrace(pair.traced.trace).trace.threads).toHaveLength(0);
    const { stdout } = await runCliHere(programs, 'info', pair.traced.trace);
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

  it('coverage through the inspector has the same ranges, after require', async () =>
    expectUnchanged(await runBoth(path, ['--no-warnings', 'gaps/inspectorCoverage.cjs', 'require'])));

  it('the trace reports that nodeOptions in a configuration file had no effect', async () => {
    // Node.js ignores the file if the variable is set.
    vi.stubEnv('NODE_OPTIONS', undefined);
    onTestFinished(() => void vi.unstubAllEnvs());
    const pair = await runBoth(path, ['--experimental-config-file=gaps/node.config.json', 'gaps/options.cjs']);
    expectUnchanged(pair);
    const lines = exportLines(pair.traced.trace);
    expect(lines.find(({ type }) => type === 'trace')?.gaps).toEqual([
      expect.stringContaining('nodeOptions in a configuration file had no effect'),
    ]);
  });

  it('after process.execve, the trace has both programs and reports that the end of the first one is missing', async () => {
    // Mapped recording would not lose any records.
    const pair = await runBoth(path, ['--no-warnings', 'gaps/execve.mjs'], ['--write-mode', 'buffered']);
    expectUnchanged(pair);
    const { trace } = loadTrace(pair.traced.trace);
    expect(trace.threads).toHaveLength(2);
    const { stdout } = await runCliHere(programs, 'info', pair.traced.trace);
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain('was stopped before it wrote its last records');
  });
});
