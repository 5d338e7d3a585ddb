// The functions of the native addon, which maps files into memory.

import type { Descriptors } from './openSegment.ts';

/**
 * All functions throw an `Error` whose message is the system's error text. The files that `open` returns have high descriptors, so that
 * those of the program's files stay the same, and are closed when the thread ends.
 */
export interface Mapping extends Descriptors {
  /** Returns address space for {@link map}. All lengths and offsets are multiples of 64 KiB. */
  reserve(length: number): ArrayBuffer;
  /** Maps a part of the file, which grows as needed, at the start of `memory`. If that fails, `memory` is unchanged. */
  map(memory: ArrayBuffer, descriptor: number, start: number, length: number): void;
  /** Replaces the pages of the file by zeros. */
  unmap(memory: ArrayBuffer): void;
}

/** See `src/native/watchdog.c`. */
interface Watchdog {
  startWatchdog(file: string, tracerFolder: string, origin: bigint, included: string): void;
  wakeWatchdog(): void;
  takeSamples(): string;
  takeTickSamples(): string;
}

/** See `src/native/turns.c` and `ticks.c`. */
export interface TurnCounter {
  /**
   * Increments the 32-bit integer in `count` at the end of each turn of the event loop, until the thread ends.
   * @param onLongTurn - called before that, if the thread has worked for more than `longNs` in the turn
   * @returns a function that gives this time for the current turn; undefined if the turns can't be counted
   */
  countTurns(count: ArrayBuffer, longNs: number, onLongTurn: () => void): (() => number) | undefined;
  /**
   * Starts a thread that increments the 32-bit integer in `count` at most `tickNs` after each call of the result. Without calls, it sleeps.
   * @returns undefined if there can be no further thread
   */
  startTicks(count: ArrayBuffer, tickNs: number): (() => void) | undefined;
}

/** See `src/native/posix/stops.c`. */
export interface StopWatcher {
  /**
   * Only for the main thread, before the program has added a listener for a signal.
   * @param onSignal - called between two callbacks. For a stop, it is called only if the signal has found the thread idle, and the signal then ends the
   * process. `sender`: its pid; 0 for a terminal
   * @param parent - a pid whose signals take effect at once, or 0
   * @param maxDelayMs - how long after a stop the process ends at the latest
   * @returns a function that says which signals to catch from now on; undefined on Windows
   */
  watchStops(
    onSignal: (isStop: boolean, sender: number) => void,
    parent: number,
    maxDelayMs: number,
  ): ((stops: boolean, requests: boolean) => void) | undefined;
}

/** See `src/native/threadTimes.c`. The times are those of the calling thread, in nanoseconds. */
export interface ThreadTimes {
  /** To be called at the start of a turn. Reads the times, unless the last reading is recent. {@link TurnCounter} does so too. */
  refreshTimes(): void;
  /** Writes two 64-bit floats: how long the thread has waited for a CPU since the last reading, and how long it has slept. 0 if unknown. */
  takeTimes(result: ArrayBuffer): void;
  /** Only for the main thread. */
  watchContinues(): void;
  /** The time since the process last got SIGCONT; undefined if it never did. */
  sinceContinued(): number | undefined;
  /** How much of the time since the thread's last call the machine has slept; undefined if it has not, or if the clock stood still too. */
  takeSleep(): number | undefined;
}

export type Addon = Mapping & Watchdog & TurnCounter & StopWatcher & ThreadTimes;
