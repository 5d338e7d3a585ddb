// The packages that get probes with `--deep`: those that the user's files import, and those that these import in turn.
//
// They stay packages, unlike those of `--include`. So a stack or a finding still leads to the user's line.

import { innermostPackageOf } from '../../model/packageName.ts';
import { testRunners } from '../../model/testRunners.ts';
import { isInPackage } from '../../model/userCode.ts';
import { readSource } from './sourceFiles.ts';

const specifier = /\b(?:from|import|require)\s*\(?\s*['"]((?:@[\w.-]+\/)?\w[\w.-]*)['"/]/g;

/** Names and scopes. These run the user's code, and what only they import stays out too. */
const tools: ReadonlySet<string> = new Set([
  ...testRunners.flatMap(({ name, module, commands, evaluators }) => [name, module, ...commands, ...evaluators]),
  ...['@vitest', '@jest', 'ava', 'tap'],
  ...['typescript', 'ts-node', 'ts-jest', 'tsx', 'jiti', 'esbuild', '@babel', '@swc', '@swc-node', 'vite', 'rollup', 'webpack'],
]);

const deepPackages = new Set<string>();

export function packagesImportedBy(source: string): readonly string[] {
  return Array.from(source.matchAll(specifier), ([, name]) => name!);
}

/** To be called for each file with probes, before its imports are loaded. It reads the file, because a test runner rewrites imports. */
export function addDeepPackages(path: string): void {
  for (const name of packagesImportedBy(readSource(path) ?? ''))
    if (!tools.has(name) && !tools.has(name.split('/')[0]!)) deepPackages.add(name);
}

/** `path` can be a URL. */
export function getsProbes(path: string): boolean {
  return !isInPackage(path) || (deepPackages.size > 0 && deepPackages.has(innermostPackageOf(path) ?? ''));
}
