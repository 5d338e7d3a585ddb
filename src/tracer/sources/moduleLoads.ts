// Records which package, ES module or part of Node.js is being loaded, without a frame on the stack of the modules.

import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { attempt } from '../../model/attempt.ts';
import { packageNameOf } from '../../model/packageName.ts';
import { isTypeScriptFile } from '../../model/source/typeScript.ts';
import { guarded } from '../base/guard.ts';
import { defineProperty, getOwnPropertyDescriptor } from '../base/intrinsics.ts';
import { Module } from '../base/nodeModules.ts';
import { util } from '../base/nodeUtil.ts';
import { observe } from '../base/patch.ts';
import { dataProperty } from '../base/properties.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { LoadingTime } from '../tasks/loadingTime.ts';
import type { LostTime } from '../tasks/lostTime.ts';
import type { Feature } from './feature.ts';

const part = 'loading';
// Captured at startup, because the program or the tracer may replace it.
const { getCallSites } = util;
/** Shorter pieces get no record. */
const minPieceNs = 50e3;
/** Between two files of one package, a shorter time counts for it without a look at the stack. */
const maxUncheckedNs = 1e6;
/** Enough to reach from the tracer's load hook to the function of Node.js that links a module. */
const linkFrames = 24;

interface Owner {
  /** The name of a package, or the path of a file. */
  readonly name: string;
  readonly isPackage: boolean;
}

export const moduleLoads: Feature = {
  name: part,
  level: 'watch',
  start({ recorder, contract, isSimulated, stallDetector }) {
    // A debugger would step into the accessors.
    if (isSimulated || contract.isDebugged) return;
    const loads = new Loads(recorder, stallDetector.lostTime.modules, dirname(contract.preload));
    beforeEachLoad((module) => loads.enter(module));
    observeFirstFetch(recorder, stallDetector.lostTime);
    return {
      moduleLoaded: (name) => loads.link(name),
      moduleRead: (path) => loads.timeTypeRemoval(path),
      filePrepared(startNs) {
        stallDetector.lostTime.modules.add(startNs, recorder.clock.time);
        loads.countRequiredFile();
      },
      afterActivity: () => recorder.clock.keepingReading(() => loads.endLinking()),
      beforeEnd: () => loads.end(),
    };
  },
};

/**
 * Node.js says that it has loaded one of its modules, but not when it began. The samples of a stall show that for every module, but they
 * need the addon and the main thread. `fetch` has by far the most to load, so its first call is timed in every thread.
 */
function observeFirstFetch(recorder: Recorder, lostTime: LostTime): void {
  const { moduleLoadList: loaded = [] } = process as { readonly moduleLoadList?: readonly string[] };
  let calls = 0;
  let before = { count: 0, timeNs: 0 };
  observe(part, globalThis, 'fetch', {
    raisesLimit: true,
    before() {
      if (++calls === 1) before = { count: loaded.length, timeNs: recorder.now() };
    },
    after: () => calls === 1 && loaded.length > before.count && lostTime.recordLoading(before.timeNs),
  });
}

/** Node.js reads `module.load` right before it calls it. A wrapper would be on the stack of every required module. Assigning another method ends this. */
function beforeEachLoad(listener: (module: object) => void): void {
  const prototype: object = Module.prototype;
  const load = dataProperty(prototype, 'load');
  if (typeof load !== 'function') return;
  const { name } = load;
  // V8 names an anonymous method in a stack after its property, but not if that has a getter.
  defineProperty(load, 'name', { value: name || 'load' });
  defineProperty(prototype, 'load', {
    get(this: object) {
      guarded(part, listener, this);
      return load;
    },
    set(this: object, value: unknown) {
      if (this === prototype) defineProperty(load, 'name', { value: name });
      defineProperty(this, 'load', { value, configurable: true, enumerable: true, writable: true });
    },
  });
}

/**
 * Times three kinds of loading, and attributes each to an owner: a package, or a file of the user. Node.js reports no end for any of
 * them, so each has a field that is set while it is in progress:
 *
 *     field          starts in            ends when
 *     #requiring     enter()              Node.js sets `module.loaded`
 *     #stripping     timeTypeRemoval()    Node.js reads `module.exports`, right before it runs the file
 *     #linking       link()               a module of another owner is read, or the program may have run
 *
 * While `#requiring` is set, nothing else starts: all that a package loads counts for that package. For ES modules:
 *
 *     link(main.mjs)    link(a/index.js)    link(a/util.js)    link(b/index.js)    endLinking()
 *     ├─ main.mjs ──────┼─ package a ──────────────────────────┤                   records `importsRead`
 */
class Loads {
  readonly #recorder: Recorder;
  readonly #time: LoadingTime;
  /** The folder of the tracer's own files. */
  readonly #bundles: string;
  /** The first module of the CommonJS package that is being loaded. */
  #requiring: { readonly module: object; readonly owner: Owner; readonly startNs: number } | undefined;
  /** The TypeScript file that the CommonJS loader has read, and not yet started. */
  #stripping: { readonly module: object; readonly exports: unknown; readonly owner: Owner; readonly startNs: number } | undefined;
  /** The latest series of ES modules with one owner. `endNs` is when the last of them began to be read. */
  #linking: { readonly owner: Owner; readonly startNs: number; endNs: number } | undefined;

  /** The outermost file of the user that is being required. It gets no record, because its end is not known. */
  #requiredFile: { readonly module: object; readonly startNs: number } | undefined;

  /** The package of the entry file. Its top-level code is the program itself, as in a compiler, and does not count as loading. */
  #mainPackage: string | undefined;
  /** True until the thread loads its first file. */
  #awaitsEntry = true;
  /** The time of the latest static import. It is set only while the imports of an entry that is an ES module are read. */
  #importedNs: number | undefined;

  constructor(recorder: Recorder, time: LoadingTime, bundles: string) {
    this.#recorder = recorder;
    this.#time = time;
    this.#bundles = bundles;
  }

  /** Called before the CommonJS loader loads a module. */
  enter(module: object): void {
    const path = dataProperty(module, 'id');
    const isEntry = path === '.';
    if (isEntry) {
      this.#awaitsEntry = false;
      this.#mainPackage ??= packageNameOf(`${dataProperty(module, 'path')}/`);
    }
    if (typeof path !== 'string' || getOwnPropertyDescriptor(module, 'loaded')?.value !== false || !isCached(module)) return;
    const owner = ownerOf(path);
    // What a package requires counts for that package.
    if (this.#requiredPackage() !== undefined || dirname(path) === this.#bundles) return;
    this.countRequiredFile();
    // A file of the user may print its `module`, which would show the accessor below.
    if (!owner.isPackage || owner.name === this.#mainPackage) {
      if (!isEntry) this.#requiredFile ??= { module, startNs: this.#recorder.now() };
      return;
    }
    this.endLinking();
    this.#requiring = { module, owner, startNs: this.#recorder.now() };
    defineProperty(module, 'loaded', {
      get: () => false,
      set: (value: unknown) => {
        defineProperty(module, 'loaded', { value, writable: true });
        guarded(part, () => this.#leave(module));
      },
    });
  }

  /** Counts the time until now as loading, if the required file of the user has not ended yet. */
  countRequiredFile(): void {
    if (this.#requiredFile === undefined) return;
    const { module, startNs } = this.#requiredFile;
    const isLoading = dataProperty(module, 'loaded') === false && isCached(module);
    if (isLoading) this.#time.add(startNs, this.#recorder.now());
    else this.#requiredFile = undefined;
  }

  /** The CommonJS loader removes the types after the load hook, and reads `module.exports` right before it runs the file. */
  timeTypeRemoval(path: string): void {
    const module = dataProperty(getOwnPropertyDescriptor(Module, '_cache')?.value, path) as object | undefined;
    if (module === undefined || !isTypeScriptFile(path) || this.#requiredPackage() !== undefined) return;
    const property = getOwnPropertyDescriptor(module, 'exports');
    if (dataProperty(module, 'loaded') !== false || !property?.writable || !property.configurable) return;
    const exports: unknown = property.value;
    this.#stripping = { module, exports, owner: ownerOf(path), startNs: this.#recorder.now() };
    defineProperty(module, 'exports', {
      get: () => {
        guarded(part, () => this.#endTypeRemoval(true));
        return exports;
      },
      set: (value: unknown) => {
        this.#stripping = undefined;
        defineProperty(module, 'exports', { value, writable: true });
      },
    });
  }

  /** @param isBeforeStart - false if the file may have run, as a required ES module does without reading `module.exports` */
  #endTypeRemoval(isBeforeStart: boolean): void {
    if (this.#stripping === undefined) return;
    const { module, exports, owner, startNs } = this.#stripping;
    this.#stripping = undefined;
    defineProperty(module, 'exports', { value: exports, writable: true });
    if (isBeforeStart) this.#record(owner, startNs, this.#recorder.now());
  }

  /**
   * Node.js reports only that it starts to read an ES module. If the next one is a static import, the time in between has gone into reading
   * and compiling the first. Otherwise the program may have run.
   */
  link(url: string): void {
    // An entry that turns out to be an ES module is read once more.
    if (this.#stripping !== undefined && url.startsWith('file:')) this.#endTypeRemoval(dataProperty(this.#stripping.module, 'id') === '.');
    if (this.#importedNs !== undefined && url.startsWith('node:') && isStaticImport()) this.#importedNs = this.#recorder.now();
    if (!url.startsWith('file:') || this.#requiredPackage() !== undefined) return;
    const isEntry = this.#awaitsEntry;
    if (isEntry && !isMainThread) this.#recorder.observe('moduleEntry', 0, {});
    this.#awaitsEntry = false;
    const owner = ownerOf(attempt(() => fileURLToPath(url)) ?? url);
    const nowNs = this.#recorder.now();
    const linked = this.#linking;
    const isSameOwner = linked?.owner.name === owner.name;
    const followsClosely = isSameOwner && nowNs - linked.endNs < maxUncheckedNs;
    const isStillLinking = linked !== undefined && (followsClosely || isStaticImport());
    if (isStillLinking) {
      linked.endNs = nowNs;
      this.#importedNs &&= nowNs;
      if (isSameOwner) return;
      this.#record(linked.owner, linked.startNs, nowNs);
    } else this.endLinking();
    if (isEntry) this.#importedNs = nowNs;
    this.#linking = { owner, startNs: nowNs, endNs: nowNs };
  }

  endLinking(): void {
    this.#endTypeRemoval(false);
    if (this.#linking !== undefined) this.#record(this.#linking.owner, this.#linking.startNs, this.#linking.endNs);
    this.#recordLastImport();
    this.#linking = undefined;
    if (this.#importedNs !== undefined) this.#recorder.observe('importsRead', 0, { atNs: Math.round(this.#importedNs) }, true);
    this.#importedNs = undefined;
  }

  /** No further import ends the time in which Node.js removes the types of the last one. */
  #recordLastImport(): void {
    const linked = this.#linking;
    if (linked === undefined || this.#importedNs === undefined || linked.owner.isPackage || !isTypeScriptFile(linked.owner.name)) return;
    const name = this.#recorder.recordedPath(linked.owner.name);
    this.#recorder.observe('lastImportTyped', 0, { name, startNs: Math.round(linked.endNs), readNs: Math.round(this.#importedNs) }, true);
  }

  end(): void {
    this.endLinking();
    if (this.#requiredPackage() !== undefined) this.#leave(this.#requiring!.module);
  }

  #leave(module: object): void {
    if (this.#requiring?.module !== module) return;
    this.#record(this.#requiring.owner, this.#requiring.startNs, this.#recorder.now());
    this.#requiring = undefined;
  }

  /** The package that is being required. Node.js removes a module that threw from its cache at an unknown time, so it gets no record. */
  #requiredPackage(): Owner | undefined {
    if (this.#requiring !== undefined && !isCached(this.#requiring.module)) this.#requiring = undefined;
    return this.#requiring?.owner;
  }

  #record({ name, isPackage }: Owner, startNs: number, endNs: number): void {
    if (endNs - startNs < minPieceNs) return;
    this.#time.add(startNs, endNs);
    const shown = isPackage ? name : this.#recorder.recordedPath(name);
    this.#recorder.observe('loading', 0, { startNs: Math.round(startNs), endNs: Math.round(endNs), name: shown, isPackage });
  }
}

function ownerOf(path: string): Owner {
  const name = packageNameOf(path);
  return { name: name ?? path, isPackage: name !== undefined };
}

function isCached(module: object): boolean {
  return dataProperty(getOwnPropertyDescriptor(Module, '_cache')?.value, String(dataProperty(module, 'id'))) === module;
}

/** Whether Node.js links a module, with no code of the program between that and the tracer. */
function isStaticImport(): boolean {
  const sites = getCallSites(linkFrames);
  for (let at = 0; at < sites.length; at++) {
    const { scriptName, functionName } = sites[at]!;
    if (scriptName === 'node:internal/modules/esm/module_job') return /link/i.test(functionName);
    if (scriptName !== sites[0]!.scriptName && !scriptName.startsWith('node:')) return false;
  }
  return false;
}
