// Compares programs of a folder in test/programs with and without the tracer.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { inTurn, splitOutput } from './inTurn.ts';
import { record } from './record.ts';
import { type Ending, programs, run, runTraced } from './runs.ts';
import { without } from './variants.ts';

/** These look at what the program inherits from the command line. */
const withCommandLine = ['processItself.mjs', 'abortOnUncaught.cjs'];

/** Returns the groups, and each other program of the folder that is not left out. A group has names with spaces between them. */
export function groupsIn(folder: string, groups: readonly string[], leftOut: readonly string[]): readonly string[] {
  const names = readdirSync(join(programs, folder)).filter((name) => /\.[cm]?[jt]s$/.test(name));
  return [...groups, ...without(names, [...groups.flatMap((group) => group.split(' ')), ...leftOut])];
}

/**
 * The programs of a group share a process, with the Node options from their `// options:` comments. Returns the untraced ending.
 * @param comparable - leaves out what may differ
 */
export async function expectSameBehavior(node: string, folder: string, group: string, comparable = withoutPids): Promise<Ending> {
  const [cwd, names] = [join(programs, folder), group.split(' ')];
  const options = names.flatMap((name) => /^\/\/ options: (.*)/.exec(readFileSync(join(cwd, name), 'utf8'))?.[1]?.split(' ') ?? []);
  const args = [...options, ...(names.length > 1 ? [inTurn] : []), ...names];
  const untraced = await run(node, args, { cwd });
  const start = withCommandLine.includes(group) ? runTraced : record;
  const { trace: _trace, ...traced } = await start(['--', node, ...args], { node, cwd, takesHeapSnapshot: true });
  expect(comparable(traced)).toEqual(comparable(untraced));
  if (names.length > 1) splitOutput(untraced, names.length);
  expect(untraced.stdout).not.toBe('');
  return untraced;
}

/** Replaces the process id in Node's warnings. */
function withoutPids(ending: Ending): Ending {
  return { ...ending, stderr: ending.stderr.replaceAll(/\(node:\d+/g, '(node:PID') };
}
