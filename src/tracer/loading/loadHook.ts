// The module load hook: decides which files are user code, and returns their instrumented source to Node.

import type { LoadFnOutput, LoadHookContext, LoadHookSync } from 'node:module';
import { fileURLToPath } from 'node:url';
import { isJsxFile, isTypeScriptFile, type ModuleFormat } from '../../model/source/typeScript.ts';
import { util } from '../base/nodeUtil.ts';
import type { CompileHook } from './compileHook.ts';
import { getsProbes } from './deepPackages.ts';
import type { ModuleSource, SourceFile } from './prepareSource.ts';
import { readSource, sourceTextOf } from './sourceFiles.ts';

export interface LoadHookOptions {
  /** See `LaunchContract.replacesTool`. */
  readonly replacesTool: boolean;
  readonly compileHook: CompileHook;
  /** Never throws. Returns undefined if the file runs as it is. */
  prepare(file: SourceFile): ModuleSource | undefined;
  /** Whether the file gets the probes of a described library. Never throws. */
  isOfLibrary(path: string): boolean;
  /** Called for every module before it is loaded. Never throws. */
  beforeLoad(url: string): void;
  /** Gets the source of a module as it is in its file. Never throws. */
  afterRead(path: string, source: string | Uint8Array): void;
  /** The format of a TypeScript file that does not declare one. Never throws. */
  formatOf(path: string): ModuleFormat | undefined;
  /** Whether the program has registered module hooks. Then the tracer doesn't correct the results of `next`. */
  hasCustomizationHooks(): boolean;
}

const { isUint8Array } = util.types;

type Next = Parameters<LoadHookSync>[2];

export function createLoadHook(options: LoadHookOptions): LoadHookSync {
  return (url, context, next) => {
    options.beforeLoad(url);
    const path = pathOf(url);
    if (path !== undefined) options.compileHook.prepareFor(path);
    // Node.js refuses TypeScript in packages, and the tools run it.
    const isPrepared =
      path !== undefined && (getsProbes(path) || options.isOfLibrary(path) || (options.replacesTool && isTypeScriptFile(path)));
    const loaded = isPrepared ? loadUserFile(url, path, context, next, options) : loadNext(url, context, next, options);
    // A hook of the program may have compiled the file.
    const isFromFile = path !== undefined && !options.hasCustomizationHooks();
    if (isFromFile && (typeof loaded.source === 'string' || isUint8Array(loaded.source))) options.afterRead(path, loaded.source);
    // Such a file, as in require-from-string, compiles modules itself.
    if (typeof loaded.source === 'string' && loaded.source.includes('._compile(')) options.compileHook.install();
    return isPrepared
      ? prepareUserFile(loaded, { path, url, isImported: context.importAttributes !== undefined }, options)
      : routeToCommonJsLoader(loaded);
  };
}

function prepareUserFile(
  loaded: LoadFnOutput,
  file: Pick<SourceFile, 'path' | 'url' | 'isImported'>,
  options: LoadHookOptions,
): LoadFnOutput {
  const { path, isImported } = file;
  const source = sourceTextOf(loaded.source);
  // An asynchronous hook leaves the file to the CommonJS loader, which then calls no hooks.
  if ((source === undefined && isCommonJs(loaded.format)) || loaded.format === 'commonjs-sync') options.compileHook.install();
  if (source === undefined || !isScript(loaded.format)) return loaded;
  const isOriginal = (): boolean => source === readSource(path);
  const hasLoader = options.compileHook.hasLoaderFor(path);
  // In these cases, the loader for ES modules runs the file itself, without `require.extensions`.
  const skipsLoader = loaded.format === 'commonjs-typescript' && (isNode22 || options.hasCustomizationHooks());
  if (hasLoader && (!isImported || (isCommonJs(loaded.format) && !skipsLoader && isOriginal()))) return routeToCommonJsLoader(loaded);
  const isCompiled = (isJsxFile(path) || options.hasCustomizationHooks()) && !isOriginal();
  const prepared = options.prepare({
    ...file,
    source,
    format: loaded.format,
    isCompiled,
    mustFailAsInNode: mustFailAsInNode(path, options),
  });
  return routeToCommonJsLoader({ ...loaded, ...prepared }, loaded.source);
}

/** A program with a loader in `require.extensions` may try `import()` first, and rely on its error to fall back to that loader. */
function mustFailAsInNode(path: string, { replacesTool, compileHook, hasCustomizationHooks }: LoadHookOptions): boolean {
  return !replacesTool && (isTypeScriptFile(path) || isJsxFile(path)) && compileHook.hasLoaderFor(path) && !hasCustomizationHooks();
}

/** Also loads what Node.js refuses to import: JSX, and TypeScript whose format it can't detect because it can't strip the types. */
function loadUserFile(url: string, path: string, context: LoadHookContext, next: Next, options: LoadHookOptions): LoadFnOutput {
  const isUndeclared = !context.format && context.importAttributes !== undefined && /\.ts$/.test(path);
  const withFormat = (): LoadHookContext => {
    const format = options.formatOf(path);
    return format === undefined ? context : { ...context, format: `${format}-typescript` };
  };
  // Detecting the format prints a warning, which the project's tool doesn't.
  if (isUndeclared && options.replacesTool && !options.hasCustomizationHooks()) return loadNext(url, withFormat(), next, options);
  if ((!isUndeclared && !isJsxFile(path)) || mustFailAsInNode(path, options)) return loadNext(url, context, next, options);
  try {
    const loaded = loadNext(url, context, next, options);
    if (isUndeclared || isScript(loaded.format)) return loaded;
  } catch (error) {
    if (isUndeclared && codeOf(error) === 'ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX') return loadNext(url, withFormat(), next, options);
    if (isUndeclared || codeOf(error) !== 'ERR_UNKNOWN_FILE_EXTENSION') throw error;
  }
  return { format: undefined, source: Buffer.from(readSource(path) ?? ''), shortCircuit: true };
}

/**
 * In Node 22, an imported CommonJS file gets a different `require` if a hook returns its source. The format `commonjs-sync`
 * passes the file to the regular CommonJS loader, as in an untraced program. That loader calls the load hook again.
 */
function routeToCommonJsLoader(loaded: LoadFnOutput, originalSource: LoadFnOutput['source'] = loaded.source): LoadFnOutput {
  const isImported = typeof originalSource !== 'string' && originalSource !== undefined && originalSource !== null;
  return isNode22 && isImported && loaded.format === 'commonjs' ? { ...loaded, format: 'commonjs-sync' } : loaded;
}

/**
 * Calls `next` and corrects errors that exist only because of the tracer's hook: with it, Node also validates the results of
 * its own loader. Two results are valid only without the hook:
 * - In Node 22, no source: a hook of `module.register` leaves a CommonJS file to the regular loader.
 * - No format: the file has an unknown type. The returned format makes Node report the same error as in an untraced program.
 */
function loadNext(url: string, context: LoadHookContext, next: Next, options: LoadHookOptions): LoadFnOutput {
  // A hook may throw a value that is not an Error. If it were rethrown below, Node would show this file as its origin.
  if (!isNode22 && options.hasCustomizationHooks()) return next(url, context);
  try {
    return next(url, context);
  } catch (error) {
    if (codeOf(error) !== 'ERR_INVALID_RETURN_PROPERTY_VALUE') throw error;
    const source = isNode22 && url.startsWith('file:') ? readSource(fileURLToPath(url)) : undefined;
    if (source !== undefined) return { format: 'commonjs-sync', source, shortCircuit: true };
    if (options.hasCustomizationHooks() || !String(error).includes('"format"')) throw error;
    return { format: dataType.exec(url)?.[1] ?? String(context.format), source: '', shortCircuit: true };
  }
}

const dataType = /^data:([^/]+\/[^;,]+)(?:;[^,]*)?,/;

const isNode22 = process.versions.node.startsWith('22.');

function codeOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException | null | undefined)?.code;
}

function pathOf(url: string): string | undefined {
  try {
    return url.startsWith('file:') ? fileURLToPath(url) : undefined;
  } catch {
    return undefined;
  }
}

function isScript(format: string | null | undefined): boolean {
  return format === undefined || format === null || /^(?:module|commonjs)(?:-typescript)?$|^typescript$/.test(format);
}

function isCommonJs(format: string | null | undefined): boolean {
  return format?.startsWith('commonjs') === true;
}
