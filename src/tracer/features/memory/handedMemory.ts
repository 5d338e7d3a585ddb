// Decides what a call may do with the shared memory in one of its arguments. What is not understood may write all of it.
//
//     sum(counts)                      nothing: `sum` has probes, which see its accesses
//     port.postMessage({ counts })     nothing: it is known to pass the memory on
//     JSON.stringify({ counts })       a possible read
//     randomFillSync(counts)           a possible write
//
// A possible access is never a race. If it has no order with another access, the report says "not checked".

import { EventEmitter } from 'node:events';
import { runInNewContext } from 'node:vm';
import { runtimeGlobal } from '../../../model/contract/launch.ts';
import { getOwnPropertyDescriptor, getPrototypeOf, SafeWeakMap } from '../../base/intrinsics.ts';
import { workerThreads } from '../../base/nodeModules.ts';
import { util } from '../../base/nodeUtil.ts';
import { bytesOf } from '../../sources/memoryMethods.ts';
import type { MemoryLog } from './memoryLog.ts';
import type { PlainAccesses } from './plainAccesses.ts';

/** `none`: it uses no bytes, or its accesses are recorded. `read`: it reads a view, and none of a bare buffer. */
type Effect = 'none' | 'read' | 'write';

/** For each argument. */
const maxSearchedValues = 200;
/** After so many objects in a row without shared memory, a site no longer looks into objects, which would slow down hot code. */
const maxVainSearches = 100;
/** After so many calls in a row without an effect, a site is taken to call only such functions, for the same reason. */
const maxHarmlessCalls = 1000;

// Captured at startup, because the program may replace them.
const { isView } = ArrayBuffer;
const { isArray } = Array;
const { keys, getOwnPropertyNames } = Object;
const { apply } = Reflect;
const forEachOfMap = Map.prototype.forEach;
const forEachOfSet = Set.prototype.forEach;
const typedArray = getPrototypeOf(Int8Array) as { readonly prototype: object };

export class HandedMemory {
  readonly #log: MemoryLog;
  readonly #plain: PlainAccesses;
  /** By site. */
  readonly #vainSearches: number[] = [];
  readonly #harmlessCalls: number[] = [];
  #effects: WeakMap<object, Effect> | undefined;
  #hasProbes: ((callee: object) => boolean) | undefined;

  constructor(log: MemoryLog, plain: PlainAccesses) {
    this.#log = log;
    this.#plain = plain;
  }

  mayHaveMemory(site: number, value: unknown): value is object {
    if (typeof value !== 'object' || value === null || !this.#log.isOn) return false;
    if (this.#harmlessCalls[site] === maxHarmlessCalls) return false;
    return isView(value) || (this.#vainSearches[site] ?? 0) < maxVainSearches;
  }

  /** `callee` is no function if it could not be read. */
  add(site: number, value: object, callee: unknown): void {
    if (this.#log.recorder.isBusy) return;
    const isHarmless = this.#effects?.get(callee as object) === 'none';
    this.#harmlessCalls[site] = isHarmless ? (this.#harmlessCalls[site] ?? 0) + 1 : 0;
    if (isHarmless) return;
    const found = this.#findMemory(value);
    this.#vainSearches[site] = found.length > 0 ? 0 : (this.#vainSearches[site] ?? 0) + 1;
    if (found.length === 0) return;
    const effect = typeof callee === 'function' ? this.#effectOf(callee) : 'write';
    if (effect === 'none') return;
    for (let at = 0; at < found.length; at++) {
      const memory = found[at]!;
      if (isView(memory)) this.#plain.add(site, effect === 'write', memory, NaN, NaN);
      else if (effect === 'write') this.#plain.add(site, true, bytesOf(memory), NaN, NaN);
    }
  }

  #effectOf(callee: object): Effect {
    // By now, the tracer has patched these functions.
    this.#effects ??= listKnownEffects();
    const effect = this.#effects.get(callee) ?? this.#effectOfUnlisted(callee);
    this.#effects.set(callee, effect);
    return effect;
  }

  #effectOfUnlisted(callee: object): Effect {
    if (util.types.isProxy(callee)) return 'write';
    if (getPrototypeOf(callee) === typedArray) return 'read';
    // In this context, `toString` hides the probes.
    this.#hasProbes ??= runInNewContext(`(callee) => Function.prototype.toString.call(callee).includes('${runtimeGlobal}.V.')`);
    return this.#hasProbes!(callee) ? 'none' : 'write';
  }

  /** The shared buffers and their views, breadth-first. */
  #findMemory(value: object): readonly object[] {
    const found: object[] = [];
    const queue: unknown[] = [value];
    const enqueue = (member: unknown): void => {
      if (queue.length < maxSearchedValues) queue[queue.length] = member;
    };
    for (let at = 0; at < queue.length; at++) {
      const item = queue[at];
      if (typeof item !== 'object' || item === null) continue;
      const isShared = isView(item) ? this.#log.viewOf(item) !== null : util.types.isSharedArrayBuffer(item);
      if (isShared) found[found.length] = item;
      else if (!isView(item) && queue.length < maxSearchedValues) visitMembers(item, enqueue);
    }
    return found;
  }
}

/** Runs no code of the program. */
function visitMembers(object: object, visit: (member: unknown) => void): void {
  const { types } = util;
  if (types.isProxy(object) || types.isModuleNamespaceObject(object)) return;
  if (types.isMap(object)) return apply(forEachOfMap, object, [visit]);
  if (types.isSet(object)) return apply(forEachOfSet, object, [visit]);
  const names = isArray(object) ? undefined : keys(object);
  const { length } = names ?? (object as unknown[]);
  for (let at = 0; at < length && at < maxSearchedValues; at++) visit(getOwnPropertyDescriptor(object, names?.[at] ?? at)?.value);
}

function listKnownEffects(): WeakMap<object, Effect> {
  const effects = new SafeWeakMap<object, Effect>();
  const add = (effect: Effect, owner: object, names: readonly string[] = getOwnPropertyNames(owner)): void => {
    for (let at = 0; at < names.length; at++) {
      const method = getOwnPropertyDescriptor(owner, names[at]!)?.value;
      if (typeof method === 'function') effects.set(method, effect);
    }
  };
  add('none', Atomics);
  add('none', typedArray.prototype, ['set']);
  add('none', Buffer.prototype, ['copy']);
  add('none', workerThreads, ['Worker', 'setEnvironmentData', 'postMessageToThread']);
  add('none', workerThreads.Worker.prototype, ['postMessage']);
  add('none', workerThreads.MessagePort.prototype, ['postMessage']);
  add('none', workerThreads.BroadcastChannel.prototype, ['postMessage']);
  add('none', globalThis, ['DataView', 'structuredClone']);
  add('none', Array.prototype, ['push', 'unshift']);
  add('none', Map.prototype);
  add('none', WeakMap.prototype);
  add('none', Set.prototype, ['add', 'has', 'delete']);
  add('none', Promise, ['resolve']);
  add('none', EventEmitter.prototype, ['emit']);
  add('read', console);
  add('read', JSON);
  add('read', Array, ['from']);
  add('read', Buffer, ['from', 'concat', 'compare']);
  return effects;
}
