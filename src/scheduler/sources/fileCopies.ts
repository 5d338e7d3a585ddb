// Runs `copyFile` in the three steps of libuv, so that `explore --all` can put other operations in between.
//
//     opens the source and takes its size        opens the destination and empties it        copies that many bytes

import fs from 'node:fs';
import { attempt } from '../../model/attempt.ts';
import type { StepKind } from '../../model/schedule/stepKinds.ts';
import type { Operation } from '../operations.ts';

/** The native call that the program has made. */
export interface CopyCall {
  readonly from: string;
  readonly to: string;
  readonly mode: number;
  /** Makes the whole call, and completes it. After an error in a step, it fails in the same way. */
  runNatively(): void;
  /** Closes the descriptor, and completes the call. */
  finish(descriptor: number): void;
  /** Holds a further step. `discard` is called instead of `run` if the run ends first. */
  hold(kind: StepKind, run: () => void, discard: () => void): void;
}

// Captured at startup, because the program may replace them.
const { statSync, openSync, fstatSync, fchmodSync, ftruncateSync, readSync, writeSync, closeSync } = fs;
const { O_CREAT, O_EXCL, O_RDONLY, O_WRONLY, COPYFILE_EXCL, COPYFILE_FICLONE } = fs.constants;
const chunkBytes = 1 << 20;

/** A forced clone, and the copy of Windows, are other system calls. */
export function canSplitCopy(mode: unknown): boolean {
  return process.platform !== 'win32' && (Number(mode ?? 0) & ~(COPYFILE_EXCL | COPYFILE_FICLONE)) === 0;
}

/** Runs the first step. */
export function startCopy(operation: Operation, call: CopyCall): void {
  const source = attempt(() => openRegularFile(call.from, O_RDONLY));
  if (source === undefined) return call.runNatively();
  const stats = fstatSync(source);

  const openDestination = (): void => {
    const target = attempt(() => openEmptied(call, stats));
    if (target === undefined) {
      closeSync(source);
      return call.runNatively();
    }
    const closeBoth = (): void => {
      closeSync(source);
      closeSync(target);
    };
    const transfer = (): void => {
      if (attempt(() => copyBytes(source, target, stats.size)) === undefined) {
        closeBoth();
        return call.runNatively();
      }
      closeSync(source);
      call.finish(target);
    };
    operation.fileCall = { name: 'copyFile', file: target, writtenBytes: stats.size };
    call.hold('write', transfer, closeBoth);
  };
  operation.fileCall = { name: 'open', file: call.to, usesOtherFiles: true };
  call.hold('open', openDestination, () => closeSync(source));
}

/** Returns undefined for anything else, such as a named pipe, whose opening would block this thread. */
export function openRegularFile(path: string, flags: number, mode?: fs.Mode): number | undefined {
  const isRegular = statSync(path, { throwIfNoEntry: false })?.isFile() ?? true;
  return isRegular ? openSync(path, flags, mode) : undefined;
}

/** Returns undefined also if the destination is the source, which libuv leaves as it is. */
function openEmptied({ to, mode }: CopyCall, source: fs.Stats): number | undefined {
  const target = openRegularFile(to, O_WRONLY | O_CREAT | (mode & COPYFILE_EXCL ? O_EXCL : 0), source.mode);
  if (target === undefined) return undefined;
  const { dev, ino } = fstatSync(target);
  if (dev === source.dev && ino === source.ino) return void closeSync(target);
  ftruncateSync(target, 0);
  attempt(() => fchmodSync(target, source.mode));
  return target;
}

/** Returns the number of bytes, which is smaller than `size` if the source has shrunk. */
function copyBytes(source: number, target: number, size: number): number {
  const buffer = Buffer.alloc(Math.min(size, chunkBytes));
  let copied = 0;
  while (copied < size) {
    const length = readSync(source, buffer, 0, Math.min(buffer.length, size - copied), copied);
    if (length === 0) break;
    copied += writeSync(target, buffer, 0, length, copied);
  }
  return copied;
}
