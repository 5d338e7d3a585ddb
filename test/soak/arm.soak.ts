// Runs tests with Node.js for ARM under qemu. ARM_PARTS chooses parts, separated by commas. ARM_CORPUS=all runs every program of each rule.
//
// qemu runs on the memory model of its host, so this does not test the order in which an ARM CPU makes stores visible.

import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../e2e/support/runs.ts';
import { addArmAddon, armFolder, ensureArmNode, ensureArmRunners, ensureTemplates, runEmulated } from './arm/emulator.ts';
import type { SoakResult } from './soak.ts';

interface Part {
  /** Below `test/`. */
  readonly files: readonly string[];
  /** Selects tests by their name. */
  readonly names: RegExp;
  /** Installs what the tests need, because they have no network. */
  readonly prepare?: () => void;
}

const own = 'soak/arm/onArm.ts';

const parts: Readonly<Record<string, Part>> = {
  addon: { files: [own], names: /^the addon/ },
  transparency: { files: ['e2e/transparency/transparency.test.ts', 'integration/programs/realPrograms.test.ts'], names: /under Node '?24/ },
  rules: { files: [own], names: /^the rule corpus/ },
  signals: { files: ['e2e/cli/run.test.ts', own], names: /^run, with signals(?!.*delivers Ctrl)|^Ctrl\+C/ },
  scripts: { files: [own], names: /^an npm script/ },
  runners: { files: [own], names: /^the test runner/, prepare: ensureArmRunners },
  explore: { files: ['e2e/search/explore.test.ts'], names: /^makes a flaky test fail/ },
  // Only traces that are saved at the end, because an emulated program is too slow for the thresholds of other triggers.
  register: {
    files: ['e2e/recording/flightRecorder.test.ts'],
    names: /if it fails, in Node '?24|leaves nothing behind|if it was killed/,
  },
  keep: { files: ['integration/programs/limits.test.ts'], names: /--keep/ },
  killed: { files: ['e2e/recording/killedThreads.test.ts', own], names: /^an excerpt has no processes|^a killed process/ },
  templates: { files: [own], names: /^the example of/, prepare: ensureTemplates },
};

interface Report {
  readonly testResults: readonly {
    readonly message: string;
    readonly assertionResults: readonly {
      readonly fullName: string;
      readonly status: string;
      readonly failureMessages: readonly string[];
    }[];
  }[];
}

async function runPart(name: string, { files, names, prepare }: Part, node: string): Promise<SoakResult> {
  prepare?.();
  const report = join(armFolder, `${name}.json`);
  rmSync(report, { force: true });
  const startedMs = performance.now();
  const options = [
    '--config',
    'test/soak/arm/config.mjs',
    '--reporter=json',
    `--outputFile=${report}`,
    `--testNamePattern=${names.source}`,
  ];
  const vitest = [
    process.execPath,
    join(root, 'node_modules/vitest/vitest.mjs'),
    'run',
    ...files.map((file) => `test/${file}`),
    ...options,
  ];
  // tsx would look for an esbuild for ARM.
  const esbuild = join(root, 'node_modules/@esbuild/linux-x64/bin/esbuild');
  const { code } = await runEmulated(vitest, { ESBUILD_BINARY_PATH: esbuild, ARM_NODE: node });
  const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as Report;
  const tests = testResults.flatMap(({ assertionResults }) => assertionResults);
  const passed = tests.filter(({ status }) => status === 'passed').length;
  const failed = tests.filter(({ status }) => status === 'failed');
  const details = [
    ...testResults.flatMap(({ message }) => message || []),
    ...failed.map(({ fullName, failureMessages }) => `${fullName}: ${failureMessages[0]?.split('\n', 1)}`),
  ];
  const seconds = Math.round((performance.now() - startedMs) / 1000);
  return {
    text: [`${name}: ${passed} passed, ${failed.length} failed, ${seconds} s`, ...details].join('\n    '),
    hasPassed: code === 0 && passed > 0,
  };
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const chosen = process.env.ARM_PARTS?.split(',') ?? Object.keys(parts);
  const unknown = chosen.find((name) => !Object.hasOwn(parts, name));
  if (unknown !== undefined) throw new Error(`ARM_PARTS: unknown part ${unknown}, expected ${Object.keys(parts).join(', ')}.`);
  mkdirSync(armFolder, { recursive: true });
  const node = await ensureArmNode();
  const addon = await addArmAddon();
  try {
    for (const name of chosen) yield await runPart(name, parts[name], node);
  } finally {
    rmSync(addon);
  }
}
