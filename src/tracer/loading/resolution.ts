// Resolves specifiers that only TypeScript and bundlers support, after Node has failed to resolve them.
//
// Resolve hooks are visible in the stacks of Node's errors. So for `require` the tracer patches Node's file lookup instead,
// and for `import` it registers a hook only when a file with such a specifier is loaded.

import type { LoadFnOutput } from 'node:module';
import { builtinModules, type ResolveFnOutput, type ResolveHookContext, type ResolveHookSync } from 'node:module';
import { dirname, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { attempt } from '../../model/attempt.ts';
import { isJsxFile, isTypeScriptFile } from '../../model/source/typeScript.ts';
import { parseJsonFile } from '../../model/texts/jsonFile.ts';
import { isInPackage } from '../../model/userCode.ts';
import { guarded } from '../base/guard.ts';
import { join } from '../base/joinPath.ts';
import { Module } from '../base/nodeModules.ts';
import { realpathSync, statSync } from '../base/originalFs.ts';
import { intercept } from '../base/patch.ts';
import { registerTracerHooks } from './outermostHooks.ts';
import { readSource } from './sourceFiles.ts';
import type { Resolver } from './typescript/tools.ts';

type ResolveAsTypeScript = Resolver['resolveAsTypeScript'];

/** @param onFound - called with each file that `require` finds, before it is loaded */
export function installRequireResolution(resolveAsTypeScript: ResolveAsTypeScript, onFound: (path: string) => void): void {
  intercept(Module, '_findPath', (original, self, args) => {
    const byNode: unknown = Reflect.apply(original, self, args);
    const request = args[0];
    const paths = args[1];
    const folder = byNode === false && Array.isArray(paths) ? folderOf(paths[0]) : undefined;
    const isUsers = typeof request === 'string' && folder !== undefined && !isInPackage(folder);
    const found = isUsers ? (attempt(() => realpathSync(resolveAsTypeScript(request, folder, 'require')!)) ?? byNode) : byNode;
    if (typeof found === 'string') guarded('functions', () => onFound(found));
    return found;
  });
}

/**
 * Returns the folder of the importing file, given the first path that Node searches: for `./x` that folder itself, for a
 * package its `node_modules`.
 */
function folderOf(firstPath: unknown): string | undefined {
  if (typeof firstPath !== 'string' || firstPath === '') return undefined;
  const ending = `${sep}node_modules`;
  return firstPath.endsWith(ending) ? firstPath.slice(0, -ending.length) || sep : firstPath;
}

/** The last group is set if the import has attributes. No group is set for a tag of JSDoc, whose `import('./a')` is only a type. */
const specifiers =
  /\n[ \t]*(?:\/\*)?\* @\w+ \{[^*\n]*|(?:\bfrom\s*|\bimport\s*\(?\s*|\brequire\s*\(\s*)(['"])([^'"\n]+)\1(\s*(?:with\b|,))?/g;
const computedImport = /\bimport\s*\(\s*(?:[^\s'"]|['"][^'"\n]*['"]\s*\+)/;

export class ImportResolution {
  readonly #resolve: ResolveAsTypeScript;
  /** Paths of the TypeScript and JSX files that no loader of the program has compiled. */
  readonly #typeScriptFiles = new Set<string>();
  /** URLs of the JSON files that those import without an attribute. */
  readonly #jsonModules = new Set<string>();
  readonly #preferSource: Resolver['preferSource'] | undefined;
  #isRegistered = false;

  /** @param preferSource - given if TypeScript files import `x.ts` even if `x.js` exists */
  constructor(resolveAsTypeScript: ResolveAsTypeScript, preferSource?: Resolver['preferSource']) {
    this.#resolve = resolveAsTypeScript;
    this.#preferSource = preferSource;
  }

  /** Registers the resolve hook if this file needs it. To be called before the file's imports are resolved. O(source). */
  prepareFor(source: string, path: string, isTypeScript: boolean): void {
    if (isTypeScript) this.#typeScriptFiles.add(path);
    if (this.#isRegistered || !this.#needsHook(source, path, isTypeScript)) return;
    this.#isRegistered = true;
    registerTracerHooks({
      resolve: (specifier, context, next) => {
        const resolved = this.#resolveOrThrow(specifier, context, next);
        if (resolved.url.endsWith('.json') && lacksType(context) && this.#typeScriptFiles.has(pathOf(context.parentURL) ?? ''))
          this.#jsonModules.add(resolved.url);
        return resolved;
      },
      load: (url, context, next) =>
        (this.#jsonModules.has(url) && lacksType(context) ? loadJsonModule(url) : undefined) ?? next(url, context),
    });
  }

  #needsHook(source: string, path: string, isTypeScript: boolean): boolean {
    if ((isTypeScriptFile(path) || isJsxFile(path)) && computedImport.test(source)) return true;
    const folder = dirname(path);
    const preferSource = isTypeScript ? this.#preferSource : undefined;
    for (const [text, , specifier = '', attributes] of source.matchAll(specifiers)) {
      const isRequire = text.startsWith('require');
      if (specifier === '' || (isRequire && preferSource === undefined && !specifier.startsWith('#'))) continue;
      if (isTypeScript && !isRequire && specifier.endsWith('.json') && attributes === undefined) return true;
      if (
        specifier.startsWith('.') &&
        preferSource !== undefined &&
        preferSource(resolve(folder, specifier)) !== resolve(folder, specifier)
      )
        return true;
      if (canNodeResolve(specifier, folder, isTypeScript)) continue;
      if (attempt(() => this.#resolve(specifier, folder, 'import'))) return true;
    }
    return false;
  }

  #resolveOrThrow(specifier: string, context: ResolveHookContext, next: Parameters<ResolveHookSync>[2]): ResolveFnOutput {
    const isImport = context.importAttributes !== undefined;
    const parent = pathOf(context.parentURL);
    const redirect = (url: string): ResolveFnOutput => (isImport ? next(url, context) : { url, shortCircuit: true });
    let resolved: ResolveFnOutput;
    try {
      resolved = next(specifier, context);
    } catch (error) {
      const found = this.#find(specifier, parent, isImport);
      if (found === undefined) throw error;
      return redirect(found);
    }
    // `require` prefers x.js, x.json and x/index.js to x.ts.
    const mayHideSource = this.#typeScriptFiles.has(parent ?? '') && /\.(?:[cm]?js|json)$/.test(resolved.url) && !isInPackage(resolved.url);
    const found = mayHideSource ? this.#find(specifier, parent, isImport) : undefined;
    return found !== undefined && isTypeScriptFile(found) ? redirect(found) : resolved;
  }

  /** Returns a URL. */
  #find(specifier: string, parent: string | undefined, isImport: boolean): string | undefined {
    // The imports of a file that the program's loader has compiled are left to that loader.
    if (parent === undefined || ((isInPackage(dirname(parent)) || isTypeScriptFile(parent)) && !this.#typeScriptFiles.has(parent)))
      return undefined;
    return attempt(() => {
      const found = this.#resolve(pathOf(specifier) ?? specifier, dirname(parent), isImport ? 'import' : 'require');
      if (found === null) return undefined;
      const preferred = this.#typeScriptFiles.has(parent) && !isInPackage(found) ? this.#preferSource?.(found) : undefined;
      return pathToFileURL(realpathSync(preferred ?? found)).href;
    });
  }
}

/** Whether it is an `import` without the attribute `type`. */
function lacksType({ importAttributes }: Pick<ResolveHookContext, 'importAttributes'>): boolean {
  return importAttributes !== undefined && importAttributes.type === undefined;
}

function pathOf(url: string | undefined): string | undefined {
  return url?.startsWith('file:') ? attempt(() => fileURLToPath(url)) : undefined;
}

/** An estimate. If it is false for a specifier that Node can resolve, the only cost is a call of the resolver. */
function canNodeResolve(specifier: string, folder: string, isTypeScript: boolean): boolean {
  if (/^\.{0,2}\//.test(specifier)) return isFile(resolve(folder, specifier.replace(/[?#].*$/, '')));
  if (/^[a-z][\w+.-]*:/i.test(specifier) || builtinModules.includes(specifier)) return true;
  if (isTypeScript) return false;
  const name = /^(?:@[^/]+\/)?[^/]+/.exec(specifier)?.[0] ?? specifier;
  return existsInParents(folder, join('node_modules', name)) || !existsInParents(folder, 'tsconfig.json');
}

function existsInParents(folder: string, name: string): boolean {
  if (statSync(join(folder, name), { throwIfNoEntry: false }) !== undefined) return true;
  const parent = dirname(folder);
  return parent !== folder && existsInParents(parent, name);
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

// Lets TypeScript files import JSON as compilers allow it: without an import attribute, and by the names of its properties.

/** Returns an ES module that exports the same object as `require` does. Undefined if the file is not valid JSON. */
function loadJsonModule(url: string): LoadFnOutput | undefined {
  const names = namesOf(readSource(fileURLToPath(url)) ?? '');
  if (names === undefined) return undefined;
  const source = [
    "import { createRequire } from 'node:module';",
    'const json = createRequire(import.meta.url)(import.meta.filename);',
    'export default json;',
    ...names.map((name, index) => `const v${index} = json[${name}]; export { v${index} as ${name} };`),
  ];
  return { format: 'module', source: source.join('\n'), shortCircuit: true };
}

/** As string literals. */
function namesOf(json: string): readonly string[] | undefined {
  try {
    const value: unknown = parseJsonFile(json);
    const names = typeof value === 'object' && value !== null && !Array.isArray(value) ? Object.keys(value) : [];
    return names.filter((name) => name !== 'default' && name.isWellFormed()).map((name) => JSON.stringify(name));
  } catch {
    return undefined;
  }
}
