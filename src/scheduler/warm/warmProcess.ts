// Keeps the program's process for further runs of a search. See "Reusing a process" in src/scheduler/README.md.
//
//     running ── idle, an uncaught error or process.exit ──→ over ── leftovers removed ──→ paused ── signal ──→ running
//
// A run is over where its process would have ended. JavaScript can't be stopped there, so microtasks and `catch` blocks may still run. If
// such code is about to print or to change a file, the process ends at once. After an obstacle, the process ends as it always does.

import { writeSync } from 'node:fs';
import { runMain } from 'node:module';
import { inspect } from 'node:util';
import { unsettledExitCode } from '../../model/contract/launch.ts';
import type { Obstacle } from '../../model/schedule/keptRunner.ts';
import { intercept, type Method } from '../../tracer/base/patch.ts';
import type { Internals, Methods } from '../internals.ts';
import { type Decision, idle } from '../loop/decision.ts';
import type { LoopParts } from '../loop/phases.ts';
import { beforeWrite } from '../reportSecrets.ts';
import type { OwnThreadLog } from '../threadLog.ts';
import { Leftovers } from './leftovers.ts';
import { pause, rememberProcess } from './pause.ts';

export interface WarmParts extends LoopParts {
  readonly internals: Internals;
  readonly folder: string;
  readonly log: OwnThreadLog;
  /** To be called when the program calls `process.exit`. */
  readonly onExit: () => void;
  /** Puts the scheduler into its first state, with the plan of the next run. */
  readonly restart: () => void;
}

/** Node.js may never free an ES module, so a new process takes over after these. */
const max = { runs: 1000, residentBytes: 400e6 };
/** Unwinds the stack of `process.exit`. */
const exitSignal = Symbol('process.exit');

export class WarmProcess {
  /** Called wherever the run may end. */
  onEnd: (() => void) | undefined;
  /** Asked when no code of the run is left to run. */
  waitsOnlyForExit: (() => boolean) | undefined;
  readonly #parts: WarmParts;
  readonly #leftovers: Leftovers;
  readonly #restoreProcess = rememberProcess();
  #state: 'running' | 'exiting' | 'over' | 'paused' = 'running';
  #hasObstacle = false;
  #isCutShort = false;
  #hasCalledExit = false;
  #code = 0;
  #runs = 1;

  /** Create it before the functions for files are replaced. */
  constructor(parts: WarmParts) {
    this.#parts = parts;
    // No write must be under way when a run ends.
    for (const stream of [process.stdout, process.stderr])
      ((Reflect.get(stream, '_handle') as Methods).setBlocking as Method).call(Reflect.get(stream, '_handle'), true);
    this.#leftovers = new Leftovers(parts.internals, (obstacle) => this.#noteObstacle(obstacle));
    beforeWrite(parts.internals, () => this.#stopLeftoverCode());
    intercept(process, 'exit', (exit, self, args) => this.#exit(() => Reflect.apply(exit, self, args), args));
    intercept(process, '_fatalException', (handle, self, args) => this.#crash(() => Reflect.apply(handle, self, args), args[0]));
    parts.timers.keepPending();
  }

  /** Whether {@link onEnd} will be called, however the run ends. */
  get seesEnd(): boolean {
    return this.#leftovers.isRemembered && !this.#hasObstacle;
  }

  /** To be called when the scheduler has started. */
  watch(): void {
    this.#leftovers.watch();
  }

  /** To be called when all built-ins are patched, and before any code of the program runs. */
  remember(): void {
    this.#leftovers.remember();
  }

  /** Returns whether the resource belongs to a run. */
  noteResource(type: string): boolean {
    if (this.#state !== 'paused') this.#leftovers.noteResource(type);
    return this.#state !== 'paused';
  }

  noteFileChange(path: string): void {
    this.#stopLeftoverCode();
    this.#leftovers.modules.noteFileChange(path);
  }

  /** `decideForProgram` is asked while a run goes on. */
  decide(decideForProgram: () => Decision): Decision {
    if (this.#state === 'paused') return { ...idle, keepsRunning: true } as Decision;
    if (this.#state === 'exiting') this.#finish(Number(process.exitCode ?? 0));
    if (this.#state === 'over') return { kind: 'run', run: () => this.#pause() };
    const decision = decideForProgram();
    if (this.#state !== 'running') return this.decide(decideForProgram);
    if (decision.kind === 'run' || decision.keepsRunning) return decision;
    if (this.#leftovers.listenersOf('beforeExit').length > 0) this.#noteObstacle(['feature', "process.on('beforeExit')"]);
    return this.#canEnd() ? { kind: 'run', run: () => this.#endIdle() } : decision;
  }

  /** Ends a run that would go on forever. Returns false if the process must end instead. */
  abandon(): boolean {
    if (!this.#canEnd()) return false;
    this.#isCutShort = true;
    this.#finish(1);
    return true;
  }

  #canEnd(): boolean {
    const { time, operations } = this.#parts;
    if (!time.isSkipping) this.#noteObstacle(['otherThread', '']);
    this.onEnd?.();
    return this.seesEnd && operations.inPool.size === 0;
  }

  #noteObstacle(obstacle: Obstacle): void {
    this.#exitIfOver();
    if (this.#hasObstacle || this.#state === 'paused') return;
    this.#hasObstacle = true;
    this.onEnd?.();
    // Even its first run can differ from a run in a new process, which loads some built-ins later.
    this.#parts.log.write(['warm']);
    this.#parts.log.write(['obstacle', obstacle]);
  }

  #endIdle(): void {
    if (process.exitCode === undefined && this.#leftovers.modules.isEntryPending) {
      process.exitCode = unsettledExitCode;
      writeSync(2, 'Warning: Detected unsettled top-level await\n');
    }
    this.#callExitListeners();
  }

  #exit(exitReally: () => unknown, args: readonly unknown[]): unknown {
    if (this.#state === 'running' && !this.#canEnd()) return exitReally();
    if (this.#state !== 'over' && args[0] !== undefined) process.exitCode = args[0] as number;
    this.#isCutShort = true;
    if (this.#state === 'running') {
      this.#hasCalledExit = true;
      this.#parts.onExit();
      this.#callExitListeners();
    } else if (this.#state === 'exiting') this.#finish(Number(process.exitCode ?? 0));
    throw exitSignal;
  }

  /** `handle`: Node's own reaction, which also repairs the stack of async resources if the error has a listener. */
  #crash(handle: () => unknown, error: unknown): unknown {
    if (this.#state === 'running') {
      const hasListener = ['uncaughtException', 'uncaughtExceptionMonitor'].some((name) => this.#leftovers.listenersOf(name).length > 0);
      if (!this.#canEnd() || hasListener) return handle();
      this.#isCutShort = true;
      process.exitCode = 1;
      this.#callExitListeners(`${inspect(error)}\n`);
    }
    if (this.#state === 'exiting') this.#finish(1);
    if (this.#state === 'paused') return handle();
    process.once('uncaughtException', () => {});
    return handle();
  }

  /** @param report - what Node.js would print afterwards */
  #callExitListeners(report = ''): void {
    this.#state = 'exiting';
    // Node.js then starts no further tick.
    Reflect.set(process, '_exiting', true);
    const code = Number(process.exitCode ?? 0);
    try {
      for (const listener of this.#leftovers.listenersOf('exit')) listener.call(process, code);
    } catch (error) {
      if (error === exitSignal) return;
      // Only a new process shows what Node.js makes of this error, and a search confirms each failure in one.
      process.exitCode = 1;
    }
    if (report !== '') writeSync(2, report);
    // At a regular end, Node.js still runs the microtasks of these listeners.
    if (this.#isCutShort) this.#finish(Number(process.exitCode ?? 0));
  }

  #finish(code: number): void {
    this.#code = code & 0xff;
    this.#state = 'over';
    Reflect.set(process, '_exiting', false);
    this.onEnd?.();
    this.#parts.log.write(['warm']);
    this.#parts.log.mute();
    this.#leftovers.removeListeners();
    if (this.#hasObstacle) this.#exitIfOver();
  }

  /** If that happens in the first run, it probably does so in each, and preparing further processes would only cost time. */
  #stopLeftoverCode(): void {
    if (this.#state === 'over' && this.#hasCalledExit && this.#runs === 1) this.#parts.log.close(['obstacle', ['afterExit', '']]);
    this.#exitIfOver();
  }

  #exitIfOver(): void {
    if (this.#state !== 'over') return;
    this.#state = 'paused';
    (Reflect.get(process, 'reallyExit') as (code: number) => void)(this.#code);
  }

  #pause(): void {
    const { folder, log, timers, operations } = this.#parts;
    const obstacle = this.#leftovers.remove();
    // A run that was cut short had no time to close its files, so the next process may stay longer.
    const isLasting = obstacle !== undefined && !(this.#isCutShort && obstacle[0] === 'openFile');
    if (isLasting) log.close(['obstacle', obstacle]);
    else log.close(this.waitsOnlyForExit?.() ? ['waitsOnlyForExit'] : undefined);
    const isWornOut = this.#runs === max.runs || process.memoryUsage.rss() > max.residentBytes;
    if (obstacle !== undefined || isWornOut || operations.inPool.size > 0) return this.#exitIfOver();

    timers.clearAll();
    operations.dropAll();
    this.#state = 'paused';
    pause(folder, { code: this.#code }, () => this.#runAgain());
  }

  #runAgain(): void {
    const { log, restart } = this.#parts;
    this.#restoreProcess();
    log.reopen();
    log.write(['warm']);
    restart();
    this.#runs++;
    this.#isCutShort = false;
    this.#state = 'running';
    runMain();
  }
}
