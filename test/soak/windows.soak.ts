// Runs `npm start`, the tests, the test runners and the templates with Node.js for Windows, under Wine. Needs root on Debian, and zig.
//
// WINDOWS_PARTS chooses among start, console, runners, templates, and paths below test/, separated by commas.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { crossBuild } from '../../scripts/releasing/crossBuild.mjs';
import { jest, mocha, nodeTest, playwright, vitest } from '../support/runners/setups.ts';
import { templateChecks } from './platforms/templateChecks.ts';
import { checkout, updateCheckout } from './platforms/windowsCheckout.ts';
import { checkCtrlC, checkRunnerWithNpm, checkTemplate } from './platforms/windowsChecks.ts';
import { runOnWindows, startWine } from './platforms/wine.ts';
import { attempt, type SoakResult } from './soak.ts';

const runners = { Vitest: vitest(), Jest: jest('babel-jest'), 'node:test': nodeTest, Mocha: mocha(), Playwright: playwright('module') };

const checks: Readonly<Record<string, () => AsyncGenerator<SoakResult, void>>> = {
  async *start() {
    yield attempt('npm start, without the addon', async () => {
      assert.match(await succeed('cmd', '/c', 'npm', 'start'), /An update of total was lost.*Timeline {2}file:/s);
    });
    addAddon();
  },
  async *console() {
    yield attempt('Ctrl+C', () => checkCtrlC(['hang.ts']));
    yield attempt('Ctrl+C in npm start', () => checkCtrlC(['npm', 'start']));
  },
  async *runners() {
    for (const [name, setup] of Object.entries(runners)) yield attempt(`npm test with ${name}`, () => checkRunnerWithNpm(setup));
  },
  async *templates() {
    for (const [name, ofTemplate] of Map.groupBy(templateChecks, ({ template }) => template))
      yield attempt(`template ${name}`, () => checkTemplate(name, ofTemplate));
  },
};

function addAddon(): void {
  crossBuild('win32-x64', join(checkout, 'dist/native'));
}

async function succeed(...command: readonly string[]): Promise<string> {
  const { code, output } = await runOnWindows(checkout, command).ended;
  assert.equal(code, 0, output);
  return output;
}

async function runTests(path: string): Promise<SoakResult> {
  const { code, output } = await runOnWindows(checkout, ['node', 'scripts/test.mjs', path], { timeoutMs: 3_600_000 }).ended;
  return { text: output.trim(), hasPassed: code === 0 };
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const stop = startWine();
  try {
    await updateCheckout();
    await succeed('node', 'scripts/build.mjs');
    addAddon();
    for (const part of process.env.WINDOWS_PARTS?.split(',') ?? [...Object.keys(checks), 'architecture', 'unit', 'e2e'])
      yield* checks[part]?.() ?? [runTests(part)];
  } finally {
    stop();
  }
}
