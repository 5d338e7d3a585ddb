// Fetches ranges of URLs in one thread, and decides what follows from each answer: a result, a redirect, a retry or a next page.

import { setMaxListeners } from 'node:events';
import { performance } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { Cache, cacheKeys, conditionFor } from '../features/cache.ts';
import { Credentials } from '../features/credentials.ts';
import { findNextPage } from '../features/pages.ts';
import { type Fetcher, type FetcherStatus, hasEnough, type Paused } from '../fetcher.ts';
import { measure } from '../marks.ts';
import { isFailure, isRedirectedWrite, outcomes } from '../outcomes.ts';
import { isPaginated, type Settings } from '../settings.ts';
import type { Batcher } from '../storage/batcher.ts';
import { isIdempotent, type Page, type Range } from '../urls.ts';
import { type Answer, failure, header } from './answer.ts';
import { Call } from './call.ts';
import type { Connection } from './connections.ts';
import { Exchange } from './exchange.ts';
import { planHeaders } from './headers.ts';
import type { CreatePace, Origin } from './origin.ts';
import { Pace } from './pace.ts';
import { isRedirect, redirect } from './redirects.ts';
import { backoffMs, retryAfterMs } from './retry.ts';
import { Scheduler } from './scheduler.ts';

const maxRefusals = 10;
/** Reading further ahead finds work for an idle thread. A busy one would only have more garbage that is costly to collect. */
const busyReadAhead = 3000;

export class Engine implements Fetcher {
  readonly #settings: Settings;
  readonly #results: Batcher;
  readonly #scheduler: Scheduler;
  readonly #cache: Cache | undefined;
  readonly #headersOf: ReturnType<typeof planHeaders>;
  readonly #credentials: Credentials;
  readonly #ranges = new Set<PromiseWithResolvers<void>>();
  readonly #closing = new AbortController();
  #error: Error | undefined;
  #load = performance.eventLoopUtilization();
  #isBusy = false;
  #rateLimited = 0;
  #redirectedWrites = 0;
  unanswered = 0;

  constructor(settings: Settings, results: Batcher, createPace: CreatePace = () => new Pace(settings.rate)) {
    this.#settings = settings;
    this.#results = results;
    this.#cache =
      settings.cache === undefined ? undefined : new Cache(settings.cache, isPaginated(settings) || settings.keepHeaders.length > 0);
    this.#headersOf = planHeaders(settings);
    this.#credentials = new Credentials(settings, {
      finish: (call, answer) => this.#finish(call, answer),
      repeat: (call) => {
        call.refusals++;
        this.#start(call);
      },
      fail: (error) => {
        this.#error ??= error;
        for (const range of this.#ranges) range.reject(error);
      },
    });
    this.#scheduler = new Scheduler(settings, createPace, {
      canSend: () => !this.isClosed && !results.isFull && this.#error === undefined,
      send: this.#send.bind(this),
    });
    results.onCommit = () => this.#scheduler.startRequests();
    setMaxListeners(0, this.#closing.signal);
  }

  get isFull(): boolean {
    const recent = performance.eventLoopUtilization(this.#load);
    if (recent.active + recent.idle > 200) [this.#load, this.#isBusy] = [performance.eventLoopUtilization(), recent.utilization > 0.8];
    const readAhead = Math.min(this.#settings.readAhead, this.#isBusy ? busyReadAhead : Infinity);
    return !this.isClosed && (hasEnough(this.unanswered, readAhead, this.paused()) || this.#results.isFull);
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  async fetchRange(range: Range): Promise<void> {
    if (this.#error) throw this.#error;
    const done = Promise.withResolvers<void>();
    this.#ranges.add(done);
    this.#enqueue(range, done.resolve);
    await done.promise;
    this.#ranges.delete(done);
  }

  paused(): Paused {
    return this.#scheduler.paused();
  }

  status(): FetcherStatus {
    return { ...this.#scheduler.status(), rateLimited: this.#rateLimited, redirectedWrites: this.#redirectedWrites };
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await this.#scheduler.close();
    this.#cache?.close();
    for (const range of this.#ranges) range.resolve();
  }

  #enqueue(range: Range, onAllDone: () => void): void {
    let remaining = range.length;
    const onDone = () => --remaining === 0 && onAllDone();
    this.unanswered += range.length;
    for (const entry of range) this.#start(new Call(entry, onDone));
    this.#scheduler.startRequests();
  }

  #start(call: Call): void {
    if (call.start()) this.#scheduler.add(call);
    else this.#finish(call, failure('badUrl', 'expected a valid URL that starts with https:// or http://'));
  }

  #send(call: Call, origin: Origin, connection: Connection, startMs: number): void {
    const headers = this.#headersOf(call, this.#credentials.headersFor(call.origin));
    const cache = call.entry.method === undefined ? this.#cache : undefined;
    const keys = cache && cacheKeys(call.target, headers);
    const cached = cache?.get(keys!);
    const exchange = new Exchange(connection, this.#settings, (answer) => {
      const nowMs = performance.now();
      call.spentMs += nowMs - startMs;
      // The engine has risked this refusal, so it does not cost the URL an attempt.
      if (answer.status === 503 && origin.isProbed && call.refusals < maxRefusals) call.refusals++;
      origin.record(answer, startMs, nowMs);
      if (!this.#credentials.takes(call, origin, answer, startMs))
        this.#handle(call, origin, cache?.update(keys!, cached, answer) ?? answer, exchange.isSent, startMs);
      if (origin.isDown(startMs)) this.#giveUp(origin, answer);
      this.#credentials.settle(origin);
      this.#scheduler.release(origin, connection);
    });
    exchange.send(call, cached ? { ...headers, ...conditionFor(cached) } : headers);
  }

  #handle(call: Call, origin: Origin, answer: Answer, isSent: boolean, startMs: number): void {
    const last = isRedirect(answer) ? redirect(call, answer, this.#settings.maxRedirects) : answer;
    if (last === undefined) return this.#follow(call, answer);
    call.attempts++;
    const end = (why: string) => this.#finish(call, { ...last, error: `${last.error ?? `status ${last.status}`}; ${why}` });
    const isRefused = last.outcome === 'rateLimited';
    if (isRefused) this.#rateLimited++;
    const isHarmless = isRefused || !isSent || isIdempotent(call.entry) || this.#settings.idempotencyHeader !== undefined;
    if (origin.isDown(startMs) || !this.#mayRetry(call, last)) this.#finish(call, last);
    else if (!isHarmless) end('not repeated, because it may have been executed');
    else if (isRefused || origin.budget.spend()) void this.#backOff(call, last);
    else end('the retry budget of the origin is used up');
  }

  /** The request after a redirect waits in the queue of its own origin, like any other. */
  #follow(call: Call, { headers }: Answer): void {
    const waitMs = retryAfterMs(header(headers, 'retry-after'), header(headers, 'date'));
    if (waitMs === undefined) this.#scheduler.add(call);
    else void this.#addLater(call, Math.min(waitMs, this.#settings.maxPauseMs));
  }

  #mayRetry(call: Call, { outcome }: Answer): boolean {
    if (outcome === 'rateLimited') return ++call.refusals <= maxRefusals;
    return outcomes[outcome].isTransient && call.attempts - call.refusals < this.#settings.attempts;
  }

  /** A URL that waits for its retry holds no connection. */
  async #backOff(call: Call, { outcome, error, status }: Answer): Promise<void> {
    call.lastFailure = failure(outcome, error, status);
    call.start();
    const startMs = performance.now();
    if (await this.#addLater(call, backoffMs(this.#settings.backoffMs, call.attempts))) measure('back-off', startMs);
  }

  /** Returns false if the engine was closed meanwhile. */
  async #addLater(call: Call, waitMs: number): Promise<boolean> {
    if (!(await sleep(waitMs, true, { signal: this.#closing.signal }).catch(() => false))) return false;
    this.#scheduler.add(call);
    this.#scheduler.startRequests();
    return true;
  }

  /** Otherwise, the URLs of a dead origin would fill the memory that is meant for reading ahead, and stop all others. */
  #giveUp({ waiting }: Origin, { error, status }: Answer): void {
    const skipped = failure('originDown', error ?? `status ${status}`);
    while (waiting.length > 0) {
      const call = waiting.shift();
      this.#finish(call, call.lastFailure ?? skipped);
    }
  }

  /** A page is stored together with the address of the next one, so a crash can't break the chain. */
  #finish(call: Call, answer: Answer): void {
    let [last, page]: [Answer, Page | undefined] = [answer, undefined];
    try {
      if (isPaginated(this.#settings) && !isFailure(answer.outcome)) page = findNextPage(call, answer, this.#settings);
    } catch (error) {
      last = { ...answer, outcome: 'badResponse', error: `next page: ${(error as Error)?.message}` };
    }
    const result = call.toResult(last, this.#settings.keepHeaders, page);
    if (isRedirectedWrite(result)) this.#redirectedWrites++;
    this.#results.add(result);
    if (page !== undefined)
      return this.#start(Object.assign(new Call({ ...call.entry, page }, call.onDone), { earlierPages: call.earlierPages }));
    this.unanswered--;
    call.onDone();
  }
}
