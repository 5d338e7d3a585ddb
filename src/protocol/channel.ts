// Request and response messages between a timeline view and the worker that serves it, and the view's client.
//
// Every request gets exactly one response, `ok` or `err`. Closing the client rejects all pending requests.

import type { ParameterChecks } from '../model/checks.ts';
import { type Check, isBoolean, isIndex, isNumber, shape } from '../model/checks.ts';
import { forwardMethods } from './forward.ts';
import { type LiveSource, liveSourceMethods, type TraceChange } from './liveSource.ts';

/**
 * The methods of the server: a {@link LiveSource}, preceded by a call that opens its trace.
 * `advance` rejects if the trace is not live.
 */
interface TimelineService extends Omit<LiveSource, 'onChange'> {
  /**
   * Opens the bytes of a `.ctrace` file and transfers the buffer. Rejects if the file is not readable. Other calls wait for it, and reject
   * if it was never made.
   */
  open(bytes: ArrayBuffer): Promise<void>;
}

export const serviceMethods: ParameterChecks<TimelineService> = { ...liveSourceMethods, open: [(value) => value instanceof ArrayBuffer] };

export type ServiceMethod = keyof TimelineService;

/** One variant per method, with that method's parameters. */
export type ServiceRequest = {
  readonly [Method in ServiceMethod]: {
    readonly id: number;
    readonly method: Method;
    readonly parameters: Parameters<TimelineService[Method]>;
  };
}[ServiceMethod];

export type ServiceResponse = { readonly id: number; readonly ok: unknown } | { readonly id: number; readonly err: string };

/** A common interface for a Worker, a MessagePort and a webview's `postMessage`. */
export interface MessageTransport {
  post(message: unknown, transfer: readonly ArrayBuffer[]): void;
  /** Called once, with the listener for all incoming messages. */
  listen(onMessage: (message: unknown) => void): void;
}

export interface TimelineClient extends TimelineService, LiveSource {
  /** Rejects all pending and future calls with this reason, because the server has closed. */
  close(reason: string): void;
}

interface Pending {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** Creates the view's client. */
export function connect(transport: MessageTransport): TimelineClient {
  const pending = new Map<number, Pending>();
  const listeners = new Set<(change: TraceChange) => void>();
  let lastChange: TraceChange | null = null;
  let closed: string | null = null;
  let lastId = 0;

  transport.listen((message) => {
    if (isChangeMessage(message)) {
      lastChange = message.changed;
      for (const listener of listeners) listener(message.changed);
    }
    if (!isResponse(message)) return;
    const call = pending.get(message.id);
    pending.delete(message.id);
    if (call === undefined) return;
    if ('err' in message) call.reject(new Error(message.err));
    else call.resolve(message.ok);
  });

  function call(method: ServiceMethod, parameters: unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (closed !== null) {
        reject(new Error(closed));
        return;
      }
      const id = ++lastId;
      pending.set(id, { resolve, reject });
      try {
        transport.post({ id, method, parameters }, parameters[0] instanceof ArrayBuffer ? [parameters[0]] : []);
      } catch (error) {
        pending.delete(id);
        reject(error instanceof Error ? error : new Error(String(error)));
      }
    });
  }

  return {
    ...forwardMethods<TimelineService>(serviceMethods, call),
    onChange(listener) {
      listeners.add(listener);
      // Reports the last change to late listeners too: it may have been the final one.
      void Promise.resolve().then(() => lastChange !== null && listeners.has(listener) && listener(lastChange));
      return () => void listeners.delete(listener);
    },
    close(reason) {
      closed ??= reason;
      for (const { reject } of pending.values()) reject(new Error(reason));
      pending.clear();
    },
  };
}

function isResponse(message: unknown): message is ServiceResponse {
  if (typeof message !== 'object' || message === null || !('id' in message) || typeof message.id !== 'number') return false;
  return 'ok' in message || ('err' in message && typeof message.err === 'string');
}

export interface ChangeMessage {
  readonly changed: TraceChange;
}

/** Validates the messages that notify a view of changes to a live trace. */
const isChangeMessage: Check<ChangeMessage> = shape({
  changed: shape({ generation: isIndex, durationNs: isNumber, events: isIndex, live: isBoolean }),
});
