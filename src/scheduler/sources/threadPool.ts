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
import type { FileCall, Operation } from '../operations.ts';
import { type CopyCall, startCopy } from './fileCopies.ts';
import type { Resource, Resources } from './resources.ts';
import type { WholeFileJob, WholeFiles } from './wholeFiles.ts';

// Captured at startup, because the program may replace them.
const NativePromise = Promise;
const { then } = Promise.prototype;

const changesFile = /^(write|f(data)?sync|rename|ftruncate|copyFile|open)/i;
const takesDescriptor = /^(close|read(Buffers)?|write(Buffers?|String)|f[a-z]+)$/;

/** Makes a native call that completes the program's call: with its request, or by returning a promise for its result. */
type Complete = (start: () => unknown) => void;

export class ThreadPool {
  readonly #internals: Internals;
  readonly #parts: LoopParts;
  readonly #resources: Resources;
  readonly #wholeFiles: WholeFiles | undefined;
  readonly #wrapped = new WeakSet<object>();
  /** The native `close`, whose calls are not held. */
  readonly #close: (descriptor: number, request: unknown) => unknown;

  /** @param wholeFiles - only for `explore --all` and its replays */
  constructor(internals: Internals, parts: LoopParts, resources: Resources, wholeFiles?: WholeFiles) {
    this.#wholeFiles = wholeFiles;
    this.#internals = internals;
    this.#parts = parts;
    this.#resources = resources;
    this.#close = (internals.binding('fs').close as (descriptor: number, request: unknown) => unknown).bind(internals.binding('fs'));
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
          const fileCall = { name: effect, file: args[0], args };
          return args.includes(files.kUsePromises) ? this.#promiseEffect(fileCall, start) : this.#callWithRequest(fileCall, start);
        });
      }
    }
    intercept(prototypeOf(files.FileHandle), 'close', (close, handle) =>
      this.#promiseEffect({ name: 'close', file: undefined }, () => close.call(handle)),
    );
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
  #callWithRequest(call: FileCall, start: () => unknown): unknown {
    const requests = call.args!.map((value) => (typeof value === 'object' && value !== null ? this.#resources.get(value) : undefined));
    const request = requests.find((known) => known !== undefined);
    return request === undefined ? start() : this.#holdCall(request.operation, call, start, (native) => native());
  }

  #holdCall(operation: Operation, call: FileCall, start: () => unknown, complete: Complete): undefined {
    const [from, to, mode, request] = call.args ?? [];
    const runNatively = (): void => complete(start);
    if (call.name !== 'copyFile' || !this.#wholeFiles?.splitsCopy(operation, mode)) return this.#holdEffect(operation, call, runNatively);

    const { operations } = this.#parts;
    const copy: CopyCall = {
      from: from as string,
      to: to as string,
      mode: Number(mode ?? 0),
      runNatively,
      // Both native functions have an empty result.
      finish: (descriptor) => complete(() => this.#close(descriptor, request)),
      hold: (kind, run, discard) => operations.hold(operation, { kind, call: 'copyFile', isChange: true, run: inPool(run), discard }),
    };
    const inPool = this.#enterPoolLater(operation);
    return this.#holdEffect(operation, { name: 'open', file: from, usesOtherFiles: true }, () => startCopy(operation, copy));
  }

  #holdEffect(operation: Operation, call: FileCall, start: () => unknown): undefined {
    const { name, file } = call;
    if (typeof file === 'string' || ArrayBuffer.isView(file)) operation.path = String(file);
    operation.fileCall = call;
    const run = this.#enterPoolLater(operation)(start);
    this.#parts.operations.hold(operation, { kind: kindOfEffect(name), call: name, isChange: changesFile.test(name), run });
  }

  /** Returns a function that wraps a step of the operation, so that it runs in the current async context and is then waited for. */
  #enterPoolLater(operation: Operation): (step: () => unknown) => () => void {
    const { context } = this.#internals;
    const saved = context.current();
    return (step) => () => {
      const outer = context.exchange(saved);
      this.#parts.operations.inPool.add(operation);
      step();
      context.exchange(outer);
    };
  }

  #promiseEffect(call: FileCall, start: () => unknown): Promise<unknown> {
    const operation = this.#parts.steps.startOperation(call.name);
    return this.#promiseLater(operation, 'FSREQPROMISE', (settleLater) => this.#holdCall(operation, call, start, settleLater));
  }

  #holdResult(operation: Operation, type: string, result: unknown): Promise<unknown> {
    this.#parts.operations.inPool.add(operation);
    return this.#promiseLater(operation, type, (settleLater) => settleLater(() => result));
  }

  /**
   * Native code settles its promises itself, so the program gets another one. `begin` receives a function that holds the result of the
   * native promise. As in Node.js, it is delivered within an async resource, which a timeline shows as the cause.
   */
  #promiseLater(operation: Operation, type: string, begin: (settleLater: Complete) => void): Promise<unknown> {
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
      if (open !== undefined) return this.#holdEffect(known.operation, { name: 'open', file: path }, open);
      return this.#holdEffect(known.operation, { name: job.constructor.name, file: path }, start);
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
