// Resolves specifiers like TypeScript: `paths` of tsconfig.json, `./x.js` for x.ts, no extension. The entry point of the resolver's bundle.

import { statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, extname, isAbsolute, join, relative, resolve } from 'node:path';
import { createPathsMatcher } from 'get-tsconfig';
import { attempt } from '../model/attempt.ts';
import { type ImportTarget, isTypeScriptFile, type ModuleFormat } from '../model/source/typeScript.ts';
import { isInPackage } from '../model/userCode.ts';
import { type Condition, findPackageTargets, nearestPackage } from './packages.ts';
import { configOf } from './project.ts';

export { dependsOn } from './packages.ts';
export { findOwnCommand, projectOf } from './project.ts';

/** Extensions that an import may omit. As in TypeScript, `.mts`, `.cts`, `.mjs` and `.cjs` are always required. */
const extensions = ['.ts', '.tsx', '.js', '.jsx', '.json'];
/** The possible extensions of the source file, by the extension of the compiled file in an import. */
const sourceExtensions: Readonly<Record<string, readonly string[]>> = {
  '.js': ['.ts', '.tsx', '.jsx'],
  '.jsx': ['.tsx'],
  '.mjs': ['.mts'],
  '.cjs': ['.cts'],
};

/**
 * Resolves a specifier that Node.js could not resolve.
 * @param folder - the folder of the importing file
 * @returns the absolute path of a file; null if there is none, or if it is a file of a package that Node.js finds too
 */
export function resolveAsTypeScript(specifier: string, folder: string, condition: Condition = 'import'): string | null {
  if (isPath(specifier)) return findFile(resolve(folder, specifier));
  // tsx and ts-node apply one tsconfig.json to all files: that of the current folder or of the entry point.
  const folders = [folder, dirname(process.argv[1] ?? folder), process.cwd()];
  const aliased = findFirst(folders, (each) => findFirst(matchPaths(specifier, each), (path) => findFile(resolve(path))));
  return aliased ?? resolveInPackage(specifier, folder, condition);
}

/** The TypeScript file beside a JavaScript file, which is then taken for its outdated output; else the file itself. */
export function preferSource(path: string): string {
  return sourcesOf(path).find((source) => isTypeScriptFile(source) && isFile(source)) ?? path;
}

function sourcesOf(path: string): readonly string[] {
  const extension = extname(path);
  return (sourceExtensions[extension] ?? []).map((source) => path.slice(0, -extension.length) + source);
}

/** `type` of the nearest package.json; null if it has none. */
export function packageTypeOf(folder: string): ModuleFormat | null {
  const type = nearestPackage(folder)?.manifest.type;
  return type === 'module' || type === 'commonjs' ? type : null;
}

export function describeImport(specifier: string, folder: string): ImportTarget {
  if (isBuiltin(specifier)) return { kind: 'other' };
  const path = resolveAsTypeScript(specifier, folder);
  if (path !== null && !isInPackage(path))
    return { kind: 'file', path: preferSource(path), isExact: preferSource(path) === resolve(folder, specifier) };
  const required = isPath(specifier) ? null : findPackageTargets(specifier, folder, 'require');
  if (required === null) return { kind: 'other' };
  const [entry] = required.paths;
  if (entry === undefined) return { kind: 'package', format: 'importOnly' };
  if (specifier.startsWith('#')) return { kind: 'file', path: entry, isExact: true };
  const isModule = entry.endsWith('.mjs') || (!entry.endsWith('.cjs') && packageTypeOf(dirname(entry)) === 'module');
  return { kind: 'package', format: isModule ? 'module' : 'commonjs' };
}

function isPath(specifier: string): boolean {
  return /^\.{1,2}(?:\/|$)/.test(specifier) || isAbsolute(specifier);
}

const matchers = new Map<string, ((specifier: string) => string[]) | null>();

function matchPaths(specifier: string, folder: string): readonly string[] {
  const config = configOf(folder);
  if (config === null) return [];
  if (!matchers.has(config.path)) matchers.set(config.path, createPathsMatcher(config));
  return matchers.get(config.path)?.(specifier) ?? [];
}

function resolveInPackage(specifier: string, folder: string, condition: Condition): string | null {
  const targets = findPackageTargets(specifier, folder, condition);
  if (targets === null || targets.paths.some(isFile)) return null;
  const file = findFirst(targets.paths, (path) => findFile(path) ?? findSourceOfOutput(path, targets.owner.folder));
  return targets.isLenient && /\.js(?:on)?$/.test(file ?? '') ? null : file;
}

/** Maps a file in `outDir` that is not built to its source. */
function findSourceOfOutput(path: string, packageFolder: string): string | null {
  const found = configOf(packageFolder);
  const { outDir, rootDir } = found?.config.compilerOptions ?? {};
  if (found === null || outDir === undefined) return null;
  const base = dirname(found.path);
  const inside = relative(resolve(base, outDir), path);
  if (inside.startsWith('..')) return null;
  return findFirst(rootDir === undefined ? ['src', '.'] : [rootDir], (root) => findFile(resolve(base, root, inside)));
}

function findFirst(candidates: readonly string[], find: (candidate: string) => string | null): string | null {
  for (const candidate of candidates) {
    const file = find(candidate);
    if (file !== null) return file;
  }
  return null;
}

function findFile(path: string): string | null {
  if (isFile(path)) return path;
  const withExtension = extensions.map((ending) => path + ending);
  const indexFiles = extensions.map((ending) => join(path, `index${ending}`));
  return [...sourcesOf(path), ...withExtension, ...indexFiles].find(isFile) ?? null;
}

function isFile(path: string): boolean {
  // Throws if a part of the path is a file.
  return attempt(() => statSync(path, { throwIfNoEntry: false })?.isFile()) === true;
}
