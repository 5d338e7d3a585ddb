// What all suites have in common: time limits, the seed, and two workers, so that a 2-core machine is enough.

import { defineConfig } from 'vitest/config';
import { testTimeoutMs, waitTimeoutMs } from './test/support/timeouts.ts';

export default defineConfig({
  test: {
    include: ['**/*.test.ts'],
    exclude: ['**/node_modules/**', 'build/**', 'test/programs/**', 'test/fixtures/**', 'test/packages/**'],
    setupFiles: ['test/support/setup.ts'],
    testTimeout: testTimeoutMs,
    hookTimeout: testTimeoutMs,
    expect: { poll: { timeout: waitTimeoutMs } },
    maxWorkers: 2,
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
