// Puts together what tells the footprint of a step: the values of the tracer, the hooks of promises and callbacks, and the calls of files.

import { createHook, executionAsyncResource } from 'node:async_hooks';
import { basename } from 'node:path';
import { valueListenerGlobal } from '../../model/facts/consumers.ts';
import type { Footprint } from '../../model/schedule/choices.ts';
import { intercept } from '../../tracer/base/patch.ts';
import { isInside } from '../files/fileLookup.ts';
import type { Internals } from '../internals.ts';
import type { LogLimit } from '../limitLog.ts';
import type { Operations } from '../operations.ts';
import type { Sites } from '../sites.ts';
import type { ThreadLog } from '../threadLog.ts';
import { Chance } from './chance.ts';
import { FileOverlaps } from './fileOverlaps.ts';
import { Footprints } from './footprints.ts';
import { Heap } from './heap.ts';
import { describePlatform } from './platform.ts';
import { ValueAccesses } from './valueAccesses.ts';

interface AccessParts {
  readonly operations: Operations;
  readonly sites: Sites;
  /** Those of the scheduler and the tracer. */
  readonly ownFolders: readonly string[];
  readonly log: ThreadLog;
  readonly logLimit: LogLimit;
}

export class Accesses {
  readonly footprints: Footprints;
  readonly fileOverlaps: FileOverlaps;
  readonly #ownFolders: readonly string[];
  readonly #sites: Sites;
  readonly #log: ThreadLog;
  readonly #logLimit: LogLimit;
  #started: { readonly heap: Heap; readonly values: ValueAccesses; readonly chance: Chance } | undefined;

  /** Create it before file operations are held, so that it sees them when they take place. */
  constructor({ binding }: Internals, { operations, sites, ownFolders, log, logLimit }: AccessParts) {
    this.#ownFolders = ownFolders;
    this.#sites = sites;
    this.#log = log;
    this.#logLimit = logLimit;
    this.footprints = new Footprints(() => this.#log.write(['notUnderstood', this.line]));
    this.fileOverlaps = new FileOverlaps(operations, (line) => logLimit('overlappingFiles', line));
    const files = binding('fs');
    for (const name of Object.getOwnPropertyNames(files).filter((each) => /^[a-z]/.test(each)))
      intercept(files, name, (call, self, args) => {
        this.#noteFileCall(args[0]);
        if (this.fileOverlaps.isPoolActing && args.flat().some((each) => this.#started?.values.hasSeenBytesOf(each)))
          this.#noteSharedBuffer();
        return Reflect.apply(call, self, args);
      });
  }

  /** Such as `bank.js:12`: the last line of the program that has run. */
  get line(): string {
    const last = this.#started?.values.line;
    return last === undefined ? 'an unknown line' : `${basename(last.file)}:${last.line}`;
  }

  /** To be called when all built-ins are patched. */
  start(): void {
    const platform = describePlatform();
    const heap = new Heap(this.footprints, platform);
    const chance = new Chance(() => this.#logLimit('chance', this.line));
    const values = new ValueAccesses(this.footprints, heap, chance, platform);
    this.#started = { heap, values, chance };
    Object.defineProperty(globalThis, valueListenerGlobal, { configurable: true, value: values });
    followCallbacks(this.footprints, heap, values, () => this.#noteSharedBuffer());
  }

  noteDraw(): void {
    this.#started?.chance.noteDraw();
  }

  noteFileChange(): void {
    this.footprints.accessWorld('files', true);
    this.fileOverlaps.noteChange(this.line);
  }

  /** Returns what the step has used. Without the tracer, or in a file without probes, nothing is known. */
  endStep(): Footprint {
    const { heap, values } = this.#started!;
    if (values.line === undefined) this.footprints.giveUp();
    heap.endStep();
    values.handed = [];
    return this.footprints.current();
  }

  #noteSharedBuffer(): void {
    this.#logLimit('sharedBuffer', this.line);
  }

  /** A descriptor has a position, which even a read moves. */
  #noteFileCall(file: unknown): void {
    this.footprints.accessWorld('files', false);
    if (file === 1 || file === 2) return this.footprints.accessWorld('output', true);
    if (typeof file === 'number') this.footprints.accessWorld(`descriptor ${file}`, true);
    if (this.#isCalledByProgram(file)) this.fileOverlaps.noteCall(this.line);
  }

  /** The tracer uses files too, at any moment. The program does so within a function without probes, or by loading a module. */
  #isCalledByProgram(file: unknown): boolean {
    if (this.#started === undefined || (typeof file === 'string' && isInside(file, this.#ownFolders))) return false;
    return this.#started.values.handed.length > 0 || this.#sites.isLoadingModule();
  }
}

/**
 * A callback may run code without probes, such as the `resolve` of `setTimeout(resolve)`, or the counting of `Promise.all`. So it gets
 * again what was handed over when it was set up.
 */
function followCallbacks(footprints: Footprints, heap: Heap, values: ValueAccesses, onSharedBuffer: () => void): void {
  const setUpWith = new WeakMap<object, readonly unknown[]>();
  const parents = new WeakMap<object, object>();
  const timers = new WeakSet<object>();
  const start = (handed: readonly unknown[]): void => {
    values.handed = handed;
    for (const each of handed) heap.handOver(each);
  };

  process.getBuiltinModule('node:v8').promiseHooks.createHook({
    init(promise: object, parent: object | undefined) {
      if (values.line === undefined) return;
      footprints.addOwner(promise);
      setUpWith.set(promise, values.handed);
      values.newPromise = parent === undefined ? promise : null;
      if (parent === undefined) return;
      parents.set(promise, parent);
      footprints.access(parent, undefined, true);
    },
    settled(promise: object) {
      footprints.access(promise, undefined, true);
      heap.hide(promise, values.handed);
    },
    before(promise: object) {
      const parent = parents.get(promise);
      start([...new Set([...(setUpWith.get(promise) ?? []), ...(parent ? heap.contentsOf(parent) : [])])]);
    },
  });

  const hook = {
    trackPromises: false,
    init(_id: number, type: string, _trigger: number, resource: object): void {
      if (type === 'PROMISE' || values.line === undefined) return;
      setUpWith.set(resource, values.handed);
      const isTimer = type === 'Timeout' || type === 'Immediate';
      if (!isTimer && type !== 'TickObject' && values.handed.some(ArrayBuffer.isView)) onSharedBuffer();
      if (!isTimer) return;
      timers.add(resource);
      footprints.addOwner(resource);
      heap.hide(resource, []);
    },
    before(): void {
      const resource = executionAsyncResource();
      if (resource instanceof Promise) return;
      start(setUpWith.get(resource) ?? []);
      if (!timers.has(resource)) return;
      heap.handOver(resource);
      footprints.accessWorld('timers', false);
    },
  };
  createHook(hook).enable();
}
