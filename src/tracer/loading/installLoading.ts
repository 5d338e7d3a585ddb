// Instruments modules while they are loaded, and hides the instrumentation in stacks, error excerpts and function texts.

import { createRequire } from 'node:module';
import type { ColumnEdits } from '../../model/columnEdits.ts';
import type { JsxOptions } from '../../model/jsxOptions.ts';
import type { Site } from '../../model/wire/records.ts';
import { Module } from '../nodeModules.ts';
import { statSync } from '../originalFs.ts';
import type { RegisterPatch } from '../patchMethod.ts';
import type { EnableHook } from '../programHooks.ts';
import { findUserScriptName } from './bundles.ts';
import { installCallSites } from './callSites.ts';
import { installCompileHook } from './compileHook.ts';
import { cacheTransform, type Transform } from './editCache.ts';
import { type ErrorPlace, ErrorPlaces } from './errorPlaces.ts';
import { installEvaluated } from './evaluated/installEvaluated.ts';
import { installFatalExcerpt, type ReportedRejections } from './fatalExcerpt.ts';
import { installFunctionText, type Originals } from './functionText.ts';
import { HookFrames } from './hookFrames.ts';
import {
  acceptHandover,
  type Compile,
  type Handover,
  type Instrumented,
  type InstrumentRequest,
  instrument,
  instrumentForThread,
  type SelectEdits,
  selectEdits,
} from './instrument.ts';
import { type CompilerOptions, formatOf, jsxOptions } from './jsx.ts';
import { LoadedSources } from './loadedSources.ts';
import { createLoadHook, isUserFile } from './loadHook.ts';
import { LoadTriggers } from './loadTriggers.ts';
import type { ModuleScope } from './moduleScope.ts';
import { registerOutermostHooks } from './outermostHooks.ts';
import { ImportResolution, installRequireResolution, type ResolveAsTypeScript } from './resolution.ts';
import { skipInstrumentation, watchCoverage } from './skipInstrumentation.ts';
import { loadTracerBundle } from './tracerBundle.ts';
import { UnsettledAwaits } from './unsettledAwaits.ts';
import { installUtilCallSites } from './utilCallSites.ts';
import { compileInWorkspace } from './workspaceCompiler.ts';

export interface LoadingDependencies {
  /** Absolute path of the transformer's bundle. It is loaded for the first file that is not in the cache. */
  readonly transformer: string;
  /** Absolute path of the resolver's bundle. It is loaded when Node fails to resolve a specifier, or a tsconfig.json is needed. */
  readonly resolver: string;
  /** Path of the scheduler, which runs beside the tracer in a replay. */
  readonly scheduler?: string;
  /** Absolute path of the folder that caches edit lists. */
  readonly cache: string;
  readonly isDebugged?: boolean;
  readonly scope: ModuleScope;
  /** @returns the first site's id */
  defineSourceFile(path: string, sites: readonly Site[]): number;
  /** Adds a note to the trace about something that is not recorded. */
  note(text: string): void;
  /** Runs work of the tracer without recording it. */
  withoutRecording<T>(body: () => T): T;
  /** Stops recording until the returned function is called. */
  suppressRecording(): () => void;
}

export interface Loading {
  /** Makes a replacement print as its original. */
  readonly registerPatch: RegisterPatch;
  readonly triggers: LoadTriggers;
  readonly unsettled: UnsettledAwaits;
  /** To be called before an unhandled rejection is passed to the program's listeners. */
  rejectionReported(reason: unknown): void;
  /** Returns the source location where an error was created; undefined if unknown. */
  placeOf(error: unknown, recordsMessages: boolean): ErrorPlace | undefined;
  /** Undefined if stacks can't be read. */
  readonly places: ErrorPlaces | undefined;
  /** Undefined unless the file with this path or URL runs as its edited source, and no source map covers the edits. */
  columnEditsOf(name: string): ColumnEdits | undefined;
  /** Instruments source that another thread will evaluate. Returns undefined if it needs no edits or does not parse. */
  instrumentForThread(source: string): Handover | undefined;
  /** Applies only the edits that `select` returns. Returns undefined if there are none. @throws SyntaxError */
  instrumentPart(request: InstrumentRequest, select: SelectEdits): string | undefined;
  /** Instruments a module that a bundler passes to `eval`. Returns it unchanged if that fails. */
  instrumentBundled(code: string): string;
  /** Starts to keep track of async hooks. To be called after the tracer has enabled its own. */
  watchHooks(enable: EnableHook): void;
  /** Whether any async hook of the program is enabled. */
  hasProgramHooks(): boolean;
  /** Registers the source that the creator of this thread has instrumented. To be called before any file is loaded. */
  acceptHandover(handover: string): void;
}

interface Transformer {
  readonly transform: Transform;
  compileJsx(code: string, options: JsxOptions): { readonly code: string; readonly map: string };
}
interface Resolver {
  readonly resolveAsTypeScript: ResolveAsTypeScript;
  compilerOptionsFor(file: string): CompilerOptions;
}

/** To be called once per thread, before any code of the program runs. */
export function installLoading(dependencies: LoadingDependencies): Loading {
  const { cache, note, withoutRecording, isDebugged = false } = dependencies;
  const files = new LoadedSources();
  const triggers = new LoadTriggers();
  const originals: Originals = new WeakMap();
  const registerPatch: RegisterPatch = (replacement, original) => void originals.set(replacement, originals.get(original) ?? original);
  const transformer = loadLazily<Transformer>(dependencies.transformer);
  const resolver = loadLazily<Resolver>(dependencies.resolver);
  const version = `${versionOf(dependencies.transformer)} ${isDebugged}`;
  const cachedTransform = cacheTransform((request) => transformer().transform({ ...request, isDebugged }), cache, version);
  const transform = skipInstrumentation(cachedTransform, watchCoverage(triggers, registerPatch), note);
  const compile = createCompile(transformer, resolver, note);
  const tracerBundles: ReadonlySet<string | undefined> = new Set([dependencies.transformer, dependencies.resolver, dependencies.scheduler]);
  let isInstrumenting = false;
  const tryInstrument = (request: InstrumentRequest): Instrumented | undefined => {
    // The load hook is also called for the tracer's bundles, and for modules that a compiler loads during instrumentation.
    if (isInstrumenting || tracerBundles.has(request.path)) return undefined;
    triggers.beforeUserCode(globalThis);
    isInstrumenting = true;
    try {
      const instrumented = withoutRecording(() => instrument(request, { ...dependencies, transform, files, compile }));
      if (instrumented === undefined) files.addUnedited(request.path, request.url ?? request.path, request.source);
      return instrumented;
    } catch (error) {
      // Node reports syntax errors itself.
      if (!(error instanceof SyntaxError)) note(`Not instrumented: ${request.path}: ${String(error)}`);
      return undefined;
    } finally {
      isInstrumenting = false;
    }
  };
  const resolveAsTypeScript: ResolveAsTypeScript = (specifier, folder) =>
    withoutRecording(() => resolver().resolveAsTypeScript(specifier, folder));
  const imports = new ImportResolution(resolveAsTypeScript);
  const beforeImports = (source: string, path: string): void => {
    if (!isInstrumenting && !tracerBundles.has(path)) attempt(() => withoutRecording(() => imports.prepareFor(source, path)));
  };

  installCompileHook(triggers, registerPatch, (source, path) => {
    if (!isUserFile(path)) return undefined;
    return tryInstrument({ source, path, url: path, format: 'commonjs', typescript: false, isJavaScript: true })?.code;
  });
  const unsettled = new UnsettledAwaits(files, dependencies.suppressRecording, dependencies.scope);
  unsettled.watchHooks(registerPatch);
  const beforeLoad = (url: string): void => {
    triggers.beforeLoad(url);
    unsettled.beforeLoad(url);
  };

  const load = createLoadHook({
    instrument: tryInstrument,
    beforeLoad,
    beforeImports,
    note,
    hasCustomizationHooks: () => unsettled.hasCustomizationHooks,
  });
  registerOutermostHooks({ load }, registerPatch, () => unsettled.customizationHooksRegistered());
  installRequireResolution(resolveAsTypeScript, registerPatch);
  installFunctionText(files, originals);
  const hookFrames = new HookFrames();
  const callSites = installCallSites(files, hookFrames, registerPatch);
  const tracerFile = callSites?.corrector.tracerFile;
  if (typeof tracerFile === 'string') {
    hideModule(tracerFile);
    installUtilCallSites(files, hookFrames, tracerFile, registerPatch);
  }
  installEvaluated({
    scope: dependencies.scope,
    triggers,
    registerPatch,
    instrument: (request) => tryInstrument(request)?.code,
    hideInstrumentation: (realm) => {
      callSites?.correctContext(realm.Error);
      installFunctionText(files, originals, realm.Function.prototype);
    },
  });
  const errorPlaces = callSites === undefined ? undefined : new ErrorPlaces(files, callSites);
  const reportedRejections: ReportedRejections = new WeakSet();
  installFatalExcerpt(files, reportedRejections, registerPatch);
  return {
    registerPatch,
    triggers,
    unsettled,
    rejectionReported: (reason) => {
      if (typeof reason === 'object' && reason !== null) reportedRejections.add(reason);
    },
    placeOf: (error, recordsMessages) => errorPlaces?.find(error, recordsMessages, 1)[0],
    places: errorPlaces,
    columnEditsOf: (name) => {
      const file = files.get(name);
      return file?.isCompiled || file?.loaded.hasShiftedMap ? undefined : file?.columnEdits;
    },
    instrumentForThread: (source) => attempt(() => withoutRecording(() => instrumentForThread(source, { transform }))),
    instrumentPart: (request, select) =>
      instrument(request, { ...dependencies, transform: selectEdits(transform, select), files, compile })?.code,
    instrumentBundled(source) {
      const url = attempt(() => findUserScriptName(source));
      if (url === undefined) return source;
      return tryInstrument({ source, path: url, url, format: 'commonjs', typescript: false, isJavaScript: true })?.code ?? source;
    },
    hasProgramHooks: () => hookFrames.hasProgramHooks,
    watchHooks: (enable) => hookFrames.watch(registerPatch, enable),
    acceptHandover: (handover) => acceptHandover(handover, { ...dependencies, files }),
  };
}

function createCompile(transformer: () => Transformer, resolver: () => Resolver, note: (text: string) => void): Compile {
  return (edited, { source, path, format }, decorators) => {
    const isJsx = path.endsWith('x');
    if (!isJsx && !decorators) return undefined;
    const kind = format === 'unambiguous' ? formatOf(path, source) : format;
    const options = attempt(() => resolver().compilerOptionsFor(path)) ?? {};
    if (!decorators) return transformer().compileJsx(edited, jsxOptions(path, kind, options));
    const compiled = compileInWorkspace({ code: edited, path, format: kind, options });
    if (compiled === undefined) {
      note(`Node can't run the decorators in ${path}. To compile them, install typescript (below 7), esbuild, tsx or @swc/core.`);
    }
    return compiled;
  };
}

function versionOf(file: string): string {
  const stats = attempt(() => statSync(file));
  return stats === undefined ? '' : `${stats.size}-${stats.mtimeMs}`;
}

function loadLazily<T>(bundle: string): () => T {
  let loaded: T | undefined;
  return () => {
    loaded ??= loadTracerBundle(bundle) as T;
    return loaded;
  };
}

/** Removes a module from the caches that the program can see. */
function hideModule(file: string): void {
  Reflect.deleteProperty(createRequire(file).cache, file);
  const { _pathCache: cachedPaths = {} } = Module as unknown as { readonly _pathCache?: Record<string, string> };
  for (const request of Object.keys(cachedPaths)) if (cachedPaths[request] === file) delete cachedPaths[request];
}

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
