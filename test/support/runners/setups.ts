// How each test runner runs the project in test/programs/runners.

export interface Setup {
  /** Arguments of `node`. */
  readonly args: readonly string[];
  /** The first line of each test file. */
  readonly header: string;
  /** Added to the package.json. */
  readonly manifest: object;
  /** Whether the runner can run features.test.ts. */
  readonly hasFeatures: boolean;
  /** Options of `run`. */
  readonly options?: readonly string[];
}

/** All options that add probes. */
export const allOptions: readonly string[] = ['--variables', '--record-arguments', '--node-state', 'price', '--instances', 'Basket'];

const withTimeout = (call: string): string => `const withTimeout = (name: string, body: () => Promise<void>) => ${call};`;

export function vitest(...options: readonly string[]): Setup {
  return {
    args: [
      'node_modules/vitest/vitest.mjs',
      'run',
      '--update',
      '--no-cache',
      '--maxWorkers=1',
      '--reporter=verbose',
      '--testTimeout=0',
      ...options,
    ],
    header: `import { describe, expect, it, vi as mocks } from 'vitest'; ${withTimeout('it(name, body, 200)')}`,
    manifest: { type: 'module' },
    hasFeatures: true,
  };
}

const jestTransforms = {
  'babel-jest': ['babel-jest', { presets: ['@babel/preset-typescript'], plugins: ['@babel/plugin-transform-modules-commonjs'] }],
  'ts-jest': ['ts-jest', { diagnostics: false, tsconfig: { target: 'es2022', isolatedModules: true, esModuleInterop: true } }],
  swc: '@swc/jest',
  esm: ['babel-jest', { presets: ['@babel/preset-typescript'] }],
};

export function jest(transform: keyof typeof jestTransforms, ...options: readonly string[]): Setup {
  const isEsm = transform === 'esm';
  const config = { transform: { '\\.ts$': jestTransforms[transform] }, extensionsToTreatAsEsm: isEsm ? ['.ts'] : [], testTimeout: 60_000 };
  return {
    args: [...(isEsm ? ['--experimental-vm-modules'] : []), 'node_modules/jest/bin/jest.js', '-u', '--verbose', ...options],
    header: `import { jest as mocks } from '@jest/globals'; ${withTimeout('it(name, body, 200)')}`,
    manifest: { jest: { ...config, cacheDirectory: '.cache' } },
    hasFeatures: true,
  };
}

export const nodeTest: Setup = {
  args: ['--test', '--test-reporter=spec'],
  header: `import { describe, it } from 'node:test'; ${withTimeout('it(name, { timeout: 200 }, body)')}`,
  manifest: { type: 'module' },
  hasFeatures: false,
};

export function mocha(...options: readonly string[]): Setup {
  return {
    args: ['node_modules/mocha/bin/mocha.js', '--timeout=60000', 'shop.test.ts', ...options],
    header: withTimeout('it(name, body).timeout(200)'),
    manifest: { type: 'module', scripts: { test: 'mocha' } },
    hasFeatures: false,
  };
}

export function playwright(type: 'module' | 'commonjs'): Setup {
  return {
    args: ['node_modules/@playwright/test/cli.js', 'test', '--reporter=list'],
    header: `import { test as it } from '@playwright/test'; const { describe } = it; ${withTimeout('it(name, () => { it.setTimeout(1000); return body(); })')}`,
    manifest: { type },
    hasFeatures: false,
  };
}
