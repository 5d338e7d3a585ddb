// Work in the thread pool: files, compression, cryptography, name lookups and the compilation of WebAssembly.
//
// A file operation is a step of its own, during which nothing else runs. Otherwise the threads of the pool would decide its effect.

import { AsyncResource } from 'node:async_hooks';
import type { StepKind } from '../../model/schedule/stepKinds.ts';
import { findFileOfJob } from '../../tracer/base/fileJobs.ts';
import { intercept } from '../../tracer/base/patch.ts';
import { findOwner } from '../findOwner.ts';
import type { Internals, Methods } from '../internals.ts';
import type { LoopParts } from '../loop/phases.ts';
import type { Operation } from '../operations.ts';
import type { Resource, Resources } from './resources.ts';
import type { WholeFileJob, WholeFiles } from './wholeFiles.ts';

// Captured at startup, because the program may replace them.
const NativePromise = Promise;
const { then } = Promise.prototype;

const changesFile = /^(write|f(data)?sync|rename|ftruncate|copyFile|open)/i;
const takesDescriptor = /^(close|read(Buffers)?|write(Buffers?|String)|f[a-z]+)$/;

export class ThreadPool {
  readonly #internals: Internals;
  readonly #parts: LoopParts;
  readonly #resources: Resources;
  readonly #wholeFiles: WholeFiles | undefined;
  readonly #wrapped = new WeakSet<object>();

  /** @param wholeFiles - only for `explore --all` and its replays */
  constructor(internals: Internals, parts: LoopParts, resources: Resources, wholeFiles?: WholeFiles) {
    this.#wholeFiles = wholeFiles;
    this.#internals = internals;
    this.#parts = parts;
    this.#resources = resources;
  }

  install(): void {
    const { binding } = this.#internals;
    const files = binding('fs');
    const folders = binding('fs_dir');
    const names = binding('cares_wrap');
    const prototypeOf = (type: unknown): Methods => (type as Methods).prototype as Methods;
    for (const owner of [files, folders, prototypeOf(folders.DirHandle)]) {
      const methods = Object.getOwnPropertyNames(owner).filter((name) => /^[a-z]/.test(name) && name !== 'constructor');
      for (const name of methods) {
        const needsDescriptor = owner === files && takesDescriptor.test(name);
        const effect = owner === files ? name : `${name} of a folder`;
        intercept(owner, name, (call, self, args) => {
          const start = (): unknown => Reflect.apply(call, self, args);
          // Native code checks descriptors, and its error must reach the caller.
          if (needsDescriptor && !isDescriptor(args[0])) return start();
          return args.includes(files.kUsePromises)
            ? this.#promiseEffect(effect, start, args[0])
            : this.#callWithRequest(effect, args, start);
        });
      }
    }
    intercept(prototypeOf(files.FileHandle), 'close', (close, handle) => this.#promiseEffect('close', () => close.call(handle)));
    for (const name of ['getaddrinfo', 'getnameinfo']) {
      intercept(names, name, (lookup, self, args) => this.#startWork(args[0] as object, Reflect.apply(lookup, self, args)));
    }
    for (const name of ['compile', 'instantiate']) {
      intercept(Reflect.get(globalThis, 'WebAssembly') ?? {}, name, (compile, self, args) =>
        this.#holdResult(this.#parts.steps.startOperation('WebAssembly'), 'WebAssembly', Reflect.apply(compile, self, args)),
      );
    }
    this.#resources.onCreate((resource, known) => this.#wrapJob(resource, known));
  }

  /** A call with a callback has a request among its arguments. Any other call is synchronous. */
  #callWithRequest(name: string, args: readonly unknown[], start: () => unknown): unknown {
    const requests = args.map((value) => (typeof value === 'object' && value !== null ? this.#resources.get(value) : undefined));
    const request = requests.find((known) => known !== undefined);
    return request === undefined ? start() : this.#holdEffect(request.operation, name, start, args[0]);
  }

  #holdEffect(operation: Operation, name: string, start: () => unknown, file?: unknown): undefined {
    if (typeof file === 'string' || ArrayBuffer.isView(file)) operation.path = String(file);
    operation.fileCall = { name, file };
    const { context } = this.#internals;
    const { operations } = this.#parts;
    const saved = context.current();
    const run = (): void => {
      const outer = context.exchange(saved);
      operations.inPool.add(operation);
      start();
      context.exchange(outer);
    };
    operations.hold(operation, { kind: kindOfEffect(name), call: name, isChange: changesFile.test(name), run });
  }

  #promiseEffect(name: string, start: () => unknown, file?: unknown): Promise<unknown> {
    const operation = this.#parts.steps.startOperation(name);
    return this.#promiseLater(operation, 'FSREQPROMISE', (settleLater) =>
      this.#holdEffect(operation, name, () => settleLater(start), file),
    );
  }

  #holdResult(operation: Operation, type: string, result: unknown): Promise<unknown> {
    this.#parts.operations.inPool.add(operation);
    return this.#promiseLater(operation, type, (settleLater) => settleLater(() => result));
  }

  /**
   * Native code settles its promises itself, so the program gets another one. `begin` receives a function that holds the result of the
   * native promise. As in Node.js, it is delivered within an async resource, which a timeline shows as the cause.
   */
  #promiseLater(operation: Operation, type: string, begin: (settleLater: (start: () => unknown) => void) => void): Promise<unknown> {
    const scope = new AsyncResource(type, { requireManualDestroy: true });
    const hold = (settle: (result: unknown) => void) => (result: unknown) => {
      const run = (): void => {
        scope.runInAsyncScope(settle, undefined, result);
        scope.emitDestroy();
      };
      this.#parts.operations.hold(operation, { kind: 'completion', run });
    };
    return new NativePromise((resolve, reject) =>
      begin((start) => {
        try {
          Reflect.apply(then, start(), [hold(resolve), hold(reject)]);
        } catch (error) {
          hold(reject)(error);
        }
      }),
    );
  }

  /** `result`: of the call that has started it. */
  #startWork(resource: object, result: unknown): unknown {
    const operation = this.#resources.get(resource)?.operation;
    if (operation === undefined) return result;
    if (result instanceof NativePromise) return this.#holdResult(operation, 'CRYPTOJOB', result);
    // Anything else is an error code, or the result of a synchronous job.
    if (!result) this.#parts.operations.inPool.add(operation);
    return result;
  }

  /** Each class of jobs is wrapped when its first instance is created, because loading their bindings takes time. */
  #wrapJob(resource: object, { type, traits }: Resource): void {
    const name = type === 'ZLIB' ? 'write' : 'run';
    const owner = traits.source === 'pool' ? findOwner(resource, name) : null;
    if (owner === null || this.#wrapped.has(owner)) return;
    this.#wrapped.add(owner);
    intercept(owner, name, (run, job, args) => {
      const start = (): unknown => Reflect.apply(run, job, args);
      const known = this.#resources.get(job);
      if (known?.type !== 'FSREQCALLBACK') return this.#startWork(job, start());
      const path = findFileOfJob(job)?.path;
      const open = this.#wholeFiles?.split(known.operation, job as WholeFileJob, start);
      if (open !== undefined) return this.#holdEffect(known.operation, 'open', open, path);
      return this.#holdEffect(known.operation, job.constructor.name, start, path);
    });
  }
}

/** `name`: of a native function, or of a class such as `ReadFileJob`. */
function kindOfEffect(name: string): StepKind {
  if (/^open(FileHandle)?$/.test(name)) return 'open';
  if (/^read(Buffers|FileJob)?$/i.test(name)) return 'read';
  return /^write/i.test(name) ? 'write' : 'effect';
}

function isDescriptor(value: unknown): boolean {
  return typeof value === 'number' && value >= 0 && (value | 0) === value;
}
