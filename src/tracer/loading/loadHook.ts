// The module load hook: decides which files are instrumented, and returns their instrumented source to Node.

import type { LoadFnOutput, LoadHookContext, LoadHookSync } from 'node:module';
import { sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readFileSync } from '../originalFs.ts';
import type { SourceFormat } from './editCache.ts';
import type { Instrumented, InstrumentRequest } from './instrument.ts';
import { formatOf } from './jsx.ts';
import { transformTypes } from './transformedTypes.ts';

export interface LoadHookOptions {
  /** Never throws. */
  instrument(request: InstrumentRequest): Instrumented | undefined;
  /** Called for every module before it is loaded. Never throws. */
  beforeLoad(url: string): void;
  /** Called with the source of every user file before its imports are resolved. Never throws. */
  beforeImports(source: string, path: string): void;
  /** Adds a note to the trace about something that is not recorded. */
  note(text: string): void;
  /** Whether the program has registered module hooks. Then the tracer doesn't correct the results of `next`. */
  hasCustomizationHooks(): boolean;
}

type Next = Parameters<LoadHookSync>[2];

export function createLoadHook(options: LoadHookOptions): LoadHookSync {
  return (url, context, next) => {
    options.beforeLoad(url);
    const path = userPath(url);
    if (path === undefined) return routeToCommonJsLoader(loadNext(url, context, next, options));
    if (path.endsWith('x')) return loadJsx(url, path, context, next, options);
    const loaded = loadNext(url, context, next, options);
    const source = textOf(loaded.source);
    if (source === undefined || !isScript(loaded.format)) return loaded;
    options.beforeImports(source, path);
    const typescript = loaded.format?.endsWith('typescript') === true;
    if (typescript && process.features.typescript === 'transform') return loadTransformed(loaded, source, { path, url }, options);
    const instrumented = options.instrument({ source, path, url, format: sourceFormat(loaded.format), typescript });
    if (instrumented === undefined) return routeToCommonJsLoader(loaded);
    const format = instrumented.isCompiled ? compiledFormat(loaded.format, path, source) : loaded.format;
    return routeToCommonJsLoader({ ...loaded, format, source: instrumented.code }, loaded.source);
  };
}

/** Loads a `.jsx` or `.tsx` file. Node can't load these, except with `require`, which treats unknown extensions like `.js`. */
function loadJsx(url: string, path: string, context: LoadHookContext, next: Next, options: LoadHookOptions): LoadFnOutput {
  let loaded: LoadFnOutput | undefined;
  let failure: unknown;
  try {
    loaded = loadNext(url, context, next, options);
  } catch (error) {
    failure = error;
  }
  const source = loaded === undefined ? readFile(path) : textOf(loaded.source);
  if (source !== undefined) {
    options.beforeImports(source, path);
    if (loaded !== undefined && isCompiled(source)) return instrumentCompiled(loaded, source, { path, url }, options);
    const format = loaded?.format === 'module' || loaded?.format === 'commonjs' ? loaded.format : formatOf(path, source);
    const instrumented = options.instrument({ source, path, url, format, typescript: path.endsWith('.tsx') });
    if (instrumented !== undefined) return { format, source: instrumented.code, shortCircuit: true };
  }
  if (loaded === undefined) throw failure;
  return loaded;
}

/** Whether a hook of the program has compiled the source: such compilers append an inline source map. */
function isCompiled(source: string): boolean {
  return /\n\/\/# sourceMappingURL=data:/.test(source);
}

function instrumentCompiled(
  loaded: LoadFnOutput,
  source: string,
  file: { readonly path: string; readonly url: string },
  options: LoadHookOptions,
): LoadFnOutput {
  const instrumented = options.instrument({ source, ...file, format: sourceFormat(loaded.format), typescript: false, isJavaScript: true });
  return instrumented === undefined ? loaded : { ...loaded, source: instrumented.code };
}

/** Instruments the JavaScript that `--experimental-transform-types` produces. Syntax errors are left for Node to report. */
function loadTransformed(
  loaded: LoadFnOutput,
  source: string,
  file: { readonly path: string; readonly url: string },
  options: LoadHookOptions,
): LoadFnOutput {
  if (loaded.format === 'commonjs-typescript' && typeof loaded.source !== 'string') {
    // The CommonJS loader would transform the file again, with the probes in it, because it looks only at the extension.
    options.note(`Functions of ${file.path} are not recorded: it is a CommonJS file imported with --experimental-transform-types.`);
    return loaded;
  }
  const code = transformTypes(source, file.url);
  if (code === undefined) return loaded;
  // `sourceFormat` returns `unambiguous` for `typescript`. Node doesn't know that name, so its CommonJS loader inspects the text.
  return instrumentCompiled({ ...loaded, format: sourceFormat(loaded.format), source: code }, code, file, options);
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
    if ((error as NodeJS.ErrnoException | null | undefined)?.code !== 'ERR_INVALID_RETURN_PROPERTY_VALUE') throw error;
    const source = isNode22 && url.startsWith('file:') ? readFile(fileURLToPath(url)) : undefined;
    if (source !== undefined) return { format: 'commonjs-sync', source, shortCircuit: true };
    if (options.hasCustomizationHooks() || !String(error).includes('"format"')) throw error;
    return { format: dataType.exec(url)?.[1] ?? String(context.format), source: '', shortCircuit: true };
  }
}

const dataType = /^data:([^/]+\/[^;,]+)(?:;[^,]*)?,/;

const isNode22 = process.versions.node.startsWith('22.');

function userPath(url: string): string | undefined {
  if (!url.startsWith('file:')) return undefined;
  try {
    const path = fileURLToPath(url);
    return isUserFile(path) ? path : undefined;
  } catch {
    return undefined;
  }
}

/** Whether a file is user code in JavaScript or TypeScript. */
export function isUserFile(path: string): boolean {
  return /\.[cm]?[jt]s$|\.[jt]sx$/.test(path) && !path.includes(`${sep}node_modules${sep}`);
}

function isScript(format: string | null | undefined): boolean {
  return format === undefined || format === null || /^(?:module|commonjs)(?:-typescript)?$|^typescript$/.test(format);
}

function sourceFormat(format: string | null | undefined): SourceFormat {
  if (format?.startsWith('module')) return 'module';
  return format?.startsWith('commonjs') ? 'commonjs' : 'unambiguous';
}

function compiledFormat(format: string | null | undefined, path: string, source: string): 'module' | 'commonjs' {
  const known = sourceFormat(format);
  return known === 'unambiguous' ? formatOf(path, source) : known;
}

function textOf(source: LoadFnOutput['source']): string | undefined {
  if (typeof source === 'string') return source;
  if (source === undefined || source === null) return undefined;
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(source as Uint8Array);
}

function readFile(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}
