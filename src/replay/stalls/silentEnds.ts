// Finds the threads whose event loop had stopped running when they were killed, without samples of their stack.
//
// Without the addon, a thread buffers records only while it works, and then samples its event loop about every 100 ms, from a timer.

import { spanCode } from '../../model/codes.ts';
import type { RunManifest } from '../../model/contract/launch.ts';
import type { KnownThread } from '../processes/processes.ts';
import { createSpan, type ReplayedSpan } from '../thread/replayedSpan.ts';
import type { ThreadReplay } from '../thread/threadReplay.ts';

export interface SilentEnd {
  /** The event loop has not run since, or the timer would have written more. */
  readonly startNs: number;
  readonly endNs: number;
}

/** The interval of the samples, and the delay of the timer. */
const sampleNs = 120e6;
/** A shorter time can be a busy machine, or pass until the end of a process is noticed. */
const minSilenceNs = 400e6;

/** Null if the thread has ended by itself, was waiting, or may have been at work in short callbacks. */
export function findSilentEnd({ replay, damage }: KnownThread, endNs: number): SilentEnd | null {
  const wasWorking = replay.reportsWaits && replay.bufferBytes > 0 && replay.ended === null;
  if (!wasWorking || damage !== null || replay.gaps.open !== null || replay.pauses.isOpen) return null;
  const startNs = replay.utilization.sampledNs + sampleNs;
  return endNs - startNs >= minSilenceNs ? { startNs, endNs } : null;
}

/** The site of the `for await` that has begun to wait with the last record of a thread; otherwise 0. Only a later record would say so. */
export function lastLoopOf({ state: { stack }, ended, bufferBytes, gaps }: ThreadReplay): number {
  if (ended !== null || bufferBytes > 0 || gaps.open !== null || stack.top === undefined) return 0;
  return stack.top.awaitCandidates.length > 0 ? Math.max(0, stack.top.forAwaitSite) : 0;
}

/** Whether a callback was still running, for example in a library or in `execSync`. The end of top-level code usually has no record. */
export function endsInCallback(replay: ThreadReplay, endNs: number): boolean {
  const { state, ended, bufferBytes, levels, gaps } = replay;
  if (lastLoopOf(replay) > 0) return false;
  const { stack, tasks, root, nowNs } = state;
  if (ended !== null || bufferBytes > 0 || levels.isWatching || gaps.open !== null || stack.depth === 0) return false;
  return stack.frameAt(0).task !== root && tasks.openWait[stack.task] < 0 && endNs - nowNs >= minSilenceNs;
}

/** The records of that time were still in the buffer. As after any gap, what was open before it may have ended. */
export function spanOfSilence({ state }: ThreadReplay, silence: SilentEnd | null): readonly ReplayedSpan[] {
  if (silence === null) return [];
  const text = state.texts.intern('records not written: the event loop may have been blocked');
  return [createSpan(spanCode.gap, Math.min(state.nowNs, silence.endNs), silence.endNs, text, -1)];
}

/** Only for the first process: the end of any other is known from its parent, which may have noticed it late. */
export function withSilentStall(manifest: RunManifest, first: KnownThread | undefined, silence: SilentEnd | null | undefined): RunManifest {
  const stalls = manifest.endlessStalls ?? [];
  if (first?.header.threadId !== 0 || !silence || stalls.some(({ pid }) => pid === first.header.pid)) return manifest;
  return { ...manifest, endlessStalls: [...stalls, { pid: first.header.pid, startNs: silence.startNs, name: '', file: '', line: 0 }] };
}
