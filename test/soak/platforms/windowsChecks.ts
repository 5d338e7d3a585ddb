// What a user does on Windows that no test file can: pressing Ctrl+C in a console, and running test runners and templates through npm.

import assert from 'node:assert/strict';
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { programs } from '../../e2e/support/runs.ts';
import { createProject } from '../../support/runners/checkRunner.ts';
import type { Setup } from '../../support/runners/setups.ts';
import { type TemplateCheck, templateEnvironment } from './templateChecks.ts';
import { checkout, installForWindows } from './windowsCheckout.ts';
import { runOnWindows, toWindows } from './wine.ts';

const tool: readonly string[] = ['node', toWindows(join(checkout, 'dist/cli.cjs'))];
const record = [...tool, 'run', '--out', 'run.ctrace'];

function emptyFolder(path: string): string {
  rmSync(path, { recursive: true, force: true });
  mkdirSync(path, { recursive: true });
  return path;
}

/** `command` runs hang.ts. */
export async function checkCtrlC(command: readonly string[]): Promise<void> {
  const cwd = emptyFolder(join(checkout, '../my app'));
  copyFileSync(join(programs, 'platforms/hang.ts'), join(cwd, 'hang.ts'));
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ type: 'module', scripts: { start: 'node hang.ts' } }));
  const { child, ended } = runOnWindows(cwd, [...record, ...command], { hasTerminal: true, timeoutMs: 120_000 });
  while (!existsSync(join(cwd, 'ready')) && child.exitCode === null && !child.killed) await sleep(100);
  // Long after the last record, which must not be taken for the end of the program.
  await sleep(2000);
  child.stdin!.on('error', () => {}).write('\x03');
  const { output } = await ended;
  assert.ok(existsSync(join(cwd, 'run.ctrace')), output);
  const { trace } = loadTrace(join(cwd, 'run.ctrace'));
  assert.equal(trace.header.ended?.signal, 'SIGINT', output);
  const findings = collectFindings(trace).map(({ rule, location }) => `${rule}:${location?.line}`);
  for (const expected of ['never-settled:5', 'keeps-process-open:8'])
    assert.ok(findings.includes(expected), `${expected} is not among ${findings}`);
}

/** Wine has no junctions, so the project is inside the folder that has the runners. */
export async function checkRunnerWithNpm(setup: Setup): Promise<void> {
  const cwd = join(checkout, 'test/packages/runners/current/shop');
  createProject(cwd, { ...setup, hasFeatures: false });
  const test = ['node', ...setup.args.map((argument) => argument.replace(/^node_modules/, '../$&'))].join(' ');
  const manifest = JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8'));
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ ...manifest, scripts: { test } }));
  const alone = await runOnWindows(cwd, ['cmd', '/c', 'npm', 'test']).ended;
  const traced = await runOnWindows(cwd, [...record, 'npm', 'test']).ended;
  assert.equal(traced.code, alone.code, traced.output);
  for (const { output } of [alone, traced]) assert.match(output, /no such item/);
  const failures = collectFindings(loadTrace(join(cwd, 'run.ctrace')).trace).filter(({ rule }) => rule === 'test-failed');
  assert.deepEqual(
    failures.map(({ name }) => name),
    ['shop › fails', 'shop › hangs'],
    traced.output,
  );
  assert.deepEqual([failures[0].location?.file, failures[0].location?.line], [toWindows(join(cwd, 'shop.ts')), 10]);
}

/** Creates the project in the current folder, runs its scripts, and records its example. */
export async function checkTemplate(template: string, checks: readonly TemplateCheck[]): Promise<void> {
  const cwd = emptyFolder(join(checkout, '../my projects', template));
  const expectOutput = async (command: readonly string[], success: RegExp): Promise<void> => {
    const { code, output } = await runOnWindows(cwd, command, { env: templateEnvironment }).ended;
    assert.ok(code === 0 && success.test(output), `${command.join(' ')} ended with ${code}:\n${output.slice(-3000)}`);
  };
  await expectOutput([...tool, 'new', template, '.', '--no-install'], /npm/);
  await installForWindows(cwd);
  for (const { script, success } of checks)
    await expectOutput(script === 'start' ? [...record, 'npm', 'start'] : ['cmd', '/c', 'npm', 'run', script], success);
}
