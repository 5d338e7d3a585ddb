// Observes the exit of a thread, its unhandled rejections and its signals through process.emit, without adding listeners.

import { guarded } from '../base/guard.ts';
import { util } from '../base/nodeUtil.ts';
import { observe } from '../base/patch.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { Tracer } from './feature.ts';
import { topicOf } from './topics.ts';

type Emit = (this: unknown, ...args: unknown[]) => unknown;

interface ProcessInternals {
  readonly _exiting?: boolean;
  readonly _events: Readonly<Record<string, unknown>>;
  emit: Emit;
}

const internals = process as unknown as ProcessInternals;
// Captured at startup, because the program or the tracer may replace it.
const { getCallSites } = util;
const { hasUncaughtExceptionCaptureCallback } = process;

/** Whether the thread's `exit` event is being emitted. */
export function isExiting(): boolean {
  return internals._exiting === true;
}

/** Whether an uncaught error goes to a listener of the program, instead of ending the thread. */
export function handlesUncaughtErrors(): boolean {
  return internals._events.uncaughtException !== undefined || hasUncaughtExceptionCaptureCallback();
}

let isFinished = false;

/** Whether the thread is exiting because nothing was left to do, even if an `exit` listener then calls `process.exit`. */
export function hasFinished(): boolean {
  return isFinished;
}

/**
 * Node.js emits these events with `process.emit`. The program could count additional listeners, so `emit` becomes an accessor on the
 * prototype of `process` instead. The program gets the original function, or the one that it has assigned (as signal-exit does).
 * C++ code, which reads `emit` when the event loop is empty, gets a wrapper; it is recognized by the otherwise empty stack.
 * If the program listens for unhandled rejections, every reader gets a wrapper. So does Node.js when it starts to listen for a signal.
 */
export function installProcessEmit(tracer: Tracer): void {
  const isReadForSignal = watchSignalListening();
  const inherited = Object.getPrototypeOf(Object.getPrototypeOf(process)) as { readonly emit: Emit };
  let assigned: Emit | undefined;
  let wasExiting = false;
  Object.defineProperty(Object.getPrototypeOf(process), 'emit', {
    configurable: true,
    enumerable: true, // as the property that it hides
    get: () => {
      const current = assigned ?? inherited.emit;
      if (isReadForSignal()) return withSignalEvent(current);
      if (isExiting()) {
        if (!wasExiting) guarded('the process', tracer.recorder.endLastTurn);
        wasExiting = true;
        if (!isReadByNative()) return current;
        isFinished = true;
        return withExitedEvent(current, tracer);
      }
      if (tracer.loading?.unsettled.hasSuspended && isReadByNative()) return withIdleEvent(current, tracer);
      return internals._events.unhandledRejection === undefined ? current : withRejectionEvent(current);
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
function watchSignalListening(): () => boolean {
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
  observe('the process', owner, String(key), {
    raisesLimit: true,
    before(_self, args) {
      topicOf('processListening').publish(args[0]);
      isAboutToRead = true;
    },
    // The event may not be a signal, or have a handle already.
    after: takeFlag,
  });
  return takeFlag;
}

function withSignalEvent(emit: Emit): Emit {
  if (typeof emit !== 'function') return emit;
  return function emitSignal(this: unknown, ...args: unknown[]): unknown {
    topicOf('signalReceived').publish(args[0] as string);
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

function withRejectionEvent(emit: Emit): Emit {
  // The program can assign any value.
  if (typeof emit !== 'function') return emit;
  const known = rejectionWrappers.get(emit);
  if (known !== undefined) return known;
  function emitRejection(this: unknown, ...args: unknown[]): unknown {
    if (args[0] === 'rejectionHandled') topicOf('rejectionHandled').publish(args[1]);
    if (args[0] !== 'unhandledRejection' || isEmittingRejection) return Reflect.apply(emit, this, args);
    topicOf('unhandledRejection').publish(args[1], args[2]);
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

function withIdleEvent(emit: Emit, { loading }: Tracer): Emit {
  return function emitThenIdle(this: unknown, ...args: unknown[]): unknown {
    const hasListener = internals._events.beforeExit !== undefined;
    const result: unknown = Reflect.apply(emit, this, args);
    if (args[0] === 'beforeExit' && !hasListener) loading?.unsettled.print();
    return result;
  };
}

function withExitedEvent(emit: Emit, { recorder, readStates }: Tracer): Emit {
  return function emitThenEnd(this: unknown, ...args: unknown[]): unknown {
    const result: unknown = Reflect.apply(emit, this, args);
    // Not reached if a listener throws: that is an uncaught exception, which ends the thread in another way.
    if (args[0] !== 'exit') return result;
    guarded('the process', readStates, 'finished');
    endRecording(recorder, process.exitCode ?? args[1]);
    return result;
  };
}

/** Writes the thread's last record. `exitCode`: as passed to `process.exit`, or undefined. */
export function endRecording(recorder: Recorder, exitCode: unknown): void {
  const code = Number(exitCode ?? process.exitCode ?? 0);
  guarded('the process', () => recorder.end(Number.isInteger(code) ? code : 1));
}
