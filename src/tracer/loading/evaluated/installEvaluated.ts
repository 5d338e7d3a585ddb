// Installs the hooks for code that a tool evaluates itself, as soon as the program loads such a tool.
//
// Other programs don't get these patches. They would put the probes into the program's own contexts, and change the file that
// `import()` resolves from in the result of `new AsyncFunction`.

import { isAbsolute } from 'node:path';
import { attempt } from '../../../model/attempt.ts';
import { runtimeGlobal } from '../../../model/contract/launch.ts';
import { findVitestMap } from '../../../model/source/vitestSourceMap.ts';
import { inPackages, testRunners } from '../../../model/testRunners.ts';
import { guarded } from '../../base/guard.ts';
import { vm } from '../../base/nodeModules.ts';
import { interceptNew, observe } from '../../base/patch.ts';
import { getsProbes } from '../deepPackages.ts';
import type { InstrumentRequest } from '../instrument.ts';
import type { LoadTriggers } from '../loadTriggers.ts';
import type { ModuleScope } from '../moduleScope.ts';
import { mayHaveAsyncFunctions, type NoteUninstrumented } from '../uninstrumented.ts';
import type { InstrumentEvaluated } from './evaluatedSource.ts';
import { toRequest } from './evaluatedSource.ts';
import { installVmHook, observeVm } from './vmHook.ts';

/** The built-in objects of a context that reveal instrumentation. */
type Realm = Pick<typeof globalThis, 'Error' | 'Function'>;

export interface EvaluatedDependencies {
  readonly scope: ModuleScope;
  readonly triggers: LoadTriggers;
  instrument(request: InstrumentRequest): string | undefined;
  /** Whether a file belongs to a described library, such as a queue. */
  isOfLibrary(path: string): boolean;
  /** Returns undefined if the file gets no probes. */
  editLibrary(source: string, path: string): string | undefined;
  /** Gets the name of each script, also of packages. Never throws. */
  noteModule(name: string): void;
  readonly noteUninstrumented: NoteUninstrumented;
  /** Called once for each context in which instrumented code is to run. Returns whether it has succeeded. */
  hideInstrumentation(realm: Realm): boolean;
}

const usesVm = inPackages([...testRunners.flatMap(({ evaluators }) => evaluators), 'jiti']);
const usesAsyncFunction = /\/node_modules\/(?:rolldown-)?vite\//;

export function installEvaluated(dependencies: EvaluatedDependencies): void {
  const { triggers } = dependencies;
  let newestContext: WeakRef<object> | undefined;
  /** The path of the last script that the instrumenter was given. It notes its own failures. */
  let offered: string | undefined;
  const prepareContext = createContextPreparer(dependencies);
  const acceptsProbes = (context: unknown, path: string): boolean => {
    const isPrepared = prepareContext(context);
    if (!isPrepared) dependencies.noteUninstrumented(path, 'its probes could not be hidden in its context of node:vm');
    return isPrepared;
  };
  /** Jest evaluates packages too. */
  const editLibrary = (source: unknown, path: unknown, context: unknown): string | undefined => {
    if (typeof source !== 'string' || typeof path !== 'string' || !isAbsolute(path) || getsProbes(path)) return undefined;
    return dependencies.isOfLibrary(path) && acceptsProbes(context, path) ? dependencies.editLibrary(source, path) : undefined;
  };
  const instrument: InstrumentEvaluated = (source, scriptName, format, context) => {
    if (typeof scriptName === 'string') dependencies.noteModule(scriptName);
    let code: string | undefined;
    guarded('functions', () => {
      code = editLibrary(source, scriptName, context);
      const request = toRequest(source, scriptName, format);
      if (request === undefined) return;
      offered = request.path;
      if (!acceptsProbes(context, request.path)) return;
      const sourceMap = findVitestMap(newestContext?.deref(), scriptName) ?? findVitestMap(globalThis, scriptName);
      code = dependencies.instrument({ ...request, sourceMap }) ?? request.source;
    });
    return code;
  };
  triggers.add('functions', usesAsyncFunction, () => installAsyncFunctionHook(instrument, dependencies.scope));
  let hasVmHook = false;
  const noteScript = (source: unknown, scriptName: unknown): void => {
    if (typeof scriptName === 'string') dependencies.noteModule(scriptName);
    // The tools also evaluate code of their own, which has no file.
    const what = toRequest(source, scriptName, 'commonjs')?.path ?? (hasVmHook || !isAnonymous(scriptName) ? undefined : 'a script');
    const isHandled = what === offered;
    offered = undefined;
    if (what !== undefined && !isHandled && typeof source === 'string' && !source.includes(runtimeGlobal) && mayHaveAsyncFunctions(source))
      dependencies.noteUninstrumented(what, 'it runs through node:vm');
  };
  let isObserved = false;
  const observeScripts = (): void => {
    if (!isObserved) observeVm(noteScript);
    isObserved = true;
  };
  triggers.add('functions', /^node:vm$/, observeScripts);
  triggers.add('functions', usesVm, () => {
    // First, so that it sees the scripts after the hook.
    observeScripts();
    hasVmHook = true;
    installVmHook({ instrument, acceptsProbes });
    observe('functions', vm, 'createContext', {
      after(_self, _args, context) {
        newestContext = new WeakRef(context as object);
      },
    });
  });
}

function isAnonymous(scriptName: unknown): boolean {
  return scriptName === undefined || scriptName === 'evalmachine.<anonymous>';
}

function createContextPreparer({ triggers, hideInstrumentation }: EvaluatedDependencies): (context: unknown) => boolean {
  /** By the global object, because a program can name one context by that object or by the one that it has contextified. */
  const results = new WeakMap<object, boolean>();
  const prepare = (context: object): boolean => {
    const globals = vm.runInContext('globalThis', context) as Realm;
    triggers.beforeUserCode(globals);
    if (!results.has(globals)) {
      results.set(globals, false);
      results.set(globals, hideInstrumentation(globals) && defineProbes(context));
    }
    return results.get(globals)!;
  };
  return (context) => typeof context !== 'object' || context === null || guarded('functions', prepare, context) === true;
}

/** Returns whether the code in the context can reach the probes. */
function defineProbes(context: object): boolean {
  const probes: { readonly V?: object } | undefined = Reflect.get(globalThis, runtimeGlobal);
  // Node.js intercepts each read of a context's global, but not that of a constant. `--variables` has a probe for each expression.
  if (probes?.V !== undefined && Reflect.defineProperty(context, runtimeGlobal, { value: probes, configurable: true }))
    attempt(() => vm.runInContext(`const ${runtimeGlobal}=this.${runtimeGlobal}`, context));
  // Not configurable, because runners empty a context after its tests, while its timers may still fire.
  return Reflect.defineProperty(context, runtimeGlobal, { value: probes, configurable: false });
}

/** V8 puts two lines before the body, and Vite's source maps count them. */
const headerLines = '\n\n';

/** Instruments modules that Vite's module runner evaluates with `new AsyncFunction(…names, code)`. */
function installAsyncFunctionHook(instrument: InstrumentEvaluated, scope: ModuleScope): void {
  const prototype = Object.getPrototypeOf(async () => {}) as object;
  interceptNew(prototype, 'constructor', (original, args, newTarget) => {
    const body = args.at(-1);
    const scriptName = typeof body === 'string' ? /\n\/\/# sourceURL=(.+)/.exec(body)?.[1] : undefined;
    const code = scriptName === undefined ? undefined : instrument(headerLines + body, scriptName, 'module');
    return scope.construct(original, code === undefined ? args : args.with(-1, code.replace(headerLines, '')), newTarget);
  });
}
