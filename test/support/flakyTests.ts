// Records a passing and a failing run of the tests in test/programs/flaky, and finds their cause in the comparison.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createDiff } from '../../src/cli/diff/diffReport.ts';
import { record } from '../e2e/support/record.ts';
import { programs, root } from '../e2e/support/runs.ts';

const folder = join(programs, 'flaky');
const runnerArguments = {
  'node:test': ['--test'],
  Vitest: [join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--no-cache', '--root=.', '--config=support/vitest.config.mjs'],
};
/** The tests are really flaky, so a busy machine can change their result. */
const maxAttempts = 10;

type Runner = keyof typeof runnerArguments;

export const flakyTests: readonly string[] = readdirSync(folder).filter((file) => file.endsWith('.test.mjs'));

/** The position, from 1, of the first difference whose sentence names all lines with the comment `// cause`. @throws unless it is at most 3 */
export async function rankOfCause(file: string, runner: Runner): Promise<number> {
  const [passed, failed] = await Promise.all([recordUntil(file, runner, 0), recordUntil(file, runner, 1)]);
  return rankIn(file, passed, failed);
}

/** Like `rankOfCause`, for two traces of the file. */
export function rankIn(file: string, passed: string, failed: string): number {
  const messages = createDiff(passed, failed)
    .report.differences.slice(0, 3)
    .map(({ message }) => message);
  const lines = readFileSync(join(folder, file), 'utf8').split('\n');
  const causes = lines.flatMap((line, at) => (line.endsWith('// cause') ? new RegExp(`${file}:${at + 1}\\b`) : []));
  const rank = messages.findIndex((message) => causes.every((cause) => cause.test(message))) + 1;
  if (rank === 0) throw new Error(`The cause is not among:\n${messages.join('\n')}`);
  return rank;
}

async function recordUntil(file: string, runner: Runner, exitCode: 0 | 1): Promise<string> {
  const env = { ...process.env, VITEST: undefined, UNLUCKY: exitCode === 0 ? '' : '1' };
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const { code, trace } = await record(['--', 'node', ...runnerArguments[runner], file], { node: process.execPath, cwd: folder, env });
    if (code === exitCode) return trace;
  }
  throw new Error(`${file} never ended with code ${exitCode}.`);
}
