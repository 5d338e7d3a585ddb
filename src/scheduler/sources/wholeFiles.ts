// Runs the jobs that read or write a whole file in two steps each, so that `explore --all` can put other operations in between.
//
//     WriteFileJob     opens the file, which creates or empties it       then writes the data and closes it
//     ReadFileJob      opens the file and takes its size                 then reads that many bytes and closes it
//
// Newer versions of Node.js make these system calls in one job of the thread pool, while its other threads go on. The native job never
// runs here, unless its first step shows that it has no second one.

import { AsyncResource } from 'node:async_hooks';
import fs from 'node:fs';
import { attempt } from '../../model/attempt.ts';
import type { ThreadSchedule } from '../../model/schedule/schedule.ts';
import type { StepKind } from '../../model/schedule/stepKinds.ts';
import { findFileOfJob, type JobFile } from '../../tracer/base/fileJobs.ts';
import { nextStepId, type Operation, type Operations } from '../operations.ts';
import { canSplitCopy, openRegularFile } from './fileCopies.ts';

export interface WholeFileJob {
  ondone(...results: unknown[]): void;
}

/** The second step of a job. `run` returns the arguments of the job's callback. */
interface Transfer {
  readonly kind: StepKind;
  /** The native function that it calls. */
  readonly call: string;
  readonly writtenBytes?: number;
  run(descriptor: number): readonly unknown[];
}

// Captured at startup, because the program may replace them.
const { fstatSync, readSync, writeSync, closeSync } = fs;
/** Node.js reads a larger file in several operations anyway. */
const maxReadBytes = 512 * 1024;

export class WholeFiles {
  readonly #operations: Operations;
  readonly #recordedOpens: ReadonlySet<string> | undefined;

  /** @param recorded - the schedule that is replayed. Its steps say which jobs were split. */
  constructor(operations: Operations, recorded: ThreadSchedule | undefined) {
    this.#operations = operations;
    this.#recordedOpens = recorded && new Set(recorded.steps.filter(({ kind }) => kind === 'open').map(({ id }) => id));
  }

  /** Whether this `copyFile` runs in the steps of fileCopies.ts. */
  splitsCopy(operation: Operation, mode: unknown): boolean {
    return canSplitCopy(mode) && this.#wasSplit(operation);
  }

  #wasSplit(operation: Operation): boolean {
    return this.#recordedOpens?.has(nextStepId(operation)) ?? true;
  }

  /** Returns the first step of a job, or undefined if the job is not split. `runNatively` runs the whole job. */
  split(operation: Operation, job: WholeFileJob, runNatively: () => unknown): (() => unknown) | undefined {
    const file = findFileOfJob(job);
    const isWrite = job.constructor.name === 'WriteFileJob';
    const usesOneFile = isWrite || job.constructor.name === 'ReadFileJob';
    if (file === undefined || !usesOneFile || !this.#wasSplit(operation)) return undefined;

    const scope = new AsyncResource('FSREQPROMISE', { requireManualDestroy: true });
    const complete = (results: readonly unknown[]): void => {
      scope.runInAsyncScope(job.ondone, job, ...results);
      scope.emitDestroy();
    };
    return () => {
      const descriptor = attempt(() => openRegularFile(file.path as string, file.flags, file.mode));
      // After an error, the job fails in the same way.
      if (descriptor === undefined) return runNatively();
      const transfer = isWrite ? planWrite(file) : planRead(descriptor);
      if (transfer !== undefined) return this.#holdTransfer(operation, descriptor, transfer, complete);
      closeSync(descriptor);
      return runNatively();
    };
  }

  #holdTransfer(operation: Operation, descriptor: number, transfer: Transfer, complete: (results: readonly unknown[]) => void): void {
    const { kind, call, writtenBytes } = transfer;
    const run = (): void => {
      const results = runAndClose(transfer, descriptor);
      this.#operations.hold(operation, { kind: 'completion', run: () => complete(results) });
    };
    operation.fileCall = { name: call, file: descriptor, writtenBytes };
    this.#operations.hold(operation, { kind, call, isChange: kind === 'write', run, discard: () => closeSync(descriptor) });
  }
}

function planWrite({ data, encoding }: JobFile): Transfer {
  const run = (descriptor: number): readonly unknown[] => {
    const bytes = bytesOf(data!, encoding);
    for (let written = 0; written < bytes.byteLength;) written += writeSync(descriptor, bytes, written);
    return [null];
  };
  return { kind: 'write', call: 'writeBuffer', writtenBytes: Buffer.byteLength(data!, encoding), run };
}

/** A text gets a buffer of its own, because `Buffer.from` would share one with the program. */
function bytesOf(data: string | NodeJS.ArrayBufferView, encoding: BufferEncoding | undefined): NodeJS.ArrayBufferView {
  return typeof data === 'string' ? new Uint8Array(Buffer.from(data, encoding)) : data;
}

/** Undefined if the job only opens the file, and leaves the reading to further operations. */
function planRead(opened: number): Transfer | undefined {
  const { size } = fstatSync(opened);
  if (size === 0 || size > maxReadBytes) return undefined;

  const run = (descriptor: number): readonly unknown[] => {
    const buffer = Buffer.alloc(size);
    const length = readSync(descriptor, buffer, 0, size, null);
    return [null, buffer.subarray(0, length), -1, size];
  };
  return { kind: 'read', call: 'read', run };
}

function runAndClose(transfer: Transfer, descriptor: number): readonly unknown[] {
  try {
    return transfer.run(descriptor);
  } catch (error) {
    return [error];
  } finally {
    closeSync(descriptor);
  }
}
