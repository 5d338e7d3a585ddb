// Vitest's settings for the soak test `arm`: the tests run natively, and every Node.js that they start is the one for ARM.

import { defineConfig, mergeConfig } from 'vitest/config';
import { shared } from '../../../vitest.config.ts';

// biome-ignore lint/style/noDefaultExport: Vitest reads the default export.
export default mergeConfig(
  shared,
  defineConfig({
    test: {
      include: ['test/soak/arm/onArm.ts', 'test/{e2e,integration,unit}/**/*.test.ts'],
      setupFiles: ['test/soak/arm/useArmNode.ts'],
      testTimeout: 900_000,
      maxWorkers: 1,
    },
  }),
);
