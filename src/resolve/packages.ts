// Finds and reads package.json files, and the files that their `imports`, `exports` and `main` name.

import { readFileSync, realpathSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { type PathConditions, type PathConditionsMap, resolveExports, resolveImports } from 'resolve-pkg-maps';
import { parseJsonFile } from '../model/texts/jsonFile.ts';

interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly type?: string;
  readonly main?: string;
  readonly exports?: PathConditions | null;
  readonly imports?: PathConditionsMap;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: object;
  readonly devDependencies?: object;
}

export interface Package {
  /** Without symbolic links. */
  readonly folder: string;
  readonly manifest: Manifest;
}

export type Condition = 'import' | 'require';

const packages = new Map<string, Package | null>();

function packageAt(folder: string): Package | null {
  if (!packages.has(folder)) {
    try {
      packages.set(folder, {
        manifest: parseJsonFile<Manifest | null>(readFileSync(join(folder, 'package.json'), 'utf8')) ?? {},
        folder: realpathSync(folder),
      });
    } catch {
      return null;
    }
  }
  return packages.get(folder) ?? null;
}

/** A folder and its parents, the innermost first. */
function withParents(folder: string): readonly string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...withParents(dirname(folder))];
}

function findUpwards(folder: string, subfolder: string): Package | null {
  for (const parent of withParents(folder)) {
    const found = packageAt(join(parent, subfolder));
    if (found !== null) return found;
  }
  return null;
}

export function nearestPackage(folder: string): Package | null {
  return findUpwards(folder, '');
}

export function installedPackage(name: string, folder: string): Package | null {
  return findUpwards(folder, join('node_modules', name));
}

/** Whether the package of a folder, or that of its workspace, lists a dependency. */
export function dependsOn(name: string, folder: string): boolean {
  return withParents(folder).some((parent) => {
    const { dependencies = {}, devDependencies = {} } = packageAt(parent)?.manifest ?? {};
    return name in dependencies || name in devDependencies;
  });
}

export interface PackageTargets {
  readonly owner: Package;
  /** Absolute paths, which may not exist. Empty if the package does not export the specifier under the condition. */
  readonly paths: readonly string[];
  /** Whether Node.js adds a missing extension to them. */
  readonly isLenient: boolean;
}

/** @param specifier - a package with an optional subpath, or one that starts with `#`. @returns null if there is no such package */
export function findPackageTargets(specifier: string, folder: string, condition: Condition): PackageTargets | null {
  const [, name = '', subpath = ''] = /^((?:@[^/]+\/)?[^/]+)\/?(.*)/.exec(specifier) ?? [];
  const own = nearestPackage(folder);
  const isOwn = specifier.startsWith('#') || (own?.manifest.name === name && Boolean(own.manifest.exports));
  const owner = isOwn ? own : installedPackage(name, folder);
  if (owner === null) return null;
  const { imports = {}, exports, main = 'index.js' } = owner.manifest;
  const conditions = ['node', 'module-sync', condition];
  if (!isOwn && !exports) return { owner, paths: [resolve(owner.folder, subpath || main)], isLenient: condition === 'require' || !subpath };
  try {
    const targets = specifier.startsWith('#')
      ? resolveImports(imports, specifier, conditions)
      : resolveExports(exports!, subpath, conditions);
    return { owner, paths: targets.filter((path) => path.startsWith('.')).map((path) => resolve(owner.folder, path)), isLenient: false };
  } catch {
    return { owner, paths: [], isLenient: false };
  }
}
