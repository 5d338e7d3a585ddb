// The edges of the graph of waits, with those from the change of a loop's condition: see loopEnds.ts.

import type { SliceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findAncestor } from '../ancestors.ts';
import type { Point } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Dependency, directDependenciesOf } from './directDependencies.ts';
import { isInIdleRound, type LoopEnd, loopEndsOf } from './loopEnds.ts';

/** Between a change and the end of its loop. */
const maxSearchedBlocks = 10_000;

/** What had to happen before a block could start, the latest first. All lie in blocks that started earlier. */
export function dependenciesOf(trace: Trace, block: SliceIndex): readonly Dependency[] {
  return withChanges(trace).get(block) ?? directDependenciesOf(trace, block);
}

/** Whether a task is that of a loop, or was started by one of the rounds since the loop became idle. */
export function isOfLoop(trace: Trace, loop: LoopEnd, task: TaskIndex): boolean {
  const { parent, createdNs } = trace.tasks;
  if (task === loop.task) return true;
  const child = findAncestor(trace, task, (at) => parent[at] <= loop.task);
  return child >= 0 && parent[child] === loop.task && createdNs.at(child) > (loop.idleSince?.atNs ?? Infinity);
}

const withChanges = oncePerTrace((trace) => {
  const found = new Map<SliceIndex, readonly Dependency[]>();
  for (const loop of loopEndsOf(trace)) {
    const [first, ...later] = loop.idleSince === null ? [] : blocksAfterChange(trace, loop);
    if (first === undefined) {
      found.set(loop.block, afterWork(loop, found.get(loop.block) ?? directDependenciesOf(trace, loop.block)));
      continue;
    }
    found.set(first, afterIdleRounds(trace, loop, first));
    // A call that resumes also depends on the start of its wait.
    const isNeeded = ({ block }: Dependency): boolean => block >= first || !isInIdleRound(trace, block);
    for (const block of later) found.set(block, directDependenciesOf(trace, block).filter(isNeeded));
  }
  return found;
});

/** The loop's blocks that have led to its end, in order of time. None if they follow from the change anyway, as when it wakes the loop. */
function blocksAfterChange(trace: Trace, loop: LoopEnd): readonly SliceIndex[] {
  const [change] = loop.changes;
  const blocks: SliceIndex[] = [];
  for (let block = loop.block, count = 0; count < maxSearchedBlocks; count++) {
    if (block > change.block && isOfLoop(trace, loop, trace.slices.task[block])) blocks.push(block);
    const latest = directDependenciesOf(trace, block).at(0);
    if (latest?.block === change.block && !latest.isPresumed) return [];
    if (latest === undefined || latest.block === change.block || latest.atNs < change.atNs) return blocks.reverse();
    block = latest.block;
  }
  return [];
}

function afterIdleRounds(trace: Trace, loop: LoopEnd, block: SliceIndex): readonly Dependency[] {
  const latest = directDependenciesOf(trace, block).at(0);
  const wasReady = latest?.what === 'ready' && latest.atNs <= loop.changes[0].atNs;
  const points = [...loop.changes, loop.idleSince!].filter((point) => point.block < block);
  return latestFirst(points.map((point) => ({ ...edgeFrom(point), what: wasReady ? 'ready' : 'waited', loop })));
}

function afterWork(loop: LoopEnd, direct: readonly Dependency[]): readonly Dependency[] {
  // The path stays with the work, so a change that is later than it adds nothing.
  const earlier = loop.changes.filter(({ atNs }) => atNs < (direct.at(0)?.atNs ?? 0));
  return latestFirst([...direct, ...earlier.map(edgeFrom)]);
}

function edgeFrom({ block, atNs }: Point): Dependency {
  return { what: 'ready', block, atNs, event: -1, isPresumed: false };
}

function latestFirst(dependencies: readonly Dependency[]): readonly Dependency[] {
  return dependencies.toSorted((a, b) => b.atNs - a.atNs);
}
