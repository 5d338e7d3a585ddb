// Reads the launch contract from the environment, and restores the environment that the program would have without the tracer.

import { getEnvironmentData, isInternalThread, isMainThread } from 'node:worker_threads';
import { type LaunchContract, launchVariable, runtimeGlobal } from '../../model/contract/launch.ts';
import { withoutPreload } from '../../model/contract/nodeOptions.ts';
import type { StdioStream } from '../../model/wire/nodePorts.ts';

/** The first minor versions with `module.registerHooks` and everything else that the tracer needs. */
const oldestMinor: Readonly<Record<number, number>> = { 22: 15, 23: 5 };

export interface Launch {
  readonly contract: LaunchContract;
  /** The thread that created this one; null in a main thread. */
  readonly parentThreadId: number | null;
  /** Name of the worker, as determined by its creator. */
  readonly workerName?: string;
  /** For an `eval` worker: describes how its source was instrumented, as JSON. */
  readonly handover?: string;
  /** As in {@link WorkerLaunch}. */
  readonly memoryFlag?: SharedArrayBuffer;
  /** As in {@link WorkerLaunch}. */
  readonly segment?: SharedArrayBuffer;
  /** As in {@link WorkerLaunch}. */
  readonly givenStdio?: readonly StdioStream[];
  /** As in {@link WorkerLaunch}. */
  readonly dataStreams?: readonly number[];
}

/** Passed from a thread to the workers that it creates, as environment data under the key {@link launchVariable}. */
export interface WorkerLaunch {
  readonly contract: string;
  readonly parentThreadId: number;
  readonly name: string;
  readonly handover?: string;
  /** Shared by all threads of a process: see `SharedBuffers`. */
  readonly memoryFlag?: SharedArrayBuffer;
  /** The memory of a `WorkerSegment`. */
  readonly segment?: SharedArrayBuffer;
  /** The standard streams of the worker that its creator handles itself (`stdin`, `stdout` and `stderr` options). */
  readonly givenStdio: readonly StdioStream[];
  /** The descriptors of its stdout and stderr, if these carry data: see `DataPipes`. */
  readonly dataStreams: readonly number[];
}

/** @returns undefined if this thread should not be traced, or already is. Never throws. */
export function takeLaunch(): Launch | undefined {
  // The internal loader thread of Node.js runs the preload too. It must leave the contract in the environment, which it shares with
  // threads that need it.
  if (isInternalThread || runtimeGlobal in globalThis) return undefined;
  try {
    const launch = isMainThread ? fromEnvironment() : fromParent();
    if (launch === undefined) return undefined;
    restoreNodeOptions(launch.contract);
    return isNodeNewEnough() ? launch : undefined;
  } catch {
    return undefined;
  }
}

function fromEnvironment(): Launch | undefined {
  const contract = process.env[launchVariable];
  if (contract === undefined) return undefined;
  delete process.env[launchVariable];
  return { contract: JSON.parse(contract) as LaunchContract, parentThreadId: null };
}

function fromParent(): Launch | undefined {
  const launch = getEnvironmentData(launchVariable) as WorkerLaunch | undefined;
  if (launch === undefined) return undefined;
  const { contract, parentThreadId, name, ...rest } = launch;
  return { contract: JSON.parse(contract) as LaunchContract, parentThreadId, workerName: name, ...rest };
}

/** Removes only the preload: a shell between the parent process and this one may have added other options. */
function restoreNodeOptions(contract: LaunchContract): void {
  const options = process.env.NODE_OPTIONS;
  if (options === undefined) return;
  const rest = withoutPreload(options, contract.preload);
  if (rest === undefined) return;
  if (rest !== '' || (isMainThread && contract.nodeOptions !== null)) process.env.NODE_OPTIONS = rest;
  else delete process.env.NODE_OPTIONS;
}

function isNodeNewEnough(): boolean {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  return major > 23 || minor >= (oldestMinor[major] ?? Number.POSITIVE_INFINITY);
}
