// Finds the file of a native job, in which newer versions of Node.js read or write a whole file, or copy a whole folder.
//
// A job gets its path in its constructor and does not show it. `node:fs/promises` looks the constructor up at each call, so it can be
// replaced. `node:fs` took it before any preload ran, so there the arguments come from the call of `readFile` or `writeFile` in progress.

import { constants } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { attempt } from '../../model/attempt.ts';
import type { Part } from './guard.ts';
import { defineProperty } from './intrinsics.ts';
import { interceptNew, observe } from './patch.ts';
import { dataProperty } from './properties.ts';

export interface JobFile {
  /** A string or a buffer. For a copy, this is the destination. */
  readonly path: unknown;
  /** As for `open`. */
  readonly flags: number;
  /** These three belong to a write, and are as `writeFile` takes them. */
  readonly data?: string | NodeJS.ArrayBufferView | undefined;
  readonly encoding?: BufferEncoding | undefined;
  readonly mode?: number | string | undefined;
}

const { O_APPEND, O_CREAT, O_EXCL, O_RDWR, O_SYNC = 0, O_TRUNC, O_WRONLY } = constants;
/** The tracer and the scheduler share this key, because the scheduler runs a job when the call that created it is over. */
const fileKey = Symbol.for('trace-concurrency.jobFile');
let callInProgress: JobFile | undefined;

/** Call it once, before the program can keep the functions of `node:fs`. */
export function followFileJobs(part: Part, binding: object): void {
  followConstructor(binding, 'ReadFileJob', 0);
  followConstructor(binding, 'WriteFileJob', 0);
  followConstructor(binding, 'CpDirJob', 1);
  if ('ReadFileJob' in binding) followCalls(part, 'readFile', 1, 'r');
  if ('WriteFileJob' in binding) followCalls(part, 'writeFile', 2, 'w');
}

/** Ask before the call that created the job returns. Undefined if the program has bypassed {@link followFileJobs}. */
export function findFileOfJob(job: object): JobFile | undefined {
  if (callInProgress !== undefined && !(fileKey in job)) {
    defineProperty(job, fileKey, { value: callInProgress });
    callInProgress = undefined;
  }
  return dataProperty(job, fileKey) as JobFile | undefined;
}

/** As {@link findFileOfJob}. @throws TypeError if the file is unknown */
export function fileOfJob(job: object): JobFile {
  const file = findFileOfJob(job);
  if (file === undefined) throw new TypeError('The program used a copy of fs.readFile or fs.writeFile whose calls are not observed.');
  return file;
}

function followConstructor(binding: object, name: string, pathAt: number): void {
  interceptNew(binding, name, (Job, args) => {
    const job = new Job(...args);
    const flags = typeof args[1] === 'number' ? args[1] : 0;
    const written = name === 'WriteFileJob' ? { mode: args[2], data: args[3] } : undefined;
    defineProperty(job, fileKey, { value: { path: args[pathAt], flags, ...written } });
    return job;
  });
}

function followCalls(part: Part, name: string, optionsAt: number, defaultFlag: string): void {
  observe(part, process.getBuiltinModule('node:fs'), name, {
    raisesLimit: true,
    before(_self, args) {
      const options = args[optionsAt];
      const flags = flagsOf(dataProperty(options, 'flag') || defaultFlag);
      const written = name === 'writeFile' ? describeWrite(args[1], options) : undefined;
      callInProgress = { path: pathOf(args[0]), flags, ...written };
    },
    after() {
      callInProgress = undefined;
    },
  });
}

function describeWrite(data: unknown, options: unknown): Partial<JobFile> {
  const encoding = typeof options === 'string' ? options : dataProperty(options, 'encoding');
  return { data, encoding: encoding || undefined, mode: dataProperty(options, 'mode') } as Partial<JobFile>;
}

function pathOf(file: unknown): unknown {
  if (typeof file !== 'object' || ArrayBuffer.isView(file)) return file;
  return attempt(() => fileURLToPath(file as URL));
}

/** Converts a flag such as `wx` or `a+`. Node.js rejects an invalid one before it creates a job. */
function flagsOf(flag: unknown): number {
  if (typeof flag !== 'string') return typeof flag === 'number' ? flag : 0;
  let flags = 0;
  if (flag.includes('w')) flags |= O_CREAT | O_WRONLY | O_TRUNC;
  if (flag.includes('a')) flags |= O_CREAT | O_WRONLY | O_APPEND;
  if (flag.includes('x')) flags |= O_EXCL;
  if (flag.includes('s')) flags |= O_SYNC;
  return flag.includes('+') ? (flags & ~O_WRONLY) | O_RDWR : flags;
}
