// Prepares a process or worker of a simulated cluster, before the tracer and any tool have seen its pid, its clock or its functions.

import { getEnvironmentData, isMainThread } from 'node:worker_threads';
import { type Membership, membershipVariable } from '../../model/schedule/lockstep.ts';
import type { Random } from '../../model/schedule/random.ts';
import { intercept, interceptNew, type Method } from '../../tracer/base/patch.ts';
import type { Internals, Methods } from '../internals.ts';
import { type ReplaceBeneath, reserveBeneath } from './beneath.ts';

/** What the thread does in place of these native functions, once its user code has started. */
interface Replacements {
  spawn?: (handle: object, args: readonly unknown[]) => number;
  spawnSync?: (options: Methods) => never;
  kill?: (pid: number, signal: number) => number;
  random?: Random;
}

export interface Member {
  readonly membership: Membership;
  readonly realPid: number;
  readonly clock: TraceClock;
  readonly replacements: Replacements;
  readonly replaceBeneath: ReplaceBeneath;
  /** Ends the real process at once. */
  readonly end: () => void;
}

type ByteRange = [target: ArrayBuffer | ArrayBufferView, offset: number, size: number];

const tickMs = 1e-4;
const killSignal = 9;

/** The time in a trace: the virtual time, and a little more with each reading, so that the order of all records is known. */
export class TraceClock {
  ms: number;

  constructor(ms: number) {
    this.ms = ms;
  }

  read(): number {
    this.ms += tickMs;
    return this.ms;
  }

  advanceTo(ms: number): void {
    if (ms > this.ms) this.ms = ms;
  }
}

/** Undefined if the thread is not simulated, as the workers of a tool are not. */
export function findMembership(): Membership | undefined {
  const text = isMainThread ? process.env[membershipVariable] : getEnvironmentData(membershipVariable);
  return typeof text === 'string' ? (JSON.parse(text) as Membership) : undefined;
}

export function enter(membership: Membership, internals: Internals): Member {
  const { binding } = internals;
  const { pid, parentPid, traceMs } = membership;
  const realPid = process.pid;
  const replacements: Replacements = {};
  const nativeKill = (Reflect.get(process, '_kill') as Method).bind(process);
  for (const [name, value] of Object.entries({ pid, ppid: parentPid })) {
    // In Node.js 22, `ppid` stays a native getter unless it is deleted.
    Reflect.deleteProperty(process, name);
    Object.defineProperty(process, name, { value, enumerable: true, configurable: true });
  }
  // For the processes that a tool such as npm starts.
  if (isMainThread) process.env[membershipVariable] = JSON.stringify({ ...membership, pid: pid + 1, parentPid: pid });
  intercept(process, '_kill', (_kill, _self, [target, signal]) =>
    replacements.kill ? replacements.kill(Number(target), signal as number) : nativeKill(target === pid ? realPid : target, signal),
  );
  intercept((binding('process_wrap').Process as Methods).prototype as object, 'spawn', (spawn, handle, args) =>
    replacements.spawn ? replacements.spawn(handle, args) : Reflect.apply(spawn, handle, args),
  );
  intercept(binding('spawn_sync'), 'spawn', (spawn, self, args) =>
    replacements.spawnSync ? replacements.spawnSync(args[0] as Methods) : Reflect.apply(spawn, self, args),
  );
  seedRandomBytes(binding('crypto'), replacements);
  // Two processes that a script starts one after the other have the same pid, and their records need different files.
  const clock = new TraceClock(traceMs + (realPid % 1000) * 1e-6);
  return {
    membership,
    realPid,
    clock,
    replacements,
    replaceBeneath: reserveBeneath(internals),
    end: () => void nativeKill(realPid, killSignal),
  };
}

/**
 * The job serves `randomBytes`, `randomInt`, `randomUUID` and `getRandomValues`. The real one fills a byte that nobody reads. Newer
 * versions of Node.js have a function for the synchronous calls.
 */
function seedRandomBytes(crypto: Methods, replacements: Replacements): void {
  interceptNew(crypto, 'RandomBytesJob', (Job, args) => {
    const { random } = replacements;
    if (random === undefined) return new Job(...args);
    const [mode, ...range] = args as [unknown, ...ByteRange];
    fillRange(range, random);
    return new Job(mode, new Uint8Array(1), 0, 1);
  });
  intercept<object, ByteRange>(crypto, 'randomFillSync', (fill, self, range) =>
    replacements.random ? fillRange(range, replacements.random) : Reflect.apply(fill, self, range),
  );
}

function fillRange([target, offset, size]: ByteRange, random: Random): void {
  const bytes = ArrayBuffer.isView(target)
    ? new Uint8Array(target.buffer, target.byteOffset + offset, size)
    : new Uint8Array(target, offset, size);
  for (let at = 0; at < size; at++) bytes[at] = random() * 256;
}
