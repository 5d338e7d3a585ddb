// Programs that restrict the tracer, for example with a full stack or frozen built-in objects, behave the same when traced.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodes } from '../support/nodes.ts';
import { record } from './support/record.ts';
import { programs, run } from './support/runs.ts';

const folder = join(programs, 'hardened');

/** In Node 22, calling a promise hook on a full stack throws, which is reported as an uncaught exception. */
const skippedOnNode22: ReadonlySet<string> = new Set(['recursion.mjs']);

/** Returns the Node options from the `// options:` comment in the first line of a program. */
function optionsOf(name: string): readonly string[] {
  return /^\/\/ options: (.*)/.exec(readFileSync(join(folder, name), 'utf8'))?.[1]?.split(' ') ?? [];
}

/** Ignores V8's reports of stack overflows, which depend on the size of the stack frames and quote the instrumented source. */
function comparable(name: string, stderr: string): string {
  return name === 'recursion.mjs' ? '' : stderr.replaceAll(/\(node:\d+\)/g, '(node:PID)');
}

describe.each(nodes)('restricted programs under Node $version', ({ path, version }) => {
  const applicable = readdirSync(folder).filter((name) => version !== '22' || !skippedOnNode22.has(name));
  it.each(applicable)('%s behaves the same when traced', async (name) => {
    const programArguments = [...optionsOf(name), name];
    const untraced = await run(path, programArguments, { cwd: folder });
    const { stdout, stderr, code } = await record(['--', path, ...programArguments], { node: path, cwd: folder, takesHeapSnapshot: true });
    expect({ stdout, stderr: comparable(name, stderr), code }).toEqual({
      stdout: untraced.stdout,
      stderr: comparable(name, untraced.stderr),
      code: 0,
    });
  });
});
