// Published projects that ship their TypeScript sources and tests, and how to run those. The packages leave out their configuration.

export interface Project {
  readonly runner: string;
  /** Arguments of `node`. `results` is the file for the runner's JSON report, and `cache` an empty folder. */
  readonly args: (results: string, cache: string) => readonly string[];
  /** Added to the project. */
  readonly files?: Readonly<Record<string, string>>;
  /** Names in its sources, for `--node-state` and `--instances`. */
  readonly state: string;
  readonly instances: string;
  /** A source file of which values must be recorded. */
  readonly source: string;
}

function jest(config: object, ...tests: readonly string[]): Project['args'] {
  return (results, cacheDirectory) => [
    '../node_modules/jest/bin/jest.js',
    `--config=${JSON.stringify({ roots: ['src'], testTimeout: 120_000, cacheDirectory, ...config })}`,
    '--runInBand',
    '--json',
    `--outputFile=${results}`,
    ...tests,
  ];
}

const without = (...names: readonly string[]): string => `--testNamePattern=^(?!.*(?:${names.join('|')}))`;

const zodConfig = `export default {
  resolve: { alias: [{ find: /^zod\\/(.*)/, replacement: import.meta.dirname + '/src/$1/index.ts' }] },
  test: { isolate: false, testTimeout: 120_000 },
};`;
const zodTests = ['async', 'discriminated', 'enum', 'error', 'lazy', 'object', 'prototypes', 'recursive', 'refine', 'transform'];
const babel = { presets: ['@babel/preset-typescript'], plugins: ['@babel/plugin-transform-modules-commonjs'] };
const tsconfig = { target: 'es2018', isolatedModules: true, esModuleInterop: true };

/** Tests with a deadline in real time are left out, because probes make code slower, and so does a busy machine. */
export const projects: Readonly<Record<string, Project>> = {
  zod: {
    runner: 'Vitest and esbuild',
    args: (results) => [
      '../node_modules/vitest/vitest.mjs',
      'run',
      '--configLoader=native',
      '--no-cache',
      '--maxWorkers=1',
      '--reporter=json',
      `--outputFile=${results}`,
      ...zodTests.flatMap((name) => [`src/v3/tests/${name}`, `src/v4/classic/tests/${name}`]),
    ],
    files: { 'vitest.config.mjs': zodConfig },
    state: 'value,issues,_cached',
    instances: 'ZodObject,ParseStatus',
    source: 'src/v3/types.ts',
  },
  '@reduxjs/toolkit': {
    runner: 'Jest and tsc',
    args: jest(
      {
        transform: { '\\.ts$': ['ts-jest', { diagnostics: false, tsconfig }] },
        moduleNameMapper: { '^@reduxjs/toolkit$': '<rootDir>/src/index.ts', '^@internal/(.*)': '<rootDir>/src/$1' },
        snapshotFormat: { escapeString: true, printBasicPrototype: true },
        testEnvironment: 'jsdom',
      },
      'src/entities/tests/.*(test|spec)',
      'src/tests/(createAction|createSlice|matchers|combinedTest|configureStore|getDefaultMiddleware|isPlainObject).test',
    ),
    state: 'ids,started',
    instances: 'createSlice,MiddlewareArray',
    source: 'src/createSlice.ts',
  },
  '@tanstack/query-core': {
    runner: 'Jest and Babel',
    args: jest(
      {
        transform: { '\\.tsx?$': ['babel-jest', babel] },
        moduleNameMapper: { '^@tanstack/query-core$': '<rootDir>/src/index.ts' },
        testEnvironment: 'jsdom',
      },
      'src/tests/(hydration|notifyManager|onlineManager|focusManager|utils).test',
      without('serializeable values', 'cache time', 'complex keys', 'continue on hydration', 'set to pause'),
    ),
    state: 'state.status,focused,online',
    instances: 'QueryClient,QueryCache',
    source: 'src/hydration.ts',
  },
  '@apollo/utils.keyvaluecache': {
    runner: 'Jest and SWC',
    args: jest({ transform: { '\\.ts$': '@swc/jest' } }, without('based on ttl')),
    state: 'prefix,cache',
    instances: 'InMemoryLRUCache,PrefixingKeyValueCache',
    source: 'src/InMemoryLRUCache.ts',
  },
  optimism: {
    runner: 'Mocha and tsx',
    args: (results) => [
      '--import=tsx',
      '../node_modules/mocha/bin/mocha.js',
      '--timeout=120000',
      '--reporter=json',
      `--reporter-option=output=${results}`,
      ...['api', 'cache', 'context', 'deps', 'exceptions', 'key-trie'].map((name) => `src/tests/${name}.ts`),
    ],
    state: 'dirty,recomputing',
    instances: 'Entry',
    source: 'src/entry.ts',
  },
};
