// Observes the exit of a thread, its unhandled rejections and its signals through process.emit, without adding listeners.

import { util } from '../base/nodeUtil.ts';
import { observe } from '../base/patch.ts';

type Emit = (this: unknown, ...args: unknown[]) => unknown;

interface ProcessInternals {
  readonly _exiting?: boolean;
  readonly _events: Readonly<Record<string, unknown>>;
  emit: Emit;
}

const internals = process as unknown as ProcessInternals;
// Captured at startup, because the program or the tracer may replace it.
const { getCallSites } = util;

/** Whether the thread's `exit` event is being emitted. */
export function isExiting(): boolean {
  return internals._exiting === true;
}

let isFinished = false;

/** Whether the thread is exiting because nothing was left to do, even if an `exit` listener then calls `process.exit`. */
export function hasFinished(): boolean {
  return isFinished;
}

export interface ProcessEvents {
  /** Whether {@link ProcessEvents.onIdle} should be called. */
  needsIdleEvent(): boolean;
  /** The event loop is empty, and the program has no `beforeExit` listener that could schedule more work. */
  onIdle(): void;
  /** Called once, before the `exit` listeners. */
  onExiting(): void;
  /** All `exit` listeners have run, and no more user code will. Not called after `process.exit`. */
  onExited(code: unknown): void;
  /** Called before the program's own `unhandledRejection` listeners. Without any, the rejection becomes an uncaught exception instead. */
  onUnhandledRejection(reason: unknown, promise: unknown): void;
  /** The promise of an unhandled rejection has got a handler. */
  onRejectionHandled(promise: unknown): void;
  /** Called before the program's listeners. Signals without listeners are not reported. */
  onSignal(name: string): void;
  /** Called before a listener is added to `process` in the main thread. */
  onListener(event: unknown): void;
}

/**
 * Node.js emits these events with `process.emit`. The program could count additional listeners, so `emit` becomes an accessor on the
 * prototype of `process` instead. The program gets the original function, or the one that it has assigned (as signal-exit does).
 * C++ code, which reads `emit` when the event loop is empty, gets a wrapper; it is recognized by the otherwise empty stack.
 * If the program listens for unhandled rejections, every reader gets a wrapper. So does Node.js when it starts to listen for a signal.
 */
export function installProcessEmit(events: ProcessEvents): void {
  const isReadForSignal = watchSignalListening(events);
  const inherited = Object.getPrototypeOf(Object.getPrototypeOf(process)) as { readonly emit: Emit };
  let assigned: Emit | undefined;
  let wasExiting = false;
  Object.defineProperty(Object.getPrototypeOf(process), 'emit', {
    configurable: true,
    enumerable: true, // as the property that it hides
    get: () => {
      const current = assigned ?? inherited.emit;
      if (isReadForSignal()) return withSignalEvent(current, events);
      if (isExiting()) {
        if (!wasExiting) events.onExiting();
        wasExiting = true;
        if (!isReadByNative()) return current;
        isFinished = true;
        return withExitedEvent(current, events);
      }
      if (events.needsIdleEvent() && isReadByNative()) return withIdleEvent(current, events);
      return internals._events.unhandledRejection === undefined ? current : withRejectionEvent(current, events);
    },
    set: (emit: Emit) => {
      assigned = wrappedEmits.get(emit) ?? emit;
    },
  });
}

/**
 * For the first listener of a signal, a `newListener` listener of Node.js binds `process.emit` to a new handle.
 * @returns a function that says whether this is that read of `emit`
 */
function watchSignalListening(events: ProcessEvents): () => boolean {
  let isAboutToRead = false;
  const listeners = internals._events.newListener;
  // A single listener is stored without an array.
  const [owner, key] = Array.isArray(listeners)
    ? [listeners, listeners.findIndex(({ name }) => name === 'startListeningIfSignal')]
    : [internals._events, 'newListener'];
  const takeFlag = (): boolean => {
    const was = isAboutToRead;
    isAboutToRead = false;
    return was;
  };
  observe('failures', owner, String(key), {
    raisesLimit: true,
    before(_self, args) {
      events.onListener(args[0]);
      isAboutToRead = true;
    },
    // The event may not be a signal, or have a handle already.
    after: takeFlag,
  });
  return takeFlag;
}

function withSignalEvent(emit: Emit, events: ProcessEvents): Emit {
  if (typeof emit !== 'function') return emit;
  return function emitSignal(this: unknown, ...args: unknown[]): unknown {
    events.onSignal(args[0] as string);
    return Reflect.apply(emit, this, args);
  };
}

/** Whether C++ reads `emit`: the stack then contains only this function and the accessor. */
function isReadByNative(): boolean {
  return getCallSites(3).length === 2;
}

const rejectionWrappers = new WeakMap<Emit, Emit>();
/** By wrapper, so that wrappers don't pile up when the program saves and restores `emit`. */
const wrappedEmits = new WeakMap<Emit, Emit>();
/** The program's own `emit` can call a wrapper that it has saved. Only the outermost wrapper reports the rejection. */
let isEmittingRejection = false;

function withRejectionEvent(emit: Emit, events: ProcessEvents): Emit {
  // The program can assign any value.
  if (typeof emit !== 'function') return emit;
  const known = rejectionWrappers.get(emit);
  if (known !== undefined) return known;
  function emitRejection(this: unknown, ...args: unknown[]): unknown {
    if (args[0] === 'rejectionHandled') events.onRejectionHandled(args[1]);
    if (args[0] !== 'unhandledRejection' || isEmittingRejection) return Reflect.apply(emit, this, args);
    events.onUnhandledRejection(args[1], args[2]);
    isEmittingRejection = true;
    try {
      return Reflect.apply(emit, this, args);
    } finally {
      isEmittingRejection = false;
    }
  }
  rejectionWrappers.set(emit, emitRejection);
  wrappedEmits.set(emitRejection, emit);
  return emitRejection;
}

function withIdleEvent(emit: Emit, events: ProcessEvents): Emit {
  return function emitThenIdle(this: unknown, ...args: unknown[]): unknown {
    const hasListener = internals._events.beforeExit !== undefined;
    const result: unknown = Reflect.apply(emit, this, args);
    if (args[0] === 'beforeExit' && !hasListener) events.onIdle();
    return result;
  };
}

function withExitedEvent(emit: Emit, events: ProcessEvents): Emit {
  return function emitThenEnd(this: unknown, ...args: unknown[]): unknown {
    const result: unknown = Reflect.apply(emit, this, args);
    // Not reached if a listener throws: that is an uncaught exception, which ends the thread in another way.
    if (args[0] === 'exit') events.onExited(args[1]);
    return result;
  };
}
