// Intercepts the callbacks that native code makes, and holds them with everything that they need later.

import { createHook } from 'node:async_hooks';
import type { StepKind } from '../../model/schedule/stepKinds.ts';
import { stepTraits } from '../../model/schedule/stepKinds.ts';
import { intercept } from '../../tracer/base/patch.ts';
import type { Internals, Method } from '../internals.ts';
import type { LoopParts } from '../loop/phases.ts';
import type { Arrival } from '../operations.ts';
import type { Ports } from './ports.ts';
import type { Resource, Resources } from './resources.ts';
import type { Sockets } from './sockets.ts';

interface NativeCall {
  readonly asyncId: number;
  readonly triggerId: number;
  readonly resource: NativeResource;
  readonly self: object;
  readonly callback: Method;
  readonly args: readonly unknown[];
}

interface NativeResource {
  readonly onread?: Method;
  readonly onexit?: Method;
  readonly oncomplete?: Method;
  /** Of a request: the stream that it writes to. */
  readonly handle?: object;
  /** Of an IPC channel: a socket that arrives with this read. */
  readonly pendingHandle?: unknown;
}

interface CallbackParts extends LoopParts {
  readonly resources: Resources;
  readonly sockets: Sockets;
  readonly ports: Ports;
  /** Called for each callback that is not held. */
  readonly onOtherCallback: () => void;
  /** The default is the global one, which Vitest replaces with that of jsdom. No data is held then. */
  readonly bufferClass?: ArrayBufferConstructor | undefined;
}

type Hook = Record<symbol, ((asyncId: number) => void) | undefined>;

export class Callbacks {
  readonly #internals: Internals;
  readonly #parts: CallbackParts;
  readonly #destroyHooks: DestroyHooks;

  constructor(internals: Internals, parts: CallbackParts) {
    this.#internals = internals;
    this.#parts = parts;
    this.#destroyHooks = new DestroyHooks(internals);
  }

  install(): void {
    const { asyncWrap } = this.#internals;
    const intercept = (call: NativeCall): unknown => this.#intercept(call);
    asyncWrap.setCallbackTrampoline(function (asyncId, resource, callback, ...args) {
      if (asyncId === 0) return Reflect.apply(callback, this, args);
      const triggerId = asyncWrap.async_id_fields[asyncWrap.constants.kTriggerAsyncId]!;
      return intercept({ asyncId, triggerId, resource, self: this, callback, args });
    });
  }

  #intercept(call: NativeCall): unknown {
    const { resources, operations, steps, onOtherCallback } = this.#parts;
    const { asyncWrap } = this.#internals;
    const known = resources.get(call.self);
    // The exit of a worker arrives within a native scope, so it only looks nested.
    const isNested = asyncWrap.async_hook_fields[asyncWrap.constants.kStackLength]! > 1 && known?.type !== 'WORKER';
    const arrival = known === undefined || isNested ? undefined : this.#save(call, known);
    if (arrival !== undefined) return this.#hold(call, known!, arrival);
    if (!isNested) onOtherCallback();
    if (known !== undefined) {
      operations.inPool.delete(known.operation);
      const readState = this.#internals.streams.streamBaseState.slice();
      // It must not overtake the earlier callbacks of its handle.
      while (known.operation.held.length > 0) steps.deliver(known.operation);
      this.#internals.streams.streamBaseState.set(readState);
    }
    return this.#invoke(call, call.args);
  }

  #hold({ asyncId, resource }: NativeCall, { traits, operation }: Resource, saved: Arrival): void {
    const arrival = this.#destroyHooks.postpone(asyncId, saved);
    const { operations, resources, sockets } = this.#parts;
    if (traits.source === 'connect') return operations.hold(sockets.finishConnecting(resource) ?? operation, arrival);
    if (traits.source === 'write') operation.stream = resource.handle && resources.get(resource.handle)?.operation;
    operations.hold(operation, operation.stream?.isClosed ? { ...arrival, kind: 'close' } : arrival);
  }

  /** Returns undefined if the callback can't wait. */
  #save(call: NativeCall, known: Resource): Arrival | undefined {
    const kind = this.#kindOf(call, known);
    if (kind === undefined) return undefined;
    const { context } = this.#internals;
    const saved = context.current();
    const run = (args: readonly unknown[]): void => {
      const outer = context.exchange(saved);
      this.#invoke(call, args);
      context.exchange(outer);
    };
    if (call.callback === call.resource.onread) return this.#saveRead(call, run);
    // All calls of `stat` return their result in one array.
    const args = call.args.map((value) => (value instanceof Float64Array || value instanceof BigInt64Array ? value.slice() : value));
    const isCompletion = call.callback === call.resource.oncomplete;
    return {
      kind,
      args,
      // Node.js removes the callback of a request that it has given up.
      run: () => (isCompletion && call.resource.oncomplete === undefined ? undefined : run(args)),
      discard: () => kind === 'connection' && (args[1] as { close(): void } | undefined)?.close(),
    };
  }

  #kindOf({ resource, self, callback }: NativeCall, { type, traits }: Resource): StepKind | undefined {
    const isClose = callback === Reflect.get(resource, this.#internals.symbols.handle_onclose);
    if (type === 'MESSAGEPORT') return this.#parts.ports.classify(self, isClose);
    if (isClose) return 'close';
    // Their other callbacks are questions of native code, such as for a certificate.
    if ((type === 'TLSWRAP' && callback !== resource.onread) || (type === 'WORKER' && callback !== resource.onexit)) return undefined;
    return traits.kind;
  }

  /** The length of a read is in an array that all streams share. */
  #saveRead({ resource, args: [buffer] }: NativeCall, run: (args: readonly unknown[]) => void): Arrival | undefined {
    const { streamBaseState: state, kReadBytesOrError, kArrayBufferOffset } = this.#internals.streams;
    const result = state[kReadBytesOrError]!;
    // The next read would overwrite the program's own buffer, or the socket that was sent.
    if ((result > 0 && !(buffer instanceof (this.#parts.bufferClass ?? ArrayBuffer))) || resource.pendingHandle) return undefined;
    return {
      kind: 'data',
      bytes: result > 0 ? new Uint8Array(buffer as ArrayBuffer, state[kArrayBufferOffset], result) : undefined,
      isEnd: result < 0,
      run(bytes) {
        state[kReadBytesOrError] = bytes?.length ?? result;
        state[kArrayBufferOffset] = bytes?.byteOffset ?? 0;
        run([bytes?.buffer]);
      },
    };
  }

  /** If the callback throws, Node.js cleans up the async stack. */
  #invoke({ asyncId, triggerId, resource, self, callback }: NativeCall, args: readonly unknown[]): unknown {
    const { hooks } = this.#internals;
    hooks.emitBefore(asyncId, triggerId, resource);
    const result: unknown = Reflect.apply(callback, self, args);
    hooks.emitAfter(asyncId);
    return result;
  }
}

/** Keeps the program's `destroy` hooks from running before a held callback. Libraries such as cls-hooked would lose its context. */
class DestroyHooks {
  /** By async id: the number of held callbacks, and the hooks that wait for them. */
  readonly #held = new Map<number, { count: number; readonly postponed: (() => void)[] }>();
  #hasHooks = false;

  constructor({ hooks: { symbols } }: Internals) {
    const wrapped = new WeakSet<Hook>();
    intercept(Object.getPrototypeOf(createHook({})), 'enable', (enable, self) => {
      const hook = self as Hook;
      const destroy = hook[symbols.destroy_symbol];
      if (destroy !== undefined && !wrapped.has(hook)) {
        wrapped.add(hook);
        hook[symbols.destroy_symbol] = (asyncId) => {
          if (this.#held.has(asyncId)) this.#held.get(asyncId)!.postponed.push(() => destroy.call(hook, asyncId));
          else destroy.call(hook, asyncId);
        };
        this.#hasHooks = true;
      }
      return enable.call(hook);
    });
  }

  /** Returns an arrival that runs the postponed hooks after the last callback of its resource. Input is followed by a close callback. */
  postpone(asyncId: number, arrival: Arrival): Arrival {
    if (!this.#hasHooks || stepTraits[arrival.kind].isInput) return arrival;
    const entry = this.#held.get(asyncId) ?? { count: 0, postponed: [] };
    this.#held.set(asyncId, entry);
    entry.count++;
    const run: Arrival['run'] = (bytes) => {
      if (--entry.count === 0) this.#held.delete(asyncId);
      arrival.run(bytes);
      if (entry.count === 0) for (const destroy of entry.postponed) destroy();
    };
    return { ...arrival, run };
  }
}
