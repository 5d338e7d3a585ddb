// Detects the test runner of a file, and builds the command that runs one of its tests.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { valueOrNull } from '../../host/valueOrNull.ts';
import type { TestLocation } from '../../model/source/testLocation.ts';

export type RunnerName = 'vitest' | 'jest' | 'mocha' | '@playwright/test' | 'node:test';

interface Runner {
  /** The name of its package. */
  readonly name: RunnerName;
  /** What its test files import. */
  readonly module: string;
  /** The script in its package; null if it is a part of Node.js. */
  readonly script: string | null;
  /** `file`: relative, with forward slashes. `test`: null for all tests of the file. */
  args(file: string, test: TestLocation | null): readonly string[];
}

const runners: readonly Runner[] = [
  { name: 'vitest', module: 'vitest', script: 'vitest.mjs', args: (file, test) => ['run', ...filter('--testNamePattern', test), file] },
  {
    name: 'jest',
    module: '@jest/globals',
    script: 'bin/jest.js',
    args: (file, test) => [...filter('--testNamePattern', test), '--runTestsByPath', file],
  },
  { name: 'mocha', module: 'mocha', script: 'bin/mocha.js', args: (file, test) => [...filter('--grep', test), file] },
  {
    name: '@playwright/test',
    module: '@playwright/test',
    script: 'cli.js',
    args: (file, test) => ['test', escapeRegExp(file.slice(1)) + (test === null ? '' : `:${test.line}`)],
  },
  { name: 'node:test', module: 'node:test', script: null, args: (file, test) => ['--test', ...filter('--test-name-pattern', test), file] },
];

export interface TestCommand {
  readonly args: readonly string[];
  /** The folder of the nearest package.json. */
  readonly cwd: string;
}

interface Manifest {
  readonly type?: unknown;
  readonly scripts?: { readonly test?: unknown };
  readonly dependencies?: object;
  readonly devDependencies?: object;
}

/** Returns null if the runner is unknown or not installed. */
export function testCommand(file: string, source: string, test: TestLocation | null): TestCommand | null {
  const { folders, packages, manifests, runner } = readProject(file, source);
  if (runner === undefined) return null;
  const cwd = packages[0] ?? dirname(file);
  const { name, script } = runner;
  const installed = script === null ? [] : folders.map((folder) => join(folder, 'node_modules', name, script)).filter(existsSync);
  if (script !== null && installed.length === 0) return null;
  const nodeOptions = String(manifests[0]?.scripts?.test).match(/--experimental-(?:vm-modules|test-module-mocks)/g) ?? [];
  const path = `./${relative(cwd, file).replaceAll(sep, '/')}`;
  return { args: ['node', ...nodeOptions, ...installed.slice(0, 1), ...runner.args(path, test)], cwd };
}

/** `runner` is null if it is unknown. */
export function describeProject(file: string, source: string): { readonly runner: RunnerName | null; readonly isModulePackage: boolean } {
  const { manifests, runner } = readProject(file, source);
  return { runner: runner?.name ?? null, isModulePackage: manifests[0]?.type === 'module' };
}

function readProject(file: string, source: string) {
  const folders = foldersAbove(file);
  const packages = folders.filter((folder) => existsSync(join(folder, 'package.json')));
  const manifests = packages.map(
    (folder): Manifest => valueOrNull(() => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))) ?? {},
  );
  const runner = runners.find(({ module }) => imports(source, module)) ?? manifests.map(runnerOf).find(Boolean);
  return { folders, packages, manifests, runner };
}

function imports(source: string, module: string): boolean {
  return new RegExp(`(?:\\bfrom |\\brequire\\()['"]${module}['"]`).test(source);
}

function runnerOf({ scripts, dependencies, devDependencies }: Manifest): Runner | undefined {
  const words = String(scripts?.test).split(/\W/);
  return runners.find(({ name }) => words.includes(name)) ?? runners.find(({ name }) => name in { ...dependencies, ...devDependencies });
}

function foldersAbove(path: string): readonly string[] {
  const parent = dirname(path);
  return parent === path ? [] : [parent, ...foldersAbove(parent)];
}

/** Runners match the pattern against all titles of a test, joined by a space or by ` > `. */
function filter(option: string, test: TestLocation | null): readonly string[] {
  if (test === null) return [];
  const titles = test.titles.map((texts) => texts.map(escapeRegExp).join('.*'));
  return [`${option}=^${titles.join(' (> )?')}${test.isSuite ? ' ' : '$'}`];
}

function escapeRegExp(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
