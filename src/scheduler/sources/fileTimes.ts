// Reports the times of files that this thread has changed in virtual time. Otherwise a new lock file or cache entry would look stale.

import { fileOfJob } from '../../tracer/base/fileJobs.ts';
import { intercept, type Method } from '../../tracer/base/patch.ts';
import type { Internals, Methods } from '../internals.ts';

type Stats = Float64Array | BigInt64Array;

/** Positions in the result of the native `stat`. Each time is followed by its nanoseconds. */
const fields = { inode: 7, accessed: 10, modified: 12, changed: 14, created: 16 } as const;
/** The functions that may change a file, with the position of its path or descriptor among their arguments. */
const writers = {
  open: 0,
  openFileHandle: 0,
  mkdir: 0,
  copyFile: 1,
  ftruncate: 0,
  writeBuffer: 0,
  writeBuffers: 0,
  writeString: 0,
  writeFileUtf8: 0,
};
/** After these, a file can't be found by the same path or descriptor, or has another time. */
const others = ['close', 'rename', 'utimes', 'futimes'];
/** The times of files come from a coarser clock. */
const toleranceMs = 20;
const realDateNow = Date.now;
const { then } = Promise.prototype;

export class FileTimes {
  /** Gets the times in each result of `stat`, as the program sees them. */
  onTimes: ((timesMs: readonly number[]) => void) | undefined;
  readonly #stat: Method;
  readonly #fstat: Method;
  /** Virtual times, by inode and real time. */
  readonly #times = new Map<string, number>();
  /** It is examined before the next call, because it may still be running. File operations never overlap. */
  #lastWrite: { readonly file: unknown; readonly atMs: number; readonly atRealMs: number } | undefined;

  /** Create this before operations are held, so that it sees them when they take place. */
  constructor({ binding }: Internals, now: () => number) {
    const files = binding('fs');
    [this.#stat, this.#fstat] = [(files.stat as Method).bind(files), (files.fstat as Method).bind(files)];
    const watch = (owner: object, name: string, findFile?: (self: object, args: unknown[]) => unknown): void =>
      void intercept(owner, name, (call, self, args) => {
        const file = findFile?.(self, args);
        if (file !== this.#lastWrite?.file) this.#examineLastWrite();
        // `open` has flags, and none are set for reading.
        if (file !== undefined && !(name.startsWith('open') && args[1] === 0))
          this.#lastWrite = { file, atMs: now(), atRealMs: realDateNow() };
        return Reflect.apply(call, self, args);
      });
    const prototypeOf = (name: string): object => ((files[name] as Methods | undefined)?.prototype as object | undefined) ?? {};
    for (const [name, fileAt] of Object.entries(writers)) watch(files, name, (_self, args) => args[fileAt]);
    for (const name of others) watch(files, name);
    watch(prototypeOf('FileHandle'), 'close');
    watch(prototypeOf('WriteFileJob'), 'run', (job) => fileOfJob(job).path);
    for (const name of ['stat', 'lstat', 'fstat']) intercept(files, name, (stat, self, args) => this.#callStat(stat, self, args));
  }

  /** For the next run of a warm process. */
  restart(): void {
    this.#times.clear();
    this.#lastWrite = undefined;
  }

  #examineLastWrite(): void {
    if (this.#lastWrite === undefined) return;
    const { file, atMs, atRealMs } = this.#lastWrite;
    this.#lastWrite = undefined;
    try {
      const stats = (typeof file === 'number' ? this.#fstat : this.#stat)(file, false, undefined, false) as Stats | undefined;
      if (stats === undefined || timeOf(stats, fields.modified) < atRealMs - toleranceMs) return;
      this.#times.set(keyOf(stats, fields.modified), atMs);
      const created = keyOf(stats, fields.created);
      if (!this.#times.has(created) && timeOf(stats, fields.created) >= atRealMs - toleranceMs) this.#times.set(created, atMs);
    } catch {
      // The write has failed too.
    }
  }

  #callStat(stat: Method, self: object, args: unknown[]): unknown {
    this.#examineLastWrite();
    const request = args[2] as { oncomplete?: Method } | undefined;
    if (request?.oncomplete !== undefined) {
      intercept(request, 'oncomplete', (complete, _request, [error, stats]) => complete.call(request, error, this.#translate(stats)));
    }
    const result = Reflect.apply(stat, self, args);
    return result instanceof Promise ? Reflect.apply(then, result, [(stats: unknown) => this.#translate(stats)]) : this.#translate(result);
  }

  #translate(result: unknown): unknown {
    if (!(result instanceof Float64Array || result instanceof BigInt64Array)) return result;
    const convert = result instanceof Float64Array ? Number : BigInt;
    for (const field of [fields.modified, fields.changed, fields.created]) {
      const ms = this.#times.get(keyOf(result, field));
      if (ms !== undefined) Object.assign(result, { [field]: convert(Math.floor(ms / 1000)), [field + 1]: convert((ms % 1000) * 1e6) });
    }
    this.onTimes?.([fields.accessed, fields.modified, fields.changed, fields.created].map((field) => timeOf(result, field)));
    return result;
  }
}

function timeOf(stats: Stats, field: number): number {
  return Number(stats[field]) * 1000 + Number(stats[field + 1]) / 1e6;
}

function keyOf(stats: Stats, field: number): string {
  return `${stats[fields.inode]} ${stats[field]} ${stats[field + 1]}`;
}
