// Decides which request starts next. Origins take turns, so a slow one does not block the others.

import type { FetcherStatus, Paused } from '../fetcher.ts';
import type { Settings } from '../settings.ts';
import type { Call } from './call.ts';
import { type Connection, Connections } from './connections.ts';
import { type CreatePace, Origin } from './origin.ts';

export interface Sender {
  /** Back-pressure: false while there is no room for results. */
  canSend(): boolean;
  send(call: Call, origin: Origin, connection: Connection, nowMs: number): void;
}

export class Scheduler {
  readonly #settings: Settings;
  readonly #createPace: CreatePace;
  readonly #sender: Sender;
  readonly #connections: Connections;
  readonly #origins = new Map<string, Origin>();
  /** Origins that may be able to start a request, in the order of their turns. */
  readonly #ready = new Set<Origin>();
  /** Origins that have had a long pause since the last call of `paused`. */
  readonly #paused = new Set<Origin>();
  readonly #cleanup = setInterval(() => this.#forgetUnusedOrigins(), 10_000).unref();
  #inFlight = 0;
  #requests = 0;
  #onDrained: (() => void) | undefined;

  constructor(settings: Settings, createPace: CreatePace, sender: Sender) {
    this.#settings = settings;
    this.#createPace = createPace;
    this.#sender = sender;
    this.#connections = new Connections(settings);
  }

  /** Retries, redirects and further pages go first, so that their range ends soon. */
  add(call: Call): void {
    const origin = this.#origins.get(call.origin) ?? this.#createOrigin(call.origin);
    const isNew = call.attempts + call.redirects === 0;
    if (isNew) origin.budget.earn();
    if (isNew && call.entry.page === undefined) origin.waiting.push(call);
    else origin.waiting.unshift(call);
    this.#ready.add(origin);
  }

  startRequests(): void {
    const nowMs = performance.now();
    // The loop also visits what is added to the set while it runs.
    for (const origin of this.#ready) {
      if (!this.#hasRoom) return;
      this.#ready.delete(origin);
      if (this.#startRequest(origin, nowMs)) this.#ready.add(origin);
    }
  }

  release(origin: Origin, connection: Connection): void {
    this.#connections.release(connection);
    if (--this.#inFlight === 0) this.#onDrained?.();
    origin.wake();
  }

  paused(): Paused {
    const nowMs = performance.now();
    for (const origin of this.#paused) if (!origin.hasLongPause(nowMs)) this.#paused.delete(origin);
    return Object.fromEntries(Array.from(this.#paused, ({ name, waiting }) => [name, waiting.length]));
  }

  status(): Omit<FetcherStatus, 'rateLimited' | 'redirectedWrites'> {
    const nowMs = performance.now();
    let notice: string | undefined;
    for (const origin of this.#origins.values()) notice ??= origin.notice(nowMs);
    return { requests: this.#requests, inFlight: this.#inFlight, notice };
  }

  /** Waits for the requests in flight. The sender must refuse new ones. */
  async close(): Promise<void> {
    if (this.#inFlight > 0) await new Promise<void>((resolve) => (this.#onDrained = resolve));
    clearInterval(this.#cleanup);
    for (const origin of this.#origins.values()) origin.close();
    this.#connections.close();
  }

  get #hasRoom(): boolean {
    return this.#inFlight < this.#settings.connections && this.#sender.canSend();
  }

  /** Returns false if the origin has to wait. */
  #startRequest(origin: Origin, nowMs: number): boolean {
    const connection = origin.canStart(nowMs) && this.#connections.acquire(origin.name, origin.wake);
    if (origin.hasLongPause(nowMs)) this.#paused.add(origin);
    if (!connection) return false;
    this.#inFlight++;
    this.#requests++;
    this.#sender.send(origin.start(nowMs), origin, connection, nowMs);
    return true;
  }

  #wake(origin: Origin): void {
    const nowMs = performance.now();
    // While no other origin is ready, there are no turns to take.
    while (this.#ready.size === 0 && this.#hasRoom) if (!this.#startRequest(origin, nowMs)) return;
    this.#ready.add(origin);
    this.startRequests();
  }

  #createOrigin(name: string): Origin {
    const origin: Origin = new Origin(name, this.#settings, this.#createPace, () => this.#wake(origin));
    this.#origins.set(name, origin);
    return origin;
  }

  #forgetUnusedOrigins(): void {
    const nowMs = performance.now();
    for (const [name, origin] of this.#origins) if (origin.isUnused(nowMs)) this.#origins.delete(name);
  }
}
