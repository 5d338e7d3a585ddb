// Turns the source of a user file into the code that Node.js runs: compiles it if it needs that, and instruments it.

import { stripTypeScriptTypes } from 'node:module';
import { attempt } from '../../model/attempt.ts';
import type { SourceFormat } from '../../model/source/edits.ts';
import { isJsxFile, type ModuleFormat } from '../../model/source/typeScript.ts';
import { Module } from '../base/nodeModules.ts';
import type { InstrumentRequest } from './instrument.ts';
import type { TypeScriptPlan } from './typescript/typeScriptFiles.ts';
import { withoutWarnings } from './withoutWarnings.ts';

export interface ModuleSource {
  readonly source: string;
  /** As in Node's load hooks, such as `module-typescript`. */
  readonly format: string | null | undefined;
}

export interface SourceFile extends ModuleSource {
  readonly path: string;
  readonly url: string;
  /** Whether a loader of the program may have compiled the source. */
  readonly isCompiled: boolean;
  /** Whether Node's loader for ES modules has read the file. */
  readonly isImported: boolean;
  /** Set if TypeScript that Node.js can't run must not be made to run. */
  readonly mustFailAsInNode?: boolean;
}

export interface PrepareDependencies {
  /** Never throws. Returns undefined if the file needs no edits. */
  instrument(request: InstrumentRequest): string | undefined;
  /** Never throws. Returns undefined if it has failed. */
  planTypeScript(source: string, path: string, declared: ModuleFormat | undefined): TypeScriptPlan | undefined;
  /** Never throws. Returns undefined unless the file must be compiled. */
  planJavaScript(source: string, path: string, declared: ModuleFormat | undefined): TypeScriptPlan | undefined;
  /** Called before the imports of the file are resolved. Never throws. */
  beforeImports(source: string, path: string, isTypeScript: boolean): void;
  noteUninstrumented(path: string, reason: string): void;
}

/** Returns undefined if the file runs as it is. Never throws. */
export function prepareSource(file: SourceFile, dependencies: PrepareDependencies): ModuleSource | undefined {
  const { source, path, url, format, isCompiled } = file;
  const isTypeScript = format?.endsWith('typescript') === true || (isJsxFile(path) && !file.isCompiled);
  if (isTypeScript && file.mustFailAsInNode === true) return instrumentOnly(file, dependencies);
  dependencies.beforeImports(source, path, isTypeScript);
  if (isTypeScript) return prepareTypeScript(file, dependencies);
  const plan = isCompiled ? undefined : dependencies.planJavaScript(source, path, declaredFormat(format));
  if (plan?.compiled !== undefined) return instrumentCompiled(plan.compiled, plan.format, file, dependencies);
  const code = dependencies.instrument({
    source,
    path,
    url,
    format: declaredFormat(format) ?? 'unambiguous',
    typescript: false,
    isCompiled,
  });
  return code === undefined ? undefined : { source: code, format };
}

function instrumentOnly({ source, path, url, format }: SourceFile, dependencies: PrepareDependencies): ModuleSource | undefined {
  const code = dependencies.instrument({
    source,
    path,
    url,
    format: declaredFormat(format) ?? 'unambiguous',
    typescript: true,
    keepsSyntax: true,
  });
  return code === undefined ? undefined : { source: code, format };
}

function prepareTypeScript(file: SourceFile, dependencies: PrepareDependencies): ModuleSource | undefined {
  const { source, path, url } = file;
  if (transformsTypes() && !isJsxFile(path)) return prepareTransformed(file, dependencies);
  const declared = declaredFormat(file.format);
  const plan = dependencies.planTypeScript(source, path, declared);
  if (plan?.compiled !== undefined) return instrumentCompiled(plan.compiled, plan.format, file, dependencies);
  const format: SourceFormat = plan?.format ?? declared ?? 'unambiguous';
  const code = dependencies.instrument({ source, path, url, format, typescript: true, removesUnusedImports: plan?.removesUnusedImports });
  if (code === undefined && !isJsxFile(path)) return undefined;
  // Node.js would detect another format in the edited source.
  return { source: code ?? source, format: format === 'unambiguous' ? file.format : `${format}-typescript` };
}

/** Node.js 22 and 24 have the option `--experimental-transform-types`. The types of Node.js 26 don't know it. */
function transformsTypes(): boolean {
  return String(process.features.typescript) === 'transform';
}

/** Instruments the JavaScript that `--experimental-transform-types` produces. Syntax errors are left for Node to report. */
function prepareTransformed(file: SourceFile, dependencies: PrepareDependencies): ModuleSource | undefined {
  const { path, url } = file;
  if (file.format === 'commonjs-typescript' && file.isImported) {
    // The CommonJS loader would transform the file again, with the probes in it, because it looks only at the extension.
    dependencies.noteUninstrumented(path, 'it is a CommonJS file imported with --experimental-transform-types');
    return undefined;
  }
  const source = transformTypes(file.source, url);
  // Node doesn't know the format `unambiguous`, so its CommonJS loader inspects the text.
  return source === undefined ? undefined : instrumentCompiled(source, declaredFormat(file.format) ?? 'unambiguous', file, dependencies);
}

function instrumentCompiled(
  source: string,
  format: SourceFormat,
  { path, url }: SourceFile,
  dependencies: PrepareDependencies,
): ModuleSource {
  return { source: dependencies.instrument({ source, path, url, format, typescript: false }) ?? source, format };
}

function declaredFormat(format: ModuleSource['format']): ModuleFormat | undefined {
  if (format?.startsWith('module')) return 'module';
  return format?.startsWith('commonjs') ? 'commonjs' : undefined;
}

interface CompilingModule {
  _compile(content: string, fileName: string, format: string): unknown;
}

// Captured at startup, because the program may replace it.
const { _compile: compileModule } = Module.prototype as unknown as CompilingModule;
let isWarned = false;

/**
 * Transforms TypeScript like Node does under `--experimental-transform-types`, so that probes can be inserted into the result.
 * If the probes were inserted first, Node would rewrite them too, and the tracer could no longer correct stacks and function texts.
 * @returns JavaScript with an inline source map; undefined if the source does not parse
 */
function transformTypes(source: string, url: string): string | undefined {
  try {
    const options: object = { mode: 'transform', sourceMap: true, sourceUrl: url };
    const transformed = withoutWarnings(() => stripTypeScriptTypes(source, options));
    if (!isWarned) attempt(emitNodeWarning);
    isWarned = true;
    return transformed;
  } catch {
    return undefined;
  }
}

/**
 * Makes Node print its warning that the feature is experimental, unless it already has. Node prints it once, when it first
 * transforms a file itself. The source passed here is invalid, so compiling it has no other effect.
 * @throws Error always
 */
function emitNodeWarning(): void {
  Reflect.apply(compileModule, new Module(''), ['<', '', 'commonjs-typescript']);
}
