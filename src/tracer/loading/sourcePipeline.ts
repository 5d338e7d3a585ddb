// The steps from a source to the code that runs, with their bundles and caches. None of them is recorded, and none throws into the program.

import { dirname } from 'node:path';
import type { Site } from '../../model/facts/sites.ts';
import { isJsxFile, type ModuleFormat } from '../../model/source/typeScript.ts';
import { isInPackage, isInPackageFolder } from '../../model/userCode.ts';
import { join } from '../base/joinPath.ts';
import { util } from '../base/nodeUtil.ts';
import { addDeepPackages, getsProbes } from './deepPackages.ts';
import {
  acceptHandover,
  type Handover,
  type InstrumentDependencies,
  type InstrumentRequest,
  instrument,
  instrumentForThread,
  type SelectEdits,
  selectEdits,
} from './instrument.ts';
import { LazyBundle } from './lazyBundle.ts';
import { locateLibraries } from './libraries.ts';
import { type LibraryDependencies, LibraryFiles } from './libraryFiles.ts';
import type { LoadedSources } from './loadedSources.ts';
import type { LoadTriggers } from './loadTriggers.ts';
import type { PrepareDependencies, SourceFile } from './prepareSource.ts';
import { ImportResolution } from './resolution.ts';
import { ResultCache } from './resultCache.ts';
import { type FindObstacle, skipInstrumentation } from './skipInstrumentation.ts';
import { readSource } from './sourceFiles.ts';
import { cacheTransform, type Transform } from './transformCache.ts';
import { type Compiler, cacheCompiler, cacheFacts, type FactFinder, type Resolver } from './typescript/tools.ts';
import { adviseOwnCommand, TypeScriptFiles, type TypeScriptPlan } from './typescript/typeScriptFiles.ts';
import { canNodeParse, createUninstrumentedNotes, type NoteUninstrumented } from './uninstrumented.ts';
import type { VariableFiles } from './variableFiles.ts';

export interface SourceDependencies {
  /** Absolute path of the folder with the bundles of the transformer, the resolver and the compiler. */
  readonly bundles: string;
  /** Absolute path of the folder that caches their results. */
  readonly cache: string;
  readonly isDebugged?: boolean;
  /** See `ChosenFields.stateFields`. */
  readonly stateFields?: readonly string[] | undefined;
  /** See `TransformRequest.findsStates`. */
  readonly findsStates?: boolean | undefined;
  readonly instances?: readonly string[] | undefined;
  readonly holdsMessages?: boolean;
  /** See `LaunchContract.tracksAccesses`. */
  readonly tracksAccesses?: boolean | undefined;
  /** Only with `--variables`. */
  readonly variables?: VariableFiles | undefined;
  /** See `LaunchContract.includedPaths`. */
  readonly includedPaths?: readonly string[] | undefined;
  readonly isDeep?: boolean | undefined;
  /** With `--deep`: adds a line to the file of model/contract/preparing.ts. Must not throw. */
  notePreparing?(line: string): void;
  /** Gets the path or URL of each module, also of packages, at least once. */
  onModule?(name: string): void;
  /** See `UserCodeFacts.noteFile`. */
  onFile?(isInstrumented: boolean): void;
  /** See `LaunchContract.replacesTool`. */
  readonly replacesTool?: boolean;
  /** Whether the program has a loader for TypeScript, which then decides what can be imported. */
  hasOwnLoader?(): boolean;
  /** @returns the first site's id */
  defineSourceFile(path: string, sites: readonly Site[]): number;
  /** Adds a note to the trace about something that is not recorded. */
  note(text: string): void;
  /** As `note`, for user code that runs without probes. */
  noteLoss(text: string): void;
  /** Runs work of the tracer without recording it. */
  withoutRecording<T>(body: () => T): T;
}

interface Transformer extends FactFinder {
  readonly transform: Transform;
  readonly findLibraryEdits: LibraryDependencies['findEdits'];
}

/** The codes of the errors of a program that could not be loaded. */
const loadErrors = /^(?:(?:ERR_)?MODULE_NOT_FOUND|ERR_(?:UNKNOWN_FILE_EXTENSION|(?:UNSUPPORTED|INVALID)_TYPESCRIPT_SYNTAX))$/;

export class SourcePipeline implements PrepareDependencies {
  readonly noteUninstrumented: NoteUninstrumented;
  readonly libraries: LibraryFiles;
  readonly #dependencies: SourceDependencies;
  readonly #instrumenting: InstrumentDependencies;
  readonly #findObstacle: FindObstacle;
  readonly #triggers: LoadTriggers;
  readonly #resolverBundle: LazyBundle<Resolver>;
  readonly #typeScript: TypeScriptFiles;
  readonly #imports: ImportResolution;
  /** The paths of the user's files that got no probes, which includes each file with a syntax error. */
  readonly #unedited: string[] = [];

  constructor(dependencies: SourceDependencies, files: LoadedSources, triggers: LoadTriggers, findObstacle: FindObstacle) {
    const { bundles, note, isDebugged = false, replacesTool = false, stateFields, instances, holdsMessages, includedPaths } = dependencies;
    const { tracksAccesses = false } = dependencies;
    locateLibraries(bundles, dependencies.cache);
    const transformer = new LazyBundle<Transformer>(join(bundles, 'transform.cjs'), dependencies.cache);
    const uncached: Transform = (request) =>
      transformer.call(({ transform }) => transform({ ...request, isDebugged, stateFields, instances, holdsMessages, tracksAccesses }));
    const cached = cacheTransform(
      withProgress(uncached, dependencies),
      dependencies.cache,
      `${transformer.version} ${isDebugged} ${stateFields ?? ''} ${instances ?? ''} ${holdsMessages} ${tracksAccesses} ${includedPaths ?? ''}`,
    );
    const cache = new ResultCache(dependencies.cache);
    this.noteUninstrumented = createUninstrumentedNotes(dependencies.noteLoss);
    this.libraries = new LibraryFiles({ files, note, findEdits: cacheLibraryEdits(transformer, cache) });
    this.#dependencies = dependencies;
    this.#findObstacle = findObstacle;
    this.#triggers = triggers;
    this.#resolverBundle = new LazyBundle(join(bundles, 'resolve.cjs'), dependencies.cache);
    this.#imports = new ImportResolution(this.resolveAsTypeScript, replacesTool ? (path) => this.#resolver.preferSource(path) : undefined);
    const transform = skipInstrumentation(cached, findObstacle, dependencies.noteLoss);
    this.#instrumenting = { ...dependencies, transform, files, noteUninstrumented: this.noteUninstrumented };
    this.#typeScript = new TypeScriptFiles({
      replacesTool,
      note,
      resolver: () => this.#resolver,
      findModuleFacts: cacheFacts(transformer, cache),
      compile: cacheCompiler(new LazyBundle<Compiler>(join(bundles, 'compile.cjs'), dependencies.cache), cache),
    });
  }

  readonly resolveAsTypeScript: Resolver['resolveAsTypeScript'] = (specifier, folder, condition) =>
    this.#dependencies.replacesTool !== true && this.#dependencies.hasOwnLoader?.() === true
      ? null
      : this.#dependencies.withoutRecording(() => this.#resolver.resolveAsTypeScript(specifier, folder, condition));

  instrument(request: InstrumentRequest): string | undefined {
    const { path, url = path, source } = request;
    const { replacesTool } = this.#dependencies;
    this.#dependencies.onModule?.(path);
    if (isInPackage(path) && path === process.argv[1]) this.noteUninstrumented(path, 'it is in node_modules');
    if (!getsProbes(path) || this.#isScheduler(path)) return undefined;
    if (this.#dependencies.isDeep) this.#attempt(path, () => addDeepPackages(path));
    this.#triggers.beforeUserCode(globalThis);
    this.#triggers.beforeSource(source);
    if (request.sourceMap !== undefined) this.#instrumenting.files.addSeparateMap(path, url, request.sourceMap);
    let isInstrumented = this.#findObstacle() === undefined;
    const onFailure = (): void => {
      isInstrumented = false;
    };
    const code = this.#attempt(path, () => instrument(request, this.#instrumenting), source, onFailure);
    this.#dependencies.onFile?.(isInstrumented);
    if (code === undefined) this.#instrumenting.files.addUnedited(path, url, source);
    if (code === undefined && replacesTool) this.#unedited[this.#unedited.length] = path;
    return code;
  }

  /** @returns undefined if the file gets no probes */
  editLibrary({ source, path, url }: Pick<SourceFile, 'source' | 'path' | 'url'>): string | undefined {
    return this.#findObstacle() === undefined ? this.#attempt(path, () => this.libraries.edit(source, path, url)) : undefined;
  }

  planTypeScript(source: string, path: string, declared: ModuleFormat | undefined): TypeScriptPlan | undefined {
    return this.#attempt(path, () => this.#typeScript.plan(source, path, declared, !isInPackageFolder(path)));
  }

  planJavaScript(source: string, path: string, declared: ModuleFormat | undefined): TypeScriptPlan | undefined {
    return this.#isScheduler(path) || isInPackage(path)
      ? undefined
      : this.#attempt(path, () => this.#typeScript.planJavaScript(source, path, declared));
  }

  formatOf(path: string): ModuleFormat | undefined {
    return this.#attempt(path, () => this.#typeScript.formatOf(readSource(path) ?? '', path));
  }

  beforeImports(source: string, path: string, isTypeScript: boolean): void {
    try {
      if (this.#isScheduler(path) || (isInPackage(path) && !isTypeScript)) return;
      this.#dependencies.withoutRecording(() => this.#imports.prepareFor(source, path, isTypeScript));
    } catch {
      // Node.js reports an import that it can't resolve.
    }
  }

  /** Notes the command of the project if the program could not be loaded, and the tracer has taken the place of that command. */
  explainFailure(error: unknown): void {
    const { replacesTool, note, withoutRecording } = this.#dependencies;
    if (replacesTool !== true || !isLoadError(error)) return;
    const name = missingPackageOf(error as Error);
    if (name !== undefined && withoutRecording(() => this.#resolver.dependsOn(name, dirname(process.argv[1] ?? ''))))
      return note(`The package ${name} is not installed. Run npm install.`);
    const command = withoutRecording(() => this.#resolver.findOwnCommand(process.argv[1] ?? '', process.cwd()));
    if (command === null || this.#isPlainSyntaxError(error)) return;
    note(`The program may need a compiler or loader to start. ${adviseOwnCommand(command)}`);
  }

  instrumentForThread(source: string): Handover | undefined {
    return this.#attempt('[worker eval]', () => instrumentForThread(source, this.#instrumenting), source);
  }

  /** @throws SyntaxError if the source does not parse */
  instrumentPart(request: InstrumentRequest, select: SelectEdits): string | undefined {
    return instrument(request, { ...this.#instrumenting, transform: selectEdits(this.#instrumenting.transform, select) });
  }

  acceptHandover(handover: string): void {
    acceptHandover(handover, this.#instrumenting);
  }

  get #resolver(): Resolver {
    return this.#resolverBundle.call((resolver) => resolver);
  }

  /** Whether a compiler would reject the program too. The error of an ES module does not name its file. */
  #isPlainSyntaxError(error: unknown): boolean {
    if (!(error instanceof SyntaxError)) return false;
    return this.#unedited.findLast((path) => this.#attempt(path, () => this.#typeScript.hasSyntaxError(path))) !== undefined;
  }

  /** It runs beside the tracer in a replay. */
  #isScheduler(path: string): boolean {
    return path === join(this.#dependencies.bundles, 'scheduler.cjs');
  }

  #attempt<T>(path: string, step: () => T, source?: string, onFailure?: () => void): T | undefined {
    try {
      return this.#dependencies.withoutRecording(step);
    } catch (error) {
      // Node.js reports a real syntax error itself, and runs nothing of the file. It can't report one in JSX.
      if (error instanceof SyntaxError && source !== undefined && !isJsxFile(path) && !canNodeParse(source)) return undefined;
      onFailure?.();
      const reason = error instanceof SyntaxError ? `it could not be parsed: ${error.message}` : `of an error: ${String(error)}`;
      this.noteUninstrumented(path, reason.replace(/\.$/, ''));
      return undefined;
    }
  }
}

function cacheLibraryEdits(transformer: LazyBundle<Transformer>, cache: ResultCache): LibraryDependencies['findEdits'] {
  return (source, places) => {
    const entry = cache.entryOf(['library', transformer.version, JSON.stringify(places), source]);
    const text = entry.read()?.[0];
    if (text !== undefined) return JSON.parse(text);
    const result = transformer.call(({ findLibraryEdits }) => findLibraryEdits(source, places));
    entry.write([JSON.stringify(result)]);
    return result;
  };
}

function withProgress(transform: Transform, { isDeep, notePreparing }: SourceDependencies): Transform {
  if (!isDeep || notePreparing === undefined) return transform;
  return (request) => {
    if (!request.packageName) return transform(request);
    notePreparing(request.packageName);
    try {
      return transform(request);
    } finally {
      notePreparing('');
    }
  };
}

function missingPackageOf(error: Error): string | undefined {
  const message: unknown = Object.getOwnPropertyDescriptor(error, 'message')?.value;
  return typeof message === 'string' ? /^Cannot find (?:package|module) '([^']+)'/.exec(message)?.[1] : undefined;
}

/** Reads only data properties, because no getter of the program may run. */
function isLoadError(error: unknown): boolean {
  if (!util.types.isNativeError(error)) return false;
  const code: unknown = Object.getOwnPropertyDescriptor(error, 'code')?.value;
  if (typeof code === 'string') return loadErrors.test(code);
  const message: unknown = Object.getOwnPropertyDescriptor(error, 'message')?.value;
  return Object.getPrototypeOf(error) === SyntaxError.prototype && typeof message === 'string' && !message.includes('JSON');
}
