// Measures the CPU time of traced test runs, including the launcher, relative to untraced ones.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { measure } from '../bench/cpuTime.ts';
import { makeFolder } from '../e2e/support/runs.ts';
import { createProject } from '../support/runners/checkRunner.ts';
import { ensureRunners } from '../support/runners/packages.ts';
import { jest, mocha, nodeTest, playwright, vitest } from '../support/runners/setups.ts';
import { commandLine, median, type SoakResult } from './soak.ts';

const setups = {
  Vitest: vitest(),
  Jest: jest('babel-jest'),
  'node:test': nodeTest,
  Mocha: mocha(),
  'Playwright Test': playwright('module'),
};
const pairs = 3;
const maxRatio = 3;
const tests = `
import { loadItem } from './shop.ts';
for (let test = 0; test < 200; test++) it('loads ' + test, async () => {
  await Promise.all(Array.from({ length: 10 }, () => loadItem('tea')));
});`;

export async function* soak(): AsyncGenerator<SoakResult, void> {
  for (const [name, setup] of Object.entries(setups)) {
    const folder = makeFolder();
    createProject(folder, { ...setup, hasFeatures: false }, ensureRunners('current'));
    writeFileSync(join(folder, 'shop.test.ts'), setup.header + tests);
    const cpuOf = (args: readonly string[]): number => measure(['env', '-C', folder, process.execPath, ...args]).cpuSeconds;
    const traced = [commandLine, 'run', '--quiet', '--', process.execPath, ...setup.args];
    // Fills the caches of the runner and the tracer.
    cpuOf(traced);
    const times = Array.from({ length: pairs }, () => ({ plain: cpuOf(setup.args), traced: cpuOf(traced) }));
    const ratios = times.map((pair) => pair.traced / pair.plain);
    const untraced = median(times.map(({ plain }) => plain)).toFixed(2);
    yield {
      text: `${name}: ${untraced} s untraced, ratios ${ratios.map((ratio) => ratio.toFixed(2)).join(', ')}`,
      hasPassed: median(ratios) <= maxRatio,
    };
    rmSync(folder, { recursive: true });
  }
}
