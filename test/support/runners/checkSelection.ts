// Checks that a runner runs exactly one test with the command of "Run Test at Cursor with Timeline".

import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { testCommand } from '../../../src/extension/tests/testCommand.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { findTest } from '../../../src/transform/findTest.ts';
import { makeFolder, runTraced } from '../../e2e/support/runs.ts';
import { createProject, env, outcomesOf } from './checkRunner.ts';
import type { Setup } from './setups.ts';

/** @throws AssertionError */
export async function checkSelection(setup: Setup, packages: string): Promise<void> {
  const project = makeFolder();
  createProject(project, setup, packages);
  const file = join(project, 'shop.test.ts');
  const source = readFileSync(file, 'utf8');
  const { args, cwd } = testCommand(file, source, findTest(source, file, 7))!;
  const { trace } = await runTraced(['--', ...args], { node: process.execPath, cwd, env });
  assert.deepEqual(outcomesOf(loadTrace(trace).trace), ['shop › loads: succeeded']);
  for (const folder of [project, dirname(trace)]) rmSync(folder, { recursive: true });
}
