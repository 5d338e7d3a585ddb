// Loads the native addon that maps files into memory.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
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
export interface Watchdog {
  startWatchdog(file: string, tracerFolder: string, origin: bigint): void;
  wakeWatchdog(): void;
  takeSamples(): string;
}

/** See `src/native/turns.c`. */
export interface TurnCounter {
  /**
   * Increments the 32-bit integer in `count` at the end of each turn of the event loop, until the thread ends.
   * @param onLongTurn - called before that, if the thread has worked for more than `longNs` in the turn
   * @returns a function that gives this time for the current turn; undefined if the turns can't be counted
   */
  countTurns(count: ArrayBuffer, longNs: number, onLongTurn: () => void): (() => number) | undefined;
}

/** CPU architectures on which the order of stores, which readers rely on, is known to hold. */
const supportedArchitectures: ReadonlySet<string> = new Set(['x64', 'arm64']);

/**
 * Loads the addon from the `native` folder next to the preload. Uses `process.dlopen` to keep it out of `require.cache`.
 * @returns undefined if there is no addon for this platform, or Node.js refuses addons (`--no-addons`, `--permission`)
 */
export function loadMapping(preload: string): (Mapping & Watchdog & TurnCounter) | undefined {
  const file = join(dirname(preload), 'native', `mapping-${process.platform}-${process.arch}.node`);
  if (!supportedArchitectures.has(process.arch) || !existsSync(file)) return undefined;
  try {
    const module = { exports: {} as Mapping & Watchdog & TurnCounter };
    process.dlopen(module, file);
    return module.exports;
  } catch {
    return undefined;
  }
}
