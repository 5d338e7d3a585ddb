// Maps the message ports of this thread to endpoints, and records received messages and transferred ports.

import { MessagePort } from 'node:worker_threads';
import { noListener } from '../../model/nodePorts.ts';
import type { AsyncResources } from '../asyncResources.ts';
import { processHandles } from '../bindingWithoutWarning.ts';
import { util } from '../nodeUtil.ts';
import { guarded } from '../patchMethod.ts';
import { defineEndpoint, type MessageRecorder } from './messageRecorder.ts';

const { hasRef, ref, unref } = MessagePort.prototype as unknown as Record<'hasRef' | 'ref' | 'unref', (this: object) => boolean>;

// Captured at startup, because the program may replace it, and the tracer does.
const { getCallSites } = util;
/** More than the number of the tracer's frames in an async hook. */
const hookDepth = 12;

/**
 * Only ports with an endpoint are recorded; most of Node's internal ports have none. Node creates the ports that a message
 * transfers just before the message's callback, in the order of the transfer list. So they are known without reading the message.
 */
export class Ports {
  readonly #recorder: MessageRecorder;
  readonly #resources: AsyncResources;
  readonly #endpoints = new WeakMap<object, number>();
  readonly #asyncIds = new WeakMap<object, number>();
  /** Ports created since the last call of `takeNewPorts`. */
  #newPorts: object[] = [];
  /** Ports that were not created by JavaScript, but by the arrival of a message. */
  readonly #createdByRuntime = new WeakSet<object>();
  /** Endpoints of Node's internal channels for `postMessageToThread`, including ports received through them. */
  readonly #threadChannels = new Set<number>();
  /** A port that the tracer can't access until it sends or receives a message. */
  #expectedPort: { readonly asyncId: number; readonly endpoint: number } | undefined;

  constructor(recorder: MessageRecorder, resources: AsyncResources) {
    this.#recorder = recorder;
    this.#resources = resources;
    resources.onInit(['MESSAGEPORT'], (asyncId, _type, port) => {
      this.#asyncIds.set(port, asyncId);
      this.#newPorts.push(port);
      if (isCreatedByRuntime()) this.#createdByRuntime.add(port);
    });
  }

  endpointOf(port: object): number | undefined {
    return this.#endpoints.get(port);
  }

  /** Whether the endpoint may carry messages of `postMessageToThread`. */
  isThreadChannel(endpoint: number): boolean {
    return this.#threadChannels.size !== 0 && this.#threadChannels.has(endpoint);
  }

  /** Records a port of Node's internal channel between two threads. */
  followThreadChannel(port: object, endpoint: number): void {
    this.#threadChannels.add(endpoint);
    this.follow(port, endpoint);
  }

  /** Records such a port from its first message on. */
  expectThreadChannel(asyncId: number, endpoint: number): void {
    this.#expectedPort = { asyncId, endpoint };
    this.#threadChannels.add(endpoint);
    this.#resources.watch(asyncId, (timeNs) => {
      const port = this.#resources.current();
      this.follow(port, endpoint, asyncId);
      this.#onCallback(port, endpoint, asyncId, timeNs);
    });
  }

  /** To be called when an unknown port sends a message. If it is the expected one, records it and returns its endpoint. */
  recognize(port: object): number | undefined {
    const expectedPort = this.#expectedPort;
    if (expectedPort === undefined || asyncIdOf(port) !== expectedPort.asyncId) return undefined;
    this.#expectedPort = undefined;
    this.follow(port, expectedPort.endpoint, expectedPort.asyncId);
    return expectedPort.endpoint;
  }

  /** Records the messages of a port. `asyncId`: required if the port was created before the tracer started. */
  follow(port: object, endpoint: number, asyncId: number | undefined = this.#asyncIds.get(port)): void {
    this.#endpoints.set(port, endpoint);
    this.watchReceives(port, endpoint, asyncId);
  }

  /** Records only the messages that a port receives. */
  watchReceives(port: object, endpoint: number, asyncId: number | undefined = this.#asyncIds.get(port)): void {
    if (asyncId === undefined) return;
    this.#asyncIds.set(port, asyncId);
    this.#resources.watch(asyncId, (timeNs) => this.#onCallback(port, endpoint, asyncId, timeNs));
  }

  /** Returns the ports created since the last call. */
  takeNewPorts(): object[] {
    const taken = this.#newPorts;
    if (taken.length > 0) this.#newPorts = [];
    return taken;
  }

  /** Stops recording ports that are transferred. Returns their endpoints, 0 for a port that was not recorded. */
  release(ports: readonly object[]): readonly number[] {
    return ports.map((port) => {
      const endpoint = this.#endpoints.get(port) ?? 0;
      this.#endpoints.delete(port);
      const asyncId = this.#asyncIds.get(port);
      if (endpoint !== 0 && asyncId !== undefined) this.#resources.unwatch(asyncId);
      return endpoint;
    });
  }

  /** Records a received message, and the new ports as those that it transferred. */
  received(endpoint: number, timeNs: number): void {
    const moved = this.#newPorts.length === 0 ? noPorts : this.defineArrivedPorts(this.takeNewPorts());
    const isThreadChannel = this.isThreadChannel(endpoint);
    if (isThreadChannel) for (let index = 0; index < moved.length; index++) this.#threadChannels.add(moved[index]!);
    this.#recorder.begin(moved.length * 2).receive(timeNs, endpoint, isThreadChannel ? describeReceive() : 0, moved);
  }

  /** Defines endpoints for ports that arrived from another thread. */
  defineArrivedPorts(ports: readonly object[]): readonly number[] {
    return ports.map((port) => {
      const endpoint = defineEndpoint(this.#recorder, 'messagePort', '');
      this.follow(port, endpoint);
      return endpoint;
    });
  }

  /**
   * Discards new ports that were not transferred by the message whose callback is about to run. Those that were are the newest
   * async resources; others are Node's internal ports.
   */
  #discardOldPorts(): void {
    const ports = this.#newPorts;
    let newest = this.#resources.lastAsyncId;
    let first = ports.length;
    while (first > 0 && this.#asyncIds.get(ports[first - 1]!) === newest && this.#createdByRuntime.has(ports[first - 1]!)) {
      first--;
      newest--;
    }
    if (first > 0) this.#newPorts = ports.slice(first);
  }

  /** Node calls back for each message, and again when the port has closed. */
  #onCallback(port: object, endpoint: number, asyncId: number, timeNs: number): void {
    guarded(() => {
      this.#discardOldPorts();
      if (isOpen(port)) return this.received(endpoint, timeNs);
      this.#resources.unwatch(asyncId);
      this.#recorder.begin().endpointClosed(timeNs, endpoint);
    });
  }
}

const noPorts: readonly number[] = [];

/** The async id of a port; 0 if unknown. Ports lack the method `getAsyncId`, so it is borrowed from the handles of child processes. */
export function asyncIdOf(port: object): number {
  readAsyncId ??= processHandles().getAsyncId;
  return readAsyncId?.call(port) ?? 0;
}

let readAsyncId: ((this: object) => number) | undefined;

/** To be called in an `init` hook. Whether there is no JavaScript below the hook: then the port was created by an arriving message. */
function isCreatedByRuntime(): boolean {
  return getCallSites(hookDepth).at(-1)?.functionName === 'emitInitNative';
}

/** Detects a closed port by the fact that `ref` has no effect on it. Restores the state of an open one. */
function isOpen(port: object): boolean {
  if (hasRef.call(port)) return true;
  ref.call(port);
  if (!hasRef.call(port)) return false;
  unref.call(port);
  return true;
}

/** The code that a `receive` record contains instead of a size: whether this thread has a `workerMessage` listener. */
function describeReceive(): number {
  return processInternals._events.workerMessage === undefined ? noListener : 0;
}

const processInternals = process as unknown as { readonly _events: Readonly<Record<string, unknown>> };
