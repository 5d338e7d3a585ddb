// Names a scheduled thread, and writes its log.

import { constants } from 'node:fs';
import { join } from 'node:path';
import { type LogLine, logExtension } from '../model/schedule/contract.ts';
import { hashText } from '../model/schedule/random.ts';
import type { Internals } from './internals.ts';

/** The native functions, which neither the program's mocks nor the tracer see. */
interface NativeFiles {
  open(path: string, flags: number, mode: number): number;
  writeString(descriptor: number, text: string, position: null, encoding: string, request: undefined, context: object): number;
}

export interface ThreadLog {
  /** The same in every run, unless threads with the same `identity` start in another order. */
  readonly name: string;
  write(line: LogLine): void;
}

export function threadName(identity: string, ordinal: number): string {
  return `${hashText(identity).toString(36)}-${ordinal}`;
}

/** @param identity - what distinguishes this thread from the others of the run. @throws the Node.js system error */
export function openThreadLog({ binding }: Internals, folder: string, identity: string): ThreadLog {
  const files = binding('fs') as unknown as NativeFiles;
  const writeString = files.writeString.bind(files);
  for (let ordinal = 1; ; ordinal++) {
    const name = threadName(identity, ordinal);
    try {
      const descriptor = files.open(join(folder, name + logExtension), constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL, 0o600);
      return { name, write: (line) => writeString(descriptor, `${stringify(line)}\n`, null, 'utf8', undefined, {}) };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}

/** Captured at startup, because the program may replace it. */
const { stringify } = JSON;
