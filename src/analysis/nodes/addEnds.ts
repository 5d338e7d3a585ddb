// Adds the ends of threads to the graph of nodes, and decides which of them are faults.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findEndedByParents, hasCrashed } from '../endedByParents.ts';
import type { GraphDraft } from './graphDraft.ts';
import { pointCode } from './nodeGraph.ts';

/** A thread that is stopped so shortly before the last one with a state, or else the run, ends with it. */
const shutdownNs = 100e6;

export interface LastActs {
  readonly annotationNs: number;
  /** Of the last annotation or named message. */
  readonly lastNs: number;
  /** By node: when the last message was sent that has not reached it. */
  readonly missedNs: ReadonlyMap<number, number>;
}

/**
 * A node is down if its thread has failed or was killed while others went on, or if they have called it in vain.
 * A child that its parent has killed or terminated is down only if it is called afterwards, or restarted. After the last annotation, an orderly end
 * changes no state. In a gap, its state is unknown.
 * `crashes`: the points at which the faults of a simulation have ended threads.
 * `calls`: by thread, the point of the call that has ended it.
 * Returns the last point of each thread, which follows the ends of all its nodes.
 */
export function addEnds(
  trace: Trace,
  draft: GraphDraft,
  { annotationNs, lastNs, missedNs }: LastActs,
  calls: ReadonlyMap<ThreadIndex, number>,
  crashes?: ReadonlyMap<ThreadIndex, number>,
): Int32Array {
  const restarted = new Set(trace.threads.map(({ node }) => node?.predecessor));
  const endedByParents = findEndedByParents(trace);
  const ends = new Int32Array(trace.threads.length).fill(-1);
  const { durationNs } = trace.header;
  const annotated = trace.threads.filter(({ node }) => node?.annotations.some(({ step }) => step === 'state'));
  const shutdownEndNs = annotated.reduce((latest, { endNs }) => Math.max(latest, endNs || durationNs), 0) || durationNs;
  const nodeCounts = new Int32Array(trace.threads.length);
  for (const { threads } of draft.nodes) for (const index of threads) nodeCounts[index]++;
  for (const [node, { name, threads }] of draft.nodes.entries()) {
    for (const [at, index] of threads.entries()) {
      const thread = trace.threads[index];
      const { endNs, exitCode, eventCount, gaps } = thread;
      if (thread.node?.annotations.length)
        for (const { fromNs } of gaps) draft.addPoint(node, pointCode.state, eventAt(thread, 1), fromNs + 1);
      if (crashes?.has(index)) ends[index] = crashes.get(index)!;
      if (Number.isNaN(endNs) || crashes?.has(index)) continue;
      const isAlive = (other: ThreadIndex): boolean => {
        const twin = trace.threads[other];
        return twin.node?.name === name && twin.startNs < endNs && !(twin.endNs <= endNs);
      };
      // In a rolling restart, the node lives on in another thread.
      if (thread.node?.name === name && threads.slice(at + 1, at + 3).some(isAlive)) continue;
      const isCrash = hasCrashed(trace, index);
      // The end of a killed process is only known to the last look at it.
      const wasStopped = endNs >= (runOf(trace, index).stoppedNs ?? Number.POSITIVE_INFINITY) - shutdownNs;
      const hasFailed = isCrash || (exitCode !== 0 && !wasStopped && (endNs < lastNs || endNs < shutdownEndNs - shutdownNs));
      const isMeant = endedByParents.has(index) && !isCrash;
      const isCalled = missedNs.has(node) && (missedNs.get(node)! > endNs || (!isMeant && (exitCode ?? 0) !== 0));
      const isMissed = !wasStopped && isCalled && (thread.threadId === 0 || (isMeant && endNs < lastNs));
      // Older traces do not say whether a worker was terminated, which gives it the exit code of one that failed.
      const isDown = restarted.has(index) || isCrash || isMissed || (hasFailed && !isMeant && (endNs < lastNs || thread.threadId === 0));
      const kind = isDown ? pointCode.down : hasFailed || endNs < annotationNs ? pointCode.end : pointCode.exit;
      // One of the nodes is the thread itself.
      const text = describeEnd(thread, isMeant, nodeCounts[index] > 2);
      const cause = ends[index] < 0 ? calls.get(index) : ends[index];
      ends[index] = draft.addPoint(node, kind, eventAt(thread, eventCount), endNs, draft.texts.push(text) - 1, cause);
    }
  }
  return ends;
}

/** The exit code of a thread that nodes share says nothing about any one of them. */
function describeEnd({ exitCode, threadId }: Trace['threads'][number], isMeant: boolean, isShared: boolean): TranslatableText {
  const meant = threadId === 0 ? translatableText('killed by its parent') : translatableText('terminated');
  const reason = isMeant ? meant : exitCode === null ? translatableText('killed') : translatableText('exit code {0}', String(exitCode));
  if (!isShared) return reason;
  return threadId === 0 ? translatableText('process ended · {0}', reason) : translatableText('thread ended · {0}', reason);
}
