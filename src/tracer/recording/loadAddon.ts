// Loads the native addon for this platform, if there is one and it passes its self-test.

import { existsSync } from 'node:fs';
import { dirname, toNamespacedPath } from 'node:path';
import { threadId } from 'node:worker_threads';
import { join } from '../base/joinPath.ts';
import { closeSync, openSync, readSync } from '../base/originalFs.ts';
import type { Addon } from './mapping.ts';
import { passesSelfTest } from './selfTest.ts';

/** Has neither field if there is no addon for this platform, or Node.js refuses addons (`--no-addons`, `--permission`). */
export interface LoadedAddon {
  readonly addon?: Addon;
  /** A sentence for the trace. */
  readonly failure?: string;
}

/** CPU architectures on which the order of stores, which readers rely on, is known to hold. */
const supportedArchitectures: ReadonlySet<string> = new Set(['x64', 'arm64']);
/** An ELF executable names its dynamic linker after its program headers, which are shorter. */
const elfStartBytes = 4096;

/**
 * Loads the addon from the `native` folder next to the preload. Uses `process.dlopen` to keep it out of `require.cache`. Never throws.
 * @param runFolder - gets the file of the self-test for a moment
 */
export function loadAddon(preload: string, runFolder: string): LoadedAddon {
  const libc = process.platform === 'linux' && usesMusl(process.execPath) ? '-musl' : '';
  const file = join(dirname(preload), 'native', `mapping-${process.platform}-${process.arch}${libc}.node`);
  try {
    if (!supportedArchitectures.has(process.arch) || !existsSync(file)) return {};
    const module = { exports: {} as Addon };
    process.dlopen(module, toNamespacedPath(file));
    const native = module.exports;
    // Without the prefix of a namespace, Windows opens no path of more than 260 characters.
    const addon: Addon = { ...native, open: (path, flags) => native.open(toNamespacedPath(path), flags) };
    const isWorking = passesSelfTest(addon, join(runFolder, `${process.pid}-${threadId}.selftest`));
    return isWorking ? { addon } : { failure: describeFailure('failed its self-test') };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ERR_DLOPEN_DISABLED' || code === 'ERR_ACCESS_DENIED') return {};
    return { failure: describeFailure(`could not be loaded (${message.split(/\r?\n/, 1)[0]})`) };
  }
}

function describeFailure(reason: string): string {
  return `The native addon was not used because it ${reason}. Records were buffered, and stalls have no lines.`;
}

/** Reads which dynamic linker an executable has. A machine can have both C libraries, and `process.report` takes milliseconds. */
export function usesMusl(executable: string): boolean {
  try {
    const descriptor = openSync(executable, 'r');
    try {
      const start = Buffer.from(new ArrayBuffer(elfStartBytes));
      readSync(descriptor, start, 0, elfStartBytes, 0);
      return start.includes('/ld-musl-', 0, 'latin1');
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return false;
  }
}
