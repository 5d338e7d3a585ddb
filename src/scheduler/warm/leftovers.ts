// Finds what a run leaves behind in its process, and removes what can be removed. Anything else is an obstacle to the next run.

import Module from 'node:module';
import { basename } from 'node:path';
import { PerformanceObserver, performance } from 'node:perf_hooks';
import { promisify } from 'node:util';
import { withoutPreload } from '../../model/contract/nodeOptions.ts';
import type { Obstacle } from '../../model/schedule/keptRunner.ts';
import { intercept, whileReplaced } from '../../tracer/base/patch.ts';
import { beforeSpawn } from '../children/passOn.ts';
import type { Internals } from '../internals.ts';
import { BuiltInState, type IgnoredKeys } from './builtInState.ts';
import { ProgramModules } from './programModules.ts';

type Listener = (...args: unknown[]) => void;

/** The state of these modules shows in their fields, apart from what {@link watchHiddenState} watches. Any other one is an obstacle. */
const resettableModules: ReadonlySet<string> = new Set(
  `assert assert/strict buffer console crypto events fs fs/promises module os path path/posix path/win32 perf_hooks process querystring sqlite
  stream stream/promises string_decoder timers timers/promises url util util/types`.split(/\s+/),
);
/** The types of async resources of which nothing remains when they have completed. Signals end with their listeners. */
const passingResources = /^(?:Microtask|FSREQ\w+|FILEHANDLE\w*|DIRHANDLE|SIGNALWRAP|[A-Z\d]+REQUEST)$/;
/** These options run code before the program, or instead of it. */
const loadingOption = /(?<=^|\s)(?:-[rep]|--(?:require|import|eval|print|test|watch|inspect|permission|(?:experimental-)?loader))\b/;

export function findLoadingOption(scheduler: string): string | undefined {
  const given = process.env.NODE_OPTIONS ?? '';
  return loadingOption.exec(`${process.execArgv.join(' ')} ${withoutPreload(given, scheduler) ?? given}`)?.[0];
}

export class Leftovers {
  readonly modules: ProgramModules;
  readonly #onObstacle: (obstacle: Obstacle) => void;
  readonly #listDescriptors: () => string;
  readonly #crypto: object;
  readonly #listeners: ReadonlyMap<string | symbol, readonly unknown[]>;
  /** The built-in modules that the program has got. */
  readonly #builtIns = new Map<string, object>();
  readonly #unnamedRoots = listUnnamedRoots();
  readonly #postponed: (() => void)[] = [];
  #isWatching = false;
  #remembered: { readonly state: BuiltInState; readonly descriptors: string } | undefined;

  /** Create it before the functions for files are replaced. */
  constructor(internals: Internals, onObstacle: (obstacle: Obstacle) => void) {
    this.#onObstacle = onObstacle;
    const files = internals.binding('fs');
    const readFolder = (files.readdir as (path: string, encoding: string, withTypes: boolean) => string[]).bind(files);
    this.#listDescriptors = () => readFolder('/dev/fd', 'utf8', false).join();
    this.#crypto = internals.binding('crypto');
    this.#listeners = new Map(process.eventNames().map((name) => [name, process.rawListeners(name)]));
    this.modules = new ProgramModules(internals, (name, exports) => {
      if (!resettableModules.has(name)) return this.#noteObstacle(['feature', `node:${name}`]);
      this.#builtIns.set(name, exports);
      this.#remembered?.state.add({ [name]: exports });
    });
    watchHiddenState(internals, (obstacle) => this.#noteObstacle(obstacle));
  }

  /** To be called when the scheduler has started, so that whatever happens next is the program's doing. */
  watch(): void {
    this.#isWatching = true;
  }

  get isRemembered(): boolean {
    return this.#remembered !== undefined;
  }

  /** To be called when all built-ins are patched. Only the first call counts. */
  remember(): void {
    if (this.isRemembered) return;
    const timers = process.getBuiltinModule('node:timers/promises');
    const streams = [process.stdout, process.stderr];
    const ignoredKeys = new Map<object, IgnoredKeys>([
      [process, ['mainModule', 'moduleLoadList', 'exitCode', '_events', '_eventsCount']],
      [process.env, 'all'],
      [Module, ['_cache', '_pathCache']],
      [Module.prototype.require, ['main']],
      // `promisify` marks what it returns.
      ...[timers.setTimeout, timers.setImmediate].map((each) => [each, [promisify.custom]] as const),
      ...streams.map((stream) => [stream, ['_writableState', '_readableState', '_handle']] as const),
    ]);
    // The modules of lazy globals are not the program's.
    this.#isWatching = false;
    const roots = { Module, ...Object.fromEntries(this.#builtIns), ...this.#unnamedRoots };
    this.#loadLazyGlobals();
    const state = new BuiltInState(roots, ignoredKeys);
    this.#remembered = { state, descriptors: this.#listDescriptors() };
    this.#isWatching = true;
  }

  noteResource(type: string): void {
    if (!passingResources.test(type)) this.#noteObstacle(['resource', type]);
  }

  /** The listeners of an event of `process` that the run has added. */
  listenersOf(name: string | symbol): readonly Listener[] {
    return (process.rawListeners(name) as Listener[]).filter((listener) => !this.#listeners.get(name)?.includes(listener));
  }

  removeListeners(): void {
    for (const name of process.eventNames()) for (const listener of this.listenersOf(name)) process.removeListener(name, listener);
  }

  /** To be called when no code of the run is left to run. */
  remove(): Obstacle | undefined {
    try {
      return this.#restore() ?? (this.#listDescriptors() === this.#remembered!.descriptors ? undefined : ['openFile', '']);
    } catch {
      // The program has broken a function that the comparison uses.
      return ['change', 'globalThis'];
    }
  }

  #restore(): Obstacle | undefined {
    const changed = this.#remembered!.state.restore() ?? this.modules.findChangedModule() ?? findChangedStream();
    if (changed !== undefined) return ['change', changed];
    this.removeListeners();
    const removed = [...this.#listeners].find(([name, { length }]) => process.listenerCount(name) !== length);
    if (removed !== undefined) return ['change', `process.listeners('${String(removed[0])}')`];
    this.modules.forget();
    return undefined;
  }

  /**
   * Loading `fetch` prepares for connections, which are an obstacle anyway. In Node.js 22, it starts to compile its parser. Later versions
   * start a thread that reads certificates ahead of their first use, and whose open files would look like those of the program.
   */
  #loadLazyGlobals(): void {
    const webAssembly = Reflect.get(globalThis, 'WebAssembly') as { Module: new (bytes: unknown) => object };
    const postpone = (bytes: unknown): Promise<object> =>
      new Promise((resolve) => this.#postponed.push(() => resolve(new webAssembly.Module(bytes))));
    const skip = (): void => {};
    const load = (): unknown => whileReplaced(webAssembly ?? {}, 'compile', postpone, () => Object.getOwnPropertyDescriptors(globalThis));
    whileReplaced(this.#crypto, 'startLoadingCertificatesOffThread', skip, load);
  }

  #noteObstacle(obstacle: Obstacle): void {
    if (!this.#isWatching) return;
    this.#onObstacle(obstacle);
    for (const compile of this.#postponed.splice(0)) compile();
  }
}

/** A program can get at these, although no field of a global leads there. */
function listUnnamedRoots(): Readonly<Record<string, object>> {
  const timeout = setTimeout(() => {});
  const immediate = setImmediate(() => {});
  clearTimeout(timeout);
  clearImmediate(immediate);
  const instances = {
    Timeout: timeout,
    Immediate: immediate,
    AsyncFunction: async () => {},
    GeneratorFunction: function* () {},
    AsyncGeneratorFunction: async function* () {},
    ArrayIterator: [].values(),
    MapIterator: new Map().values(),
    SetIterator: new Set().values(),
    StringIterator: ''[Symbol.iterator](),
  };
  const prototypes = Object.entries(instances).map(([name, each]) => [`${name}.prototype`, Object.getPrototypeOf(each)]);
  const { promises } = process.getBuiltinModule('node:fs');
  return {
    events: process.getBuiltinModule('node:events'),
    'process.stdout': process.stdout,
    'process.stderr': process.stderr,
    'fs.promises': promises,
    ...Object.fromEntries(prototypes),
  };
}

function findChangedStream(): string | undefined {
  const name = (['stdout', 'stderr'] as const).find((each) => !process[each].writable || process[each].writableCorked > 0);
  return name && `process.${name}`;
}

/** These functions change something that no field shows. */
function watchHiddenState(internals: Internals, onObstacle: (obstacle: Obstacle) => void): void {
  const setters = Object.keys(process).filter((name) => /^(?:set|add)[a-zA-Z]/.test(name));
  const owners: readonly (readonly [owner: object, ownerName: string, names: readonly string[]])[] = [
    [process, 'process', [...setters, 'umask', 'initgroups', 'kill', 'binding']],
    [process.finalization, 'process.finalization', ['register', 'registerBeforeExit']],
    [console, 'console', ['group', 'groupCollapsed', 'count']],
    [Module, 'module', ['register', 'registerHooks', 'setSourceMapsSupport']],
    [Object.getPrototypeOf(performance), 'performance', ['mark', 'measure']],
    [PerformanceObserver.prototype, 'PerformanceObserver', ['observe']],
    [FinalizationRegistry.prototype, 'FinalizationRegistry', ['register']],
  ];
  const watch = (owner: object, name: string, describe: (args: readonly unknown[]) => Obstacle): unknown =>
    intercept(owner, name, (call, self, args) => {
      onObstacle(describe(args));
      return Reflect.apply(call, self, args);
    });
  for (const [owner, ownerName, names] of owners) for (const name of names) watch(owner, name, () => ['feature', `${ownerName}.${name}`]);
  watch(process, 'dlopen', ([, path]) => ['addon', basename(String(path))]);
  const input = Object.getOwnPropertyDescriptor(process, 'stdin')!;
  watch(input, 'get', () => ['feature', 'process.stdin']);
  Object.defineProperty(process, 'stdin', input);
  beforeSpawn(internals, () => {
    onObstacle(['feature', 'node:child_process']);
    return true;
  });
}
