// Maps the message ports of this thread to endpoints, and records received messages and transferred ports.

import { noListener } from '../../../model/wire/nodePorts.ts';
import { processHandles } from '../../base/bindingWithoutWarning.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { defineEndpoint, noPorts } from './endpoints.ts';
import type { Listeners } from './listeners.ts';

/** Only ports with an endpoint are recorded; most of Node's internal ports have none. */
export class Ports {
  readonly #recorder: Recorder;
  readonly listeners: Listeners;
  /** The ports whose sends are recorded. */
  readonly #endpoints = new WeakMap<object, number>();
  /** The ports whose receives are recorded. */
  readonly #receivers = new WeakMap<object, number>();
  /** Ports created since the last call of `takeNewPorts`. */
  #newPorts: object[] = [];
  /** Endpoints of Node's internal channels for `postMessageToThread`, including ports received through them. */
  readonly #threadChannels = new Set<number>();
  /** A port that the tracer can't access until it sends or receives a message. */
  #expectedPort: { readonly asyncId: number; readonly endpoint: number } | undefined;

  constructor(recorder: Recorder, listeners: Listeners) {
    this.#recorder = recorder;
    this.listeners = listeners;
  }

  created(port: object): void {
    this.#newPorts.push(port);
  }

  /** @returns whether the message was recorded */
  receiving(port: object, transferred: readonly object[]): boolean {
    this.takeNewPorts();
    const endpoint = this.#receivers.get(port) ?? this.recognize(port);
    if (endpoint === undefined) return false;
    this.listeners.beforeMessage(port);
    this.received(endpoint, transferred);
    return true;
  }

  closed(port: object): void {
    const endpoint = this.#receivers.get(port) ?? this.recognize(port);
    if (endpoint === undefined) return;
    this.#receivers.delete(port);
    this.#recorder.begin().endpointClosed(this.#recorder.now(), endpoint);
  }

  endpointOf(port: object): number | undefined {
    return this.#endpoints.get(port);
  }

  /** Also knows the ports of which only the receives are recorded. */
  receiverOf(port: object): number | undefined {
    return this.#receivers.get(port);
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
  }

  /** To be called when an unknown port is used. If it is the expected one, records it and returns its endpoint. */
  recognize(port: object): number | undefined {
    const expectedPort = this.#expectedPort;
    if (expectedPort === undefined || asyncIdOf(port) !== expectedPort.asyncId) return undefined;
    this.#expectedPort = undefined;
    this.follow(port, expectedPort.endpoint);
    return expectedPort.endpoint;
  }

  /** Records the messages of a port. */
  follow(port: object, endpoint: number): void {
    this.#endpoints.set(port, endpoint);
    this.watchReceives(port, endpoint);
  }

  /** Records only the messages that a port receives. */
  watchReceives(port: object, endpoint: number): void {
    this.#receivers.set(port, endpoint);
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
      this.#receivers.delete(port);
      return endpoint;
    });
  }

  /** Records a received message, and the ports that it transferred. */
  received(endpoint: number, transferred: readonly object[]): void {
    const moved = transferred.length === 0 ? noPorts : this.#defineArrivedPorts(transferred);
    const isThreadChannel = this.isThreadChannel(endpoint);
    if (isThreadChannel) for (let index = 0; index < moved.length; index++) this.#threadChannels.add(moved[index]!);
    this.#recorder.begin(moved.length * 2).receive(this.#recorder.now(), endpoint, isThreadChannel ? describeReceive() : 0, moved);
  }

  /** Defines endpoints for ports that arrived from another thread. */
  #defineArrivedPorts(ports: readonly object[]): readonly number[] {
    return ports.map((port) => {
      const endpoint = defineEndpoint(this.#recorder, 'messagePort', '');
      this.follow(port, endpoint);
      return endpoint;
    });
  }
}

/** The async id of a port; 0 if unknown. Ports lack the method `getAsyncId`, so it is borrowed from the handles of child processes. */
export function asyncIdOf(port: object): number {
  readAsyncId ??= processHandles().getAsyncId;
  return readAsyncId?.call(port) ?? 0;
}

let readAsyncId: ((this: object) => number) | undefined;

/** The code that a `receive` record contains instead of a size: whether this thread has a `workerMessage` listener. */
function describeReceive(): number {
  return processInternals._events.workerMessage === undefined ? noListener : 0;
}

const processInternals = process as unknown as { readonly _events: Readonly<Record<string, unknown>> };
