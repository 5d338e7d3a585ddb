// Worker threads. Their ports stay native, because what they carry can't be copied: after a post, all threads of the process look at theirs.

import { basename } from 'node:path';
import { isMainThread, MessagePort, parentPort, setEnvironmentData, type Worker, type WorkerOptions } from 'node:worker_threads';
import { type Membership, membershipVariable } from '../../model/schedule/lockstep.ts';
import { intercept, interceptNew } from '../../tracer/base/patch.ts';
import { withScheduler } from '../children/passOn.ts';
import { checkObject } from '../internals.ts';
import type { Operation } from '../operations.ts';
import { nameValue } from './messageNamer.ts';
import type { NativeHandle, World } from './world.ts';

interface WorkerHandle extends NativeHandle {
  readonly messagePort: object;
  stopThread(): void;
}

type WorkerClass = new (file: string | URL, options?: WorkerOptions) => Worker;

export class Workers {
  /** Whether the turn began because another thread has posted something. */
  isPolling = false;
  readonly #world: World;
  readonly #running = new Map<number, { readonly handle: WorkerHandle; readonly stop: () => void; isStopped: boolean }>();
  /** The ports on which Node.js itself talks to workers. */
  readonly #ownPorts = new WeakSet<Operation>();

  constructor(world: World) {
    this.#world = world;
    const threads = process.getBuiltinModule('node:worker_threads');
    interceptNew(threads, 'Worker', (Class, args, newTarget) => this.#construct(Class as WorkerClass, args, newTarget));
    for (const name of ['postMessage', 'close'])
      intercept(MessagePort.prototype, name, (call, port, args) => {
        if (this.hasOthers) world.line.tell({ kind: 'posted' });
        return Reflect.apply(call, port, args);
      });
  }

  /** Whether the process has other simulated threads. */
  get hasOthers(): boolean {
    return !isMainThread || this.#running.size > 0;
  }

  get keepsRunning(): boolean {
    const port = parentPort as Partial<NativeHandle> | null;
    return port?.hasRef?.() === true || [...this.#running.values()].some(({ handle }) => handle.hasRef());
  }

  /** Of a message that has arrived on a port. */
  latencyOf(operation: Operation, value: unknown): number {
    if (!this.isPolling || this.#ownPorts.has(operation)) return 0;
    return this.#world.line.ask('portMessage', { name: nameValue(value) || 'message' }).latencyMs;
  }

  /** The thread does nothing else until the real worker has ended. */
  awaitEnd(threadId: number): void {
    const worker = this.#running.get(threadId);
    if (worker === undefined) return;
    this.#running.delete(threadId);
    const { operation } = this.#world.resources.get(worker.handle)!;
    if (operation.held.length + operation.stepCount === 0) this.#world.parts.operations.inPool.add(operation);
    if (worker.isStopped) worker.stop();
  }

  #construct(Class: WorkerClass, [file, options]: unknown[], newTarget: unknown): Worker {
    const { line, member, resources, sites } = this.#world;
    // A loader that compiles a file in a worker waits for it synchronously.
    const isSimulated = !sites.isLoadingModule();
    const membership: Membership = { ...member.membership, traceMs: member.clock.read(), waitsForDebugger: false };
    setEnvironmentData(membershipVariable, isSimulated ? JSON.stringify(membership) : (undefined as never));
    const worker = Reflect.construct(
      Class,
      [file, withScheduler(options as WorkerOptions | undefined, { scheduler: membership.scheduler, variables: {} })],
      newTarget as WorkerClass,
    );
    if (!isSimulated) return worker;
    checkObject('Worker', worker);
    const { threadId } = worker;
    const handle = Reflect.get(
      worker,
      Object.getOwnPropertySymbols(worker).find(({ description }) => description === 'kHandle')!,
    ) as WorkerHandle;
    const entry = { handle, stop: handle.stopThread.bind(handle), isStopped: false };
    this.#running.set(threadId, entry);
    const ownPort = resources.get(handle.messagePort)?.operation;
    if (ownPort !== undefined) this.#ownPorts.add(ownPort);
    // The real one can't interrupt a thread that waits for its turn.
    handle.stopThread = () => {
      entry.isStopped = true;
      line.tell({ kind: 'stopWorker', threadId });
    };
    const { name, eval: isCode } = (options ?? {}) as WorkerOptions;
    line.tell({ kind: 'worker', threadId, name: name || (isCode ? 'worker' : basename(String(file))) });
    return worker;
  }
}
