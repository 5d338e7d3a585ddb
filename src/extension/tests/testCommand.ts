// Detects the test runner of a file, and builds the command that runs one of its tests.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { valueOrNull } from '../../host/valueOrNull.ts';
import type { TestLocation } from '../../model/source/testLocation.ts';
import type { RunnerName, TestRunner } from '../../model/testRunners.ts';
import { testRunners } from '../../model/testRunners.ts';
import { parseJsonFile } from '../../model/texts/jsonFile.ts';
import { foldersAbove } from '../workspacePath.ts';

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
  return { args: ['node', ...nodeOptions, ...installed.slice(0, 1), ...argumentsOf(runner, path, test)], cwd };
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
    (folder): Manifest => valueOrNull(() => parseJsonFile<Manifest>(readFileSync(join(folder, 'package.json'), 'utf8'))) ?? {},
  );
  const runner = testRunners.find(({ module }) => imports(source, module)) ?? manifests.map(runnerOf).find(Boolean);
  return { folders, packages, manifests, runner };
}

function imports(source: string, module: string): boolean {
  return new RegExp(`(?:\\bfrom |\\brequire\\()['"]${module}['"]`).test(source);
}

function runnerOf({ scripts, dependencies, devDependencies }: Manifest): TestRunner | undefined {
  const words = String(scripts?.test).split(/\W/);
  return (
    testRunners.find(({ name }) => words.includes(name)) ?? testRunners.find(({ name }) => name in { ...dependencies, ...devDependencies })
  );
}

/** `file`: relative, with forward slashes. `test`: null for all tests of the file. */
function argumentsOf({ args: [before, option, beforeFile] }: TestRunner, file: string, test: TestLocation | null): readonly string[] {
  if (option !== null) return [...before, ...filter(option, test), ...beforeFile, file];
  return [...before, escapeRegExp(file.slice(1)) + (test === null ? '' : `:${test.line}`)];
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
