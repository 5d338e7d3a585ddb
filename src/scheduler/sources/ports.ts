// Message ports: which are connected within this thread, and which belong to a worker.

import { subscribe } from 'node:diagnostics_channel';
import { isMainThread, MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import type { StepKind } from '../../model/schedule/stepKinds.ts';
import { intercept } from '../../tracer/base/patch.ts';
import type { LoopParts } from '../loop/phases.ts';
import type { Operation, Operations } from '../operations.ts';
import type { Resources } from './resources.ts';

export class Ports {
  readonly #operations: Operations;
  readonly #resources: Resources;
  /** The other port of each channel. It is removed when it is closed or transferred. */
  readonly #peers = new WeakMap<object, object>();
  #hasOtherThreads = !isMainThread;
  /** The ports of the worker whose constructor is running. */
  #workerPorts: Operation[] | undefined;
  #lastPort: { readonly port: object; readonly asyncId: number } | undefined;

  constructor({ operations, steps }: Pick<LoopParts, 'operations' | 'steps'>, resources: Resources) {
    this.#operations = operations;
    this.#resources = resources;
    resources.onCreate((resource, { type, operation }, asyncId) => {
      if (type === 'MESSAGEPORT') this.#addPort(resource, operation, asyncId);
      if (type !== 'WORKER') return;
      this.#hasOtherThreads = true;
      this.#workerPorts = operation.ports = [];
    });
    subscribe('worker_threads', () => {
      this.#workerPorts = undefined;
    });
    intercept(process.getBuiltinModule('node:worker_threads'), 'receiveMessageOnPort', (receive, self, args) => {
      return this.#takeHeld(args[0]) ?? Reflect.apply(receive, self, args);
    });
    intercept(MessagePort.prototype, 'postMessage', (post, self, args) => {
      steps.noteSend(resources.get(self)?.operation);
      const transferred = Array.isArray(args[1]) ? args[1] : (args[1] as { readonly transfer?: unknown } | undefined)?.transfer;
      if (Array.isArray(transferred)) for (const port of transferred) this.#giveBack(port);
      return Reflect.apply(post, self, args);
    });
  }

  /** Within one thread, a message always arrives in the next poll. */
  classify(port: object, isClose: boolean): StepKind {
    const peer = this.#peers.get(port);
    if (isClose && peer !== undefined) this.#peers.delete(peer);
    if (isClose || peer !== undefined || !this.#hasOtherThreads) return 'notification';
    return 'message';
  }

  #addPort(port: object, operation: Operation, asyncId: number): void {
    const last = this.#lastPort;
    this.#lastPort = undefined;
    if (this.#workerPorts !== undefined) {
      this.#workerPorts.push(operation);
      this.#operations.markExternal(operation);
    } else if (last?.asyncId === asyncId - 1) this.#peers.set(port, last.port).set(last.port, port);
    else this.#lastPort = { port, asyncId };
  }

  /** A transferred port takes its unread messages along, so they must be in its native queue again. */
  #giveBack(port: MessagePort): void {
    const peer = this.#peers.get(port) as MessagePort | undefined;
    if (peer === undefined || !this.#resources.get(port)?.operation.held.length) return;
    const next = (): { readonly message: unknown } | undefined => this.#takeHeld(port) ?? receiveMessageOnPort(port);
    const unread: unknown[] = [];
    for (let entry = next(); entry !== undefined; entry = next()) unread.push(entry.message);
    for (const message of unread) peer.postMessage(message);
  }

  /** A held message has left the native queue, but the program has not received it yet. */
  #takeHeld(port: unknown): { readonly message: unknown } | undefined {
    const operation = typeof port === 'object' && port !== null ? this.#resources.get(port)?.operation : undefined;
    // The close callback has no arguments.
    if (operation === undefined || !operation.held[0]?.args?.length) return undefined;
    return { message: this.#operations.take(operation).args![0] };
  }
}
