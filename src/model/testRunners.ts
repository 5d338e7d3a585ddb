// The supported test runners, one row each.

export type RunnerName = 'vitest' | 'jest' | 'mocha' | '@playwright/test' | 'node:test';

export interface TestRunner {
  /** The name of its package. */
  readonly name: RunnerName;
  /** What its test files import. */
  readonly module: string;
  /** Whether `test` or `it` is a global. */
  readonly hasGlobals: boolean;
  /** The script in its package; null if it is a part of Node.js. */
  readonly script: string | null;
  /** Other packages with a command that starts it. */
  readonly commands: readonly string[];
  /** The packages whose own callbacks the scheduler leaves alone. `*` stands for the rest of a name. */
  readonly internals: readonly string[];
  /** The packages that evaluate the user's files with `node:vm`. The first is loaded wherever its tests run. */
  readonly evaluators: readonly string[];
  /** The arguments before the filter, the option that filters by title, and the arguments before the file. Null if it selects by line. */
  readonly args: readonly [before: readonly string[], filter: string | null, beforeFile: readonly string[]];
  /** In the error of a test that has timed out. */
  readonly timeout: RegExp;
}

/** What test files call, as parts of regular expressions. Programs use the rare names for other things too. */
export const testCalls = {
  test: 'test|it',
  rareTest: 'fit|specify',
  suite: 'describe|suite',
  rareSuite: 'fdescribe|context',
  setup: 'before(?:Each|All)?',
  teardown: 'after(?:Each|All)?',
} as const;

/** In the name of a test, between the titles of its suites and its own. */
export const titleSeparator = ' › ';

const none = { hasGlobals: false, commands: [], internals: [], evaluators: [] };

export const testRunners: readonly TestRunner[] = [
  {
    ...none,
    name: 'vitest',
    module: 'vitest',
    script: 'vitest.mjs',
    internals: ['vitest', '@vitest', 'vite-node'],
    evaluators: ['vitest', 'vite-node'],
    args: [['run'], '--testNamePattern', []],
    timeout: /test timed out/i,
  },
  {
    name: 'jest',
    module: '@jest/globals',
    hasGlobals: true,
    script: 'bin/jest.js',
    commands: ['jest-cli'],
    internals: ['jest*', '@jest'],
    evaluators: ['jest-runtime'],
    args: [[], '--testNamePattern', ['--runTestsByPath']],
    timeout: /exceeded timeout of/i,
  },
  {
    ...none,
    name: 'mocha',
    module: 'mocha',
    hasGlobals: true,
    script: 'bin/mocha.js',
    internals: ['mocha'],
    args: [[], '--grep', []],
    timeout: /timeout of \d+ ?ms exceeded/i,
  },
  {
    ...none,
    name: '@playwright/test',
    module: '@playwright/test',
    script: 'cli.js',
    commands: ['playwright'],
    args: [['test'], null, []],
    timeout: /timeout of \d+ ?ms exceeded/i,
  },
  {
    ...none,
    name: 'node:test',
    module: 'node:test',
    script: null,
    args: [['--test'], '--test-name-pattern', []],
    timeout: /test timed out|resolution is still pending/i,
  },
];

export function runnerNamed(name: RunnerName): TestRunner {
  return testRunners.find((runner) => runner.name === name)!;
}

/** Matches the files of these packages or scopes, in a path with forward slashes. */
export function inPackages(names: readonly string[]): RegExp {
  return new RegExp(`/node_modules/(?:${names.join('|').replaceAll('*', '[\\w-]*')})/`);
}
