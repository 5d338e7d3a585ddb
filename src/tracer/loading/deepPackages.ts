// The packages that get probes with `--deep`: those that the user's files import, and those that these import in turn.
//
// Most files of the latter only compute, and cost most of the time. So such a file gets probes only if it waits, emits or listens.
// They stay packages, unlike those of `--include`. So a stack or a finding still leads to the user's line.

import { fileURLToPath } from 'node:url';
import { attempt } from '../../model/attempt.ts';
import { innermostPackageOf } from '../../model/packageName.ts';
import { testRunners } from '../../model/testRunners.ts';
import { isInPackage } from '../../model/userCode.ts';
import { registerTracerHooks } from './outermostHooks.ts';
import { readSource } from './sourceFiles.ts';

const specifier = /\b(?:from|import|require)\s*\(?\s*['"]((?:@[\w.-]+\/)?\w[\w.-]*)['"/]/g;
/** Its group is the argument, as in `import(isNew ? 'a' : 'b')`. */
const computedImport = /\b(?:import|require)\s*\(\s*([^\s'")][^()]{0,200})/g;
const quotedPackage = /['"`]((?:@[\w.-]+\/)?\w[\w.-]*)['"`/]/g;

/** Names and scopes. These run the user's code, and what only they import stays out too. */
const tools: ReadonlySet<string> = new Set([
  ...testRunners.flatMap(({ name, module, commands, evaluators }) => [name, module, ...commands, ...evaluators]),
  ...['@vitest', '@jest', 'ava', 'tap'],
  ...['typescript', 'ts-node', 'ts-jest', 'tsx', 'jiti', 'esbuild', '@babel', '@swc', '@swc-node', 'vite', 'rollup', 'webpack'],
]);

/** The words of the language and the platform for that, outside of comment lines. */
const concurrency =
  /^(?![ \t]*(?:\*|\/\/)).*?(?:\b(?:await|async)\s|\b(?:Promise|nextTick|setImmediate|setTimeout|setInterval|queueMicrotask)\b|\.(?:then|emit|on|once)\()/gm;
/** Probes cost in proportion to a file, and a toolkit such as lodash has only a few such lines in half a megabyte. */
const maxCharactersForEachLine = 20_000;

const deepPackages = new Set<string>();
/** Those of them that the user's files import. */
const directPackages = new Set<string>();
/** For the files of the others, by path or URL. */
const decisions = new Map<string, boolean>();
const partlyRecorded = new Set<string>();
let isWatchingResolutions = false;
let onPartlyRecorded: (name: string) => void = () => {};

export function packagesImportedBy(source: string): readonly string[] {
  const computed = Array.from(source.matchAll(computedImport), ([, argument]) => argument).join(' ');
  return [...source.matchAll(specifier), ...computed.matchAll(quotedPackage)].map(([, name]) => name!);
}

/** To be called for each file with probes, before its imports are loaded. It reads the file, because a test runner rewrites imports. */
export function addDeepPackages(path: string): void {
  const source = readSource(path) ?? '';
  addImports(source, !isInPackage(path));
  if (!isInPackage(path) && source.match(computedImport) !== null) watchResolutions();
}

/** The source does not show what `import(name)` loads. */
function watchResolutions(): void {
  if (isWatchingResolutions) return;
  isWatchingResolutions = true;
  registerTracerHooks({
    resolve(request, context, next) {
      const resolved = next(request, context);
      const isByUser = context.parentURL?.startsWith('file:') === true && !isInPackage(context.parentURL);
      const name = isByUser ? innermostPackageOf(resolved.url) : undefined;
      if (name) addPackage(name, true);
      return resolved;
    },
  });
}

function addImports(source: string, isOfUser: boolean): void {
  for (const name of packagesImportedBy(source)) addPackage(name, isOfUser);
}

function addPackage(name: string, isOfUser: boolean): void {
  if (tools.has(name) || tools.has(name.split('/')[0]!)) return;
  deepPackages.add(name);
  if (isOfUser) directPackages.add(name);
}

/** The listener gets the name of each package once, when the first of its files runs without probes. */
export function watchPartlyRecorded(listener: (name: string) => void): void {
  onPartlyRecorded = listener;
}

/** `path` can be a URL. */
export function getsProbes(path: string): boolean {
  if (!isInPackage(path)) return true;
  const name = deepPackages.size === 0 ? '' : (innermostPackageOf(path) ?? '');
  if (!deepPackages.has(name)) return false;
  if (!decisions.has(path) && !directPackages.has(name)) decisions.set(path, isConcurrent(path, name));
  return decisions.get(path) ?? true;
}

function isConcurrent(path: string, name: string): boolean {
  const source = readSource(path.startsWith('file:') ? (attempt(() => fileURLToPath(path)) ?? path) : path);
  if (source === undefined) return true;
  const concurrentLines = source.match(concurrency)?.length ?? 0;
  if (concurrentLines * maxCharactersForEachLine >= source.length) return true;

  addImports(source, false);
  if (!partlyRecorded.has(name)) onPartlyRecorded(name);
  partlyRecorded.add(name);
  return false;
}
