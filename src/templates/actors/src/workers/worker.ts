// A worker, seen from the main thread. If it has died, it is started again together with its actors.

import { within } from '../clock.ts';
import { ActorError } from '../errors.ts';
import type { Registry } from '../registry.ts';
import { type Channel, openChannel, type WorkerKind } from './channel.ts';
import { Connection } from './connection.ts';
import { type Frame, type WorkerRequest, workerInbox } from './frames.ts';

export interface WorkersOptions {
  readonly count: number;
  /** URL of the module that exports the actors. A worker imports it, because functions can't be sent. */
  readonly actors: string;
  /** Default: threads. Processes crash alone even if native code fails, but cost more memory. */
  readonly kind?: WorkerKind;
  /** A worker whose event loop has stopped for this long is killed: nothing else ends an endless loop. Default: 10,000. */
  readonly maxStallMs?: number;
}

/** 0 is the main thread. */
let lastThread = 0;

export class Worker {
  /** Undefined while the worker doesn't run. */
  connection: Connection | undefined;
  /** A new number after each restart, so that a worker gets no replies to requests of its predecessor. */
  thread = 0;
  /** The actors that live here, by name. */
  readonly actorNames = new Set<string>();
  readonly #name: string;
  readonly #options: Required<WorkersOptions>;
  readonly #registry: Registry;
  #channel: Channel | undefined;
  #exited: Promise<void> = Promise.resolve();

  constructor(number: number, options: Required<WorkersOptions>, registry: Registry) {
    this.#name = `worker ${number}`;
    this.#options = options;
    this.#registry = registry;
    this.connect();
  }

  /** Starts the worker if it doesn't run. */
  connect(): Connection {
    if (this.connection !== undefined) return this.connection;
    const { kind, actors } = this.#options;
    const { promise, resolve } = Promise.withResolvers<void>();
    const onBatch = (batch: unknown) => connection.receive(batch as readonly Frame[]);
    const onExit = (reason: string) => {
      this.#died(reason);
      resolve();
    };
    this.thread = ++lastThread;
    const channel = openChannel(kind, this.#name, [String(this.thread), actors], { onBatch, onExit });
    const connection = new Connection(this.#registry, channel.send);
    this.#channel = channel;
    this.#exited = promise;
    this.connection = connection;
    this.#killWhenStalled(channel);
    return connection;
  }

  /** Rejects if the worker doesn't run, or dies before it replies. */
  ask(request: WorkerRequest, connection: Connection | undefined = this.connection): Promise<unknown> {
    if (connection === undefined) return Promise.reject(new ActorError({ code: 'workerDied', actor: request.name }));
    return this.#registry.ask(request.name, request, { timeoutMs: Infinity }, connection.outbox(workerInbox));
  }

  /** The reply to the ping comes after everything that the worker has reported before. */
  async close(): Promise<void> {
    const channel = this.#channel;
    this.ask({ kind: 'ping', name: this.#name }).then(() => channel?.close(), ignore);
    await within(maxExitMs, this.#exited, this.#registry.clock).catch(() => this.#channel?.kill());
    await this.#exited;
  }

  #died(reason: string): void {
    const { connection } = this;
    this.connection = undefined;
    this.#channel = undefined;
    connection?.lose(new Error(reason));
  }

  /**
   * The reply to the first ping may take as long as the worker needs to start. Later, two in a row must be late: a single one is late
   * whenever this thread was busy itself.
   */
  #killWhenStalled(channel: Channel): void {
    let late = Number.NEGATIVE_INFINITY;
    const ping = () => {
      this.ask({ kind: 'ping', name: this.#name }).then(() => {
        late = 0;
      }, ignore);
    };
    const timer = setInterval(() => {
      if (this.#channel !== channel) clearInterval(timer);
      else if (late === 2) channel.kill();
      else if (late++ >= 0) ping();
    }, this.#options.maxStallMs / 2);
    timer.unref();
    ping();
  }
}

const maxExitMs = 2000;

const ignore = () => {};
