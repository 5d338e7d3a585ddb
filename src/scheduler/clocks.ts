// Replaces the program's clocks and `Math.random`, in the main context and in those of `node:vm`, where Jest runs tests.

import os from 'node:os';
import { performance } from 'node:perf_hooks';
import { virtualUptimeKey } from '../model/schedule/lockstep.ts';
import type { Random } from '../model/schedule/random.ts';
import { intercept, interceptNew } from '../tracer/base/patch.ts';
import type { Internals } from './internals.ts';
import { replaceCalendars } from './otherClocks/calendars.ts';
import { replaceUserTiming } from './otherClocks/userTiming.ts';
import type { VirtualTime } from './virtualTime.ts';
import type { WallClock } from './wallClock.ts';

const realDateNow = Date.now;
/** The time of `process.hrtime` at virtual time 0, if it is fixed. */
const fixedHrtimeMs = 1e6;

/** Installed before a test runner can keep the originals, but unchanged until {@link start}. */
export class Clocks {
  /** The time of the program's `Date` and calendars. */
  readDate = (): number => this.#now();
  onMonotonicReading: (() => void) | undefined;
  #started: { readonly time: VirtualTime; readonly random: Random; readonly wallClock: WallClock; readonly uptimeMs: number } | undefined;
  readonly #realUptimeMs = performance.now.bind(performance);
  /** The time of `process.hrtime` at uptime 0. */
  #originNs = process.hrtime.bigint() - BigInt(Math.round(this.#realUptimeMs() * 1e6));

  constructor({ module }: Internals) {
    this.#replaceGlobals(globalThis);
    this.#replaceMonotonicClocks();
    const vm = process.getBuiltinModule('node:vm');
    const seen = new WeakSet<object>();
    intercept(vm, 'createContext', (createContext, self, args) => {
      const context = Reflect.apply(createContext, self, args) as object;
      if (!seen.has(context)) this.#replaceGlobals(vm.runInContext('globalThis', context), Object(args[0]));
      seen.add(context);
      return context;
    });
    // The original starts a timer whose duration depends on the real clock. `node:http` keeps the function that it finds when it is
    // loaded, so no file of the scheduler may import that module.
    const RealDate = Date;
    const http = module('internal/http');
    const utcDate = (): string => new RealDate(this.#now()).toUTCString();
    http.utcDate = utcDate;
    // Since Node.js 24.23, HTTP/1 takes the whole line from this function.
    http.utcDateHeader = (): string => `Date: ${utcDate()}\r\n`;
  }

  /** @param fixed - the uptime and the date at virtual time 0, if they must be the same in every run */
  start(time: VirtualTime, wallClock: WallClock, random: Random, fixed?: { readonly uptimeMs: number; readonly epochMs: number }): void {
    const isFirstRun = this.#started === undefined;
    this.#started = { time, random, wallClock, uptimeMs: fixed?.uptimeMs ?? Math.ceil(this.#realUptimeMs()) };
    if (isFirstRun) Object.defineProperty(performance, virtualUptimeKey, { value: () => this.#started!.uptimeMs + time.nowMs });
    if (fixed === undefined) return;
    this.#originNs = BigInt(Math.round((fixedHrtimeMs - fixed.uptimeMs) * 1e6));
    Object.defineProperty(performance, 'timeOrigin', { configurable: true, value: fixed.epochMs - fixed.uptimeMs });
  }

  #now(): number {
    return this.#started?.wallClock.now() ?? realDateNow();
  }

  #uptimeMs(): number {
    this.onMonotonicReading?.();
    return this.#started === undefined ? this.#realUptimeMs() : this.#started.uptimeMs + this.#started.time.read();
  }

  /** @param given - the globals that the program has put into the context, which stay as they are */
  #replaceGlobals(globals: Pick<typeof globalThis, 'Date' | 'Math'>, given: object = {}): void {
    replaceCalendars(globals, () => this.readDate());
    if (!('Math' in given)) intercept(globals.Math, 'random', (random) => this.#started?.random() ?? random());
    if ('Date' in given) return;
    const RealDate = globals.Date;
    intercept(RealDate, 'now', () => this.readDate());
    interceptNew(globals, 'Date', (target, args, newTarget) =>
      Reflect.construct(target, args.length > 0 ? args : [this.readDate()], newTarget),
    );
    intercept(globals, 'Date', () => new RealDate(this.readDate()).toString());
  }

  #replaceMonotonicClocks(): void {
    const nowNs = (): bigint => this.#originNs + BigInt(Math.round(this.#uptimeMs() * 1e6));
    intercept(Object.getPrototypeOf(performance), 'now', () => this.#uptimeMs());
    intercept(process, 'uptime', () => this.#uptimeMs() / 1000);
    intercept(os, 'uptime', (uptime) => (this.#started === undefined ? uptime() : Number(nowNs()) / 1e9));
    replaceUserTiming(() => this.#uptimeMs());
    intercept(process.hrtime, 'bigint', nowNs);
    intercept(process, 'hrtime', (hrtime, _self, [since]) => {
      // For its errors.
      hrtime(since);
      const [seconds, nanoseconds] = (since ?? [0, 0]) as [number, number];
      const elapsedNs = nowNs() - BigInt(seconds) * 1_000_000_000n - BigInt(nanoseconds);
      return [Number(elapsedNs / 1_000_000_000n), Number(elapsedNs % 1_000_000_000n)];
    });
  }
}
