// The source of the events of worker threads. It records their start and exit, and passes the preload and the launch contract to them.

import { basename } from 'node:path';
import { setEnvironmentData, threadId, type Worker } from 'node:worker_threads';
import { type LaunchContract, launchVariable } from '../../model/contract/launch.ts';
import { withPreload } from '../../model/contract/nodeOptions.ts';
import { maskName, maskText } from '../../model/texts/secrets.ts';
import type { StdioStream } from '../../model/wire/nodePorts.ts';
import { guarded, subscribe } from '../base/guard.ts';
import { isReadable } from '../base/isReadable.ts';
import type { Class } from '../base/namedClasses.ts';
import { workerThreads } from '../base/nodeModules.ts';
import { interceptNew, observe, observeInstance } from '../base/patch.ts';
import { dataProperty, getSymbolProperty } from '../base/properties.ts';
import type { WorkerLaunch } from '../base/takeLaunch.ts';
import type { Recorder } from '../recording/recorder.ts';
import { createWorkerSegment } from '../recording/workerSegment.ts';
import { dataPipesOf } from './dataPipes.ts';
import type { Feature, Tracer } from './feature.ts';
import { sharedBuffersOf } from './sharedMemory.ts';
import { topicOf } from './topics.ts';

interface WorkerOptions {
  readonly eval?: unknown;
  readonly env?: unknown;
  readonly execArgv?: unknown;
  readonly name?: unknown;
  readonly resourceLimits?: { readonly stackSizeMb?: unknown } | null;
}

/** Node.js reserves 192 KB of a worker's stack, and the tracer needs 56 KB above the frames of the program. It fails at 0.3 MB. */
const minStackMb = 0.4;

interface WorkerInternals {
  readonly threadId: number;
}

/** Saves looking for the port of a worker that still runs, at each message. */
const endedWorkers = new WeakSet<object>();

const isDisposed = (worker: object): boolean => getSymbolProperty(worker, 'kPublicPort') === null;

export const workerSource: Feature = { name: 'workers', level: 'watch', start: installWorkerThreads };

/**
 * Patches the `Worker` class. A worker inherits the options of its parent, including the preload, unless it gets its own
 * environment or `execArgv`. Node.js then parses NODE_OPTIONS again in the constructor, from the worker's environment or that of
 * this process. The contract is passed as environment data, which changes neither environment nor `execArgv`.
 */
function installWorkerThreads(tracer: Tracer): void {
  const construct = createConstructor(tracer);
  observe('workers', workerThreads.Worker.prototype, 'postMessage', {
    after: (worker, args) => endedWorkers.has(worker) && isDisposed(worker) && topicOf('postedToEndedWorker').publish(worker, args[0]),
    raisesLimit: true,
    needsFullDetail: true,
  });
  interceptNew(workerThreads, 'Worker', (original, args, newTarget) => {
    // The options of a process that was attached to don't have the preload, so its workers can't inherit it.
    const worker = (tracer.isAttached ? Reflect.construct(original, args, newTarget) : construct(original, args, newTarget)) as Worker;
    topicOf('workerCreated').publish(worker, args[1]);
    return worker;
  });
  // With `--experimental-web-worker`. Node.js creates its thread without the class above.
  interceptNew(globalThis, 'Worker', (original, args, newTarget) => {
    const worker = untracedWorker(() => Reflect.construct(original, args, newTarget) as object);
    tracer.recorder.noteLoss(
      'A Web Worker was not traced, so its code and messages were not checked. To trace it, use node:worker_threads.',
    );
    return worker;
  });
  if (tracer.contract.takesHeapSnapshot === true && workerThreads.isMainThread)
    subscribe('workers', 'worker_threads', ({ worker }) => topicOf('threadConstructed').publish(worker as Worker));
}

/** The streams that these worker options pass to the creator. Node forwards the others to the streams of the process. */
export function requestedStdio(options: unknown): readonly StdioStream[] {
  return (['stdin', 'stdout', 'stderr'] as const).filter((name) => Boolean(dataProperty(options, name)));
}

function createConstructor(tracer: Tracer): (original: Class, args: unknown[], newTarget: Class) => object {
  const { recorder, contract, loading } = tracer;
  const memoryFlag = sharedBuffersOf(tracer)?.flag;
  const contractText = JSON.stringify(contract);
  return (original, args, newTarget) => {
    if (recorder.isSuppressed) return untracedWorker(() => Reflect.construct(original, args, newTarget) as object);
    const options = (typeof args[1] === 'object' ? (args[1] ?? {}) : {}) as WorkerOptions;
    const name = nameOf(args[0], options);
    if (!isReadable(contract.preload)) {
      recorder.noteLoss(`Worker ${name} was not traced because the tracer's files can't be read any more.`);
      return constructUntraced(original, args, options, newTarget);
    }
    const stackMb = options.resourceLimits?.stackSizeMb;
    if (typeof stackMb === 'number' && stackMb > 0 && stackMb < minStackMb) {
      recorder.noteLoss(`Worker ${name} was not traced because its stackSizeMb is less than ${minStackMb}.`);
      return untracedWorker(() => Reflect.construct(original, args, newTarget) as object);
    }
    const evaluated = options.eval && typeof args[0] === 'string' ? loading?.instrumentForThread(args[0]) : undefined;
    const handover = evaluated === undefined ? {} : { handover: evaluated.handover };
    const flag = memoryFlag === undefined ? {} : { memoryFlag };
    const givenStdio = requestedStdio(args[1]);
    const stdio = { givenStdio, dataStreams: dataPipesOf(tracer).ofWorker(givenStdio) };
    const segment = createWorkerSegment();
    const shared = segment === undefined ? {} : { segment: segment.memory };
    const launch: WorkerLaunch = { contract: contractText, parentThreadId: threadId, name, ...stdio, ...handover, ...flag, ...shared };
    // The constructor copies the environment data.
    setEnvironmentData(launchVariable, { ...launch });
    const time = recorder.now();
    const construct = (): object =>
      Reflect.construct(original, argumentsFor([evaluated?.code ?? args[0]].concat(args.slice(1)), options, contract), newTarget) as object;
    const worker = readsProcessOptions(options) ? withNodeOptions(contract, construct) : construct();
    const complete = (id: number, exitNs: number, code: number): void => {
      if (segment?.complete(contract.folder, id, exitNs, code) !== false) return;
      recorder.noteLoss(`Worker ${name} was not recorded because it could not write to the folder of the run.`);
    };
    guarded('workers', () => recordWorker(recorder, time, worker as WorkerInternals, name, complete));
    return worker;
  };
}

/** A worker without its own options inherits the preload, and would fail if that can't be read. */
function constructUntraced(original: Class, args: unknown[], options: WorkerOptions, newTarget: Class): object {
  if (isEnvironment(options.env) || Array.isArray(options.execArgv)) return Reflect.construct(original, args, newTarget) as object;
  const constructWith = (execArgv: readonly string[]): object => {
    const extended = Object.create(options, { execArgv: { value: execArgv, enumerable: true } }) as WorkerOptions;
    return Reflect.construct(original, [args[0], extended].concat(args.slice(2)), newTarget) as object;
  };
  try {
    return constructWith(process.execArgv);
  } catch (error) {
    // Some options of the process are not allowed in workers.
    if ((error as NodeJS.ErrnoException).code !== 'ERR_WORKER_INVALID_EXEC_ARGV') throw error;
    return constructWith([]);
  }
}

/** A worker without a launch contract does not trace itself. The constructor copies the environment data. */
function untracedWorker(construct: () => object): object {
  setEnvironmentData(launchVariable, undefined);
  return construct();
}

/**
 * Whether NODE_OPTIONS of this process must contain the preload while the worker is created. True if the worker reads them, and if
 * its own environment has identical ones: only identical ones may include options that are not allowed in workers.
 */
function readsProcessOptions({ env, execArgv }: WorkerOptions): boolean {
  return isEnvironment(env) ? env.NODE_OPTIONS === process.env.NODE_OPTIONS : Array.isArray(execArgv);
}

function isEnvironment(env: unknown): env is NodeJS.ProcessEnv {
  return typeof env === 'object' && env !== null;
}

function argumentsFor(args: unknown[], options: WorkerOptions, contract: LaunchContract): unknown[] {
  if (!isEnvironment(options.env)) return args;
  const env = { ...options.env, NODE_OPTIONS: withPreload(options.env.NODE_OPTIONS, contract.preload) };
  // Not a copy, because the program's object may inherit some options.
  const extended = Object.create(options, { env: { value: env, enumerable: true } }) as WorkerOptions;
  return [args[0], extended].concat(args.slice(2));
}

/** Adds the preload to NODE_OPTIONS during `construct`, which must not run user code. */
function withNodeOptions<T>(contract: LaunchContract, construct: () => T): T {
  const before = process.env.NODE_OPTIONS;
  process.env.NODE_OPTIONS = withPreload(before, contract.preload);
  try {
    return construct();
  } finally {
    if (before === undefined) delete process.env.NODE_OPTIONS;
    else process.env.NODE_OPTIONS = before;
  }
}

function nameOf(file: unknown, options: WorkerOptions): string {
  if (typeof options.name === 'string' && options.name !== '') return maskText(options.name);
  // A data URL is source code.
  return options.eval || String(file).startsWith('data:') ? 'eval' : basename(maskName(String(file))).slice(0, 200);
}

/** `complete` completes the segment of the worker, if it was terminated. */
function recordWorker(
  recorder: Recorder,
  time: number,
  worker: WorkerInternals,
  name: string,
  complete: (id: number, exitNs: number, code: number) => void,
): void {
  const id = worker.threadId;
  recorder.begin(name.length).spawnThread(time, id, name);
  const handle = getSymbolProperty(worker, 'kHandle') as object;
  // Its exit code does not tell a terminated worker from one that has failed.
  observeInstance('workers', handle, 'stopThread', { before: () => recorder.observe('workerTerminated', 0, { threadId: id }) });
  // Patches the callback of the native handle, because the program could count an additional `exit` listener.
  observeInstance('workers', handle, 'onexit', {
    before(_handle, { 0: exitCode, 1: reason }) {
      const exitNs = recorder.now();
      endedWorkers.add(worker);
      const code = Number(exitCode) || 0;
      guarded('workers', complete, id, exitNs, code);
      recorder.begin().threadExited(exitNs, id, code);
      // Node.js passes a reason if it has ended the thread itself.
      if (typeof reason === 'string') recorder.note(`Worker ${id} (${name}) was ended by Node.js: ${reason}.`);
      // The error that Node.js emits for this may be handled, and then leaves no other record.
      if (reason === 'ERR_WORKER_OUT_OF_MEMORY') recorder.observe('workerOutOfMemory', 0, { threadId: id });
    },
  });
}
