// Names a scheduled thread, and writes its log.

import { constants } from 'node:fs';
import { join } from 'node:path';
import { type LogLine, logExtension } from '../model/schedule/contract.ts';
import { hashText } from '../model/schedule/random.ts';
import type { Internals } from './internals.ts';

/** The native functions, which neither the program's mocks nor the tracer see. */
interface NativeFiles {
  open(path: string, flags: number, mode: number): number;
  close(descriptor: number): void;
  writeString(descriptor: number, text: string, position: null, encoding: string, request: undefined, context: object): number;
}

export interface ThreadLog {
  /** The same in every run, unless threads with the same `identity` start in another order. */
  readonly name: string;
  write(line: LogLine): void;
}

/** A warm process has one file for each run. */
export interface OwnThreadLog extends ThreadLog {
  /** Drops all further lines of this run, except the one given to `close`. */
  mute(): void;
  close(lastLine?: LogLine): void;
  reopen(): void;
}

export function threadName(identity: string, ordinal: number): string {
  return `${hashText(identity).toString(36)}-${ordinal}`;
}

/** @param identity - what distinguishes this thread from the others of the run. @throws the Node.js system error */
export function openThreadLog({ binding }: Internals, folder: string, identity: string): OwnThreadLog {
  const files = binding('fs') as unknown as NativeFiles;
  const writeString = files.writeString.bind(files);
  const open = files.open.bind(files);
  const close = files.close.bind(files);
  for (let ordinal = 1; ; ordinal++) {
    const name = threadName(identity, ordinal);
    const create = (): number => open(join(folder, name + logExtension), constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL, 0o600);
    try {
      let descriptor = create();
      let isMuted = false;
      const write = (line: LogLine): number => writeString(descriptor, `${stringify(line)}\n`, null, 'utf8', undefined, {});
      return {
        name,
        write: (line) => isMuted || write(line),
        mute() {
          isMuted = true;
        },
        close(lastLine) {
          if (lastLine !== undefined) write(lastLine);
          close(descriptor);
        },
        reopen() {
          descriptor = create();
          isMuted = false;
        },
      };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}

/** Captured at startup, because the program may replace it. */
const { stringify } = JSON;
