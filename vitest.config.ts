// The settings of the tests, with a project for each suite.

import { defineConfig } from 'vitest/config';
import { leftOutPaths } from './scripts/testing/skips.mjs';
import { allSuites, foldersOf } from './scripts/testing/suites.mjs';
import { testTimeoutMs, waitTimeoutMs } from './test/support/timeouts.ts';

export const shared = defineConfig({
  test: {
    exclude: ['**/node_modules/**', ...leftOutPaths.map((path) => `test/${path.replace(/\/$/, '/**')}`)],
    setupFiles: ['test/support/setup.ts'],
    testTimeout: testTimeoutMs,
    hookTimeout: testTimeoutMs,
    expect: { poll: { timeout: waitTimeoutMs } },
    // Both cores are busy, so further threads of the garbage collector would only wait for each other. Few functions run often
    // enough in a test to repay their optimization.
    execArgv: ['--single-threaded-gc', '--min-semi-space-size=16', '--initial-old-space-size=512', '--invocation-count-for-turbofan=30000'],
    // Files that run in the same worker share their modules, because loading them again takes a third of the CPU time of unit tests.
    // The tests in VS Code share their window this way.
    isolate: false,
    // Node loads the modules itself. Vite would turn each use of an import into the call of a getter.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    maxConcurrency: 2,
  },
});

const projects = allSuites.map((suite, groupOrder) => ({
  test: {
    ...shared.test,
    name: suite.name,
    include: foldersOf(suite).map((folder) => `test/${folder}/**/*.test.ts`),
    env: suite.env,
    maxWorkers: suite.workers,
    sequence: { groupOrder },
  },
}));

export default defineConfig({ test: { experimental: shared.test?.experimental, projects } });
