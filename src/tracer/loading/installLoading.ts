// Instruments modules while they are loaded, and hides the instrumentation in stacks, error excerpts and function texts.

import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { attempt } from '../../model/attempt.ts';
import type { ColumnEdits } from '../../model/source/columnEdits.ts';
import { isInPackage } from '../../model/userCode.ts';
import { guarded } from '../base/guard.ts';
import { Module } from '../base/nodeModules.ts';
import type { EnableHook } from '../tasks/programHooks.ts';
import { findUserScriptName } from './bundles.ts';
import { installCallSites } from './callSites.ts';
import { CompileHook } from './compileHook.ts';
import { getsProbes } from './deepPackages.ts';
import { type ErrorPlace, ErrorPlaces } from './errorPlaces.ts';
import { installEvaluated } from './evaluated/installEvaluated.ts';
import { installFatalExcerpt, type ReportedRejections } from './fatalExcerpt.ts';
import { installFunctionText } from './functionText.ts';
import { HookFrames } from './hookFrames.ts';
import type { Handover, InstrumentRequest, SelectEdits } from './instrument.ts';
import type { LibraryFiles } from './libraryFiles.ts';
import { LoadedSources } from './loadedSources.ts';
import { createLoadHook } from './loadHook.ts';
import { LoadTriggers } from './loadTriggers.ts';
import type { ModuleScope } from './moduleScope.ts';
import { registerOutermostHooks } from './outermostHooks.ts';
import { type ModuleSource, prepareSource, type SourceFile } from './prepareSource.ts';
import { installRequireResolution } from './resolution.ts';
import { visibleProbesNote, watchCoverage } from './skipInstrumentation.ts';
import { type SourceDependencies, SourcePipeline } from './sourcePipeline.ts';
import { noteEarlierCode } from './uninstrumented.ts';
import { UnsettledAwaits } from './unsettledAwaits.ts';
import { installUtilCallSites } from './utilCallSites.ts';

export interface LoadingDependencies extends SourceDependencies {
  /** Gets the source and the path of each file of the user. */
  readonly onSource?: (source: string, path: string) => void;
  /** Gets the source of each module that Node.js has read itself, also of packages. */
  readonly onRead?: (path: string, source: string | Uint8Array) => void;
  /** Called for the first file of the user that gets no probes because code coverage is collected. */
  readonly onCoverage?: () => void;
  /** Whether the program was running before the tracer was loaded. */
  readonly isAttached?: boolean;
  readonly scope: ModuleScope;
  /** Stops recording until the returned function is called. */
  suppressRecording(): () => void;
}

export interface Loading {
  readonly triggers: LoadTriggers;
  readonly libraries: LibraryFiles;
  readonly unsettled: UnsettledAwaits;
  readonly variables: SourceDependencies['variables'];
  /** To be called before an unhandled rejection is passed to the program's listeners. */
  rejectionReported(reason: unknown): void;
  /** To be called for an uncaught error. If the program needs a tool of its own to load, notes the command. */
  explainFailure(error: unknown): void;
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

/** To be called once per thread, before any code of the program runs. */
export function installLoading(dependencies: LoadingDependencies): Loading {
  const files = new LoadedSources();
  const triggers = new LoadTriggers();
  const hasOwnLoader = (): boolean => compileHook.hasLoaderFor('file.ts');
  const hidesProbes = guarded('functions', () => installFunctionText(files)) === true;
  const findObstacle = hidesProbes ? watchCoverage(triggers, () => dependencies.onCoverage?.()) : (): string => visibleProbesNote;
  const pipeline = new SourcePipeline({ ...dependencies, hasOwnLoader }, files, triggers, findObstacle);
  if (dependencies.isAttached !== true) guarded('functions', () => noteEarlierCode(dependencies.bundles, pipeline.noteUninstrumented));
  const unsettled = new UnsettledAwaits(files, dependencies.suppressRecording, dependencies.scope);
  unsettled.watchHooks();
  const noteModule = (name: string): void =>
    guarded('functions', () => {
      dependencies.onModule?.(name);
      if (isInPackage(name) && dirname(name) !== dependencies.bundles) dependencies.onFile?.(false);
    });
  const isOfLibrary = (path: string): boolean => guarded('functions', () => pipeline.libraries.placesOf(path).length > 0) === true;
  const prepare = (file: SourceFile): ModuleSource | undefined => {
    const source = isOfLibrary(file.path) ? pipeline.editLibrary(file) : undefined;
    const edited = source === undefined ? undefined : { source, format: file.format };
    if (isOfLibrary(file.path) && !getsProbes(file.path)) return edited;
    guarded('functions', () => dependencies.onSource?.(file.source, file.path));
    return prepareSource({ ...file, ...edited }, pipeline) ?? edited;
  };
  const compileHook: CompileHook = new CompileHook((loaded, path) => {
    noteModule(path);
    return getsProbes(path) || isOfLibrary(path) ? prepare({ ...loaded, path, url: path, isCompiled: true, isImported: false }) : undefined;
  });
  const load = createLoadHook({
    replacesTool: dependencies.replacesTool === true,
    compileHook,
    prepare,
    isOfLibrary,
    beforeLoad: (url) => {
      noteModule(url);
      triggers.beforeLoad(url);
      unsettled.beforeLoad(url);
      if (url.startsWith('data:text/javascript') && /\basync\b/.test(url.replaceAll(/%\w\w/g, ' ')))
        pipeline.noteUninstrumented('a module in a data: URL', 'it is not in a file');
    },
    afterRead: (path, source) => guarded('functions', () => dependencies.onRead?.(path, source)),
    formatOf: (path) => pipeline.formatOf(path),
    hasCustomizationHooks: () => unsettled.hasCustomizationHooks,
  });
  registerOutermostHooks({ load }, () => unsettled.customizationHooksRegistered());
  installRequireResolution(pipeline.resolveAsTypeScript, (path) => compileHook.prepareFor(path));
  const hookFrames = new HookFrames();
  const callSites = installCallSites(files, hookFrames);
  const tracerFile = callSites?.corrector.tracerFile;
  if (typeof tracerFile === 'string') {
    hideModule(tracerFile);
    installUtilCallSites(files, hookFrames, tracerFile);
  }
  installEvaluated({
    scope: dependencies.scope,
    noteModule,
    triggers,
    instrument: (request) => pipeline.instrument(request),
    isOfLibrary,
    editLibrary: (source, path) => pipeline.editLibrary({ source, path, url: path }),
    // The tracer's own bundles are scripts of `node:vm` too.
    noteUninstrumented: (what, reason) => (dirname(what) === dependencies.bundles ? undefined : pipeline.noteUninstrumented(what, reason)),
    hideInstrumentation: (realm) => {
      callSites?.correctContext(realm.Error);
      return installFunctionText(files, realm.Function.prototype);
    },
  });
  const errorPlaces = callSites === undefined ? undefined : new ErrorPlaces(files, callSites);
  const reportedRejections: ReportedRejections = new WeakSet();
  installFatalExcerpt(files, reportedRejections);
  return {
    triggers,
    libraries: pipeline.libraries,
    unsettled,
    variables: dependencies.variables,
    rejectionReported: (reason) => {
      if (typeof reason === 'object' && reason !== null) reportedRejections.add(reason);
    },
    explainFailure: (error) => pipeline.explainFailure(error),
    placeOf: (error, recordsMessages) => errorPlaces?.find(error, recordsMessages, 1)[0],
    places: errorPlaces,
    columnEditsOf: (name) => {
      const file = files.get(name);
      return file?.loaded.hasShiftedMap ? undefined : file?.columnEdits;
    },
    instrumentForThread: (source) => pipeline.instrumentForThread(source),
    instrumentPart: (request, select) => pipeline.instrumentPart(request, select),
    instrumentBundled(source) {
      const url = attempt(() => findUserScriptName(source));
      if (url === undefined) return source;
      return pipeline.instrument({ source, path: url, url, format: 'commonjs', typescript: false }) ?? source;
    },
    hasProgramHooks: () => hookFrames.hasProgramHooks,
    watchHooks: (enable) => hookFrames.watch(enable),
    acceptHandover: (handover) => pipeline.acceptHandover(handover),
  };
}

/** Removes a module from the caches that the program can see. */
function hideModule(file: string): void {
  Reflect.deleteProperty(createRequire(file).cache, file);
  const { _pathCache: cachedPaths = {} } = Module as unknown as { readonly _pathCache?: Record<string, string> };
  for (const request of Object.keys(cachedPaths)) if (cachedPaths[request] === file) delete cachedPaths[request];
}
