// Assembles the metadata of a merged trace from that of each run.

import type { RunManifest } from '../../model/contract/launch.ts';
import type { Thread } from '../../model/trace/trace.ts';
import type { SharedLists } from '../assemble/assembleLanes.ts';
import { assembleMetadata, type RunMetadata, type RunState, type ThreadInput } from '../assemble/assembleMetadata.ts';
import type { ThreadJoins } from '../processes/joinThreads.ts';
import { describeNodes } from '../processes/restarts.ts';
import { combineHeaders } from './combineHeaders.ts';
import { placedRunsOf } from './placedRuns.ts';

interface AssembledRun extends RunMetadata {
  readonly machine: number;
  readonly firstThread: number;
  readonly firstProcess: number;
}

/** Like {@link assembleMetadata}, for any trace. */
export function assembleAllRuns(whole: RunManifest, inputs: readonly ThreadInput[], lists: SharedLists, state: RunState): RunMetadata {
  if (whole.merged === undefined) return assembleMetadata(whole, inputs, lists, state);
  const { machines } = whole.merged;
  const inputsOf = Map.groupBy(inputs, ({ replay }) => replay.run?.manifest.runId);
  const machineLanes: number[] = [];
  let [firstThread, firstProcess] = [0, 0];
  const placed = placedRunsOf(whole);
  const runs = placed.map(({ manifest, machine }, run): AssembledRun => {
    const place = { run, machine, machineName: machines[machine].name, machineLane: machineLanes[machine], firstThread };
    const own = {
      ...assembleMetadata(manifest, inputsOf.get(manifest.runId) ?? [], lists, state, place),
      machine,
      firstThread,
      firstProcess,
    };
    // A damaged manifest can repeat an id.
    inputsOf.delete(manifest.runId);
    machineLanes[machine] = own.lanes.machineLane;
    firstThread += own.threads.length;
    firstProcess += own.processes.length;
    return own;
  });
  const header = combineHeaders(whole, {
    machines: machines.map((machine, index) => ({ ...machine, lane: machineLanes[index] })),
    runs: runs.map(({ machine, firstThread, header }, run) => ({ machine, firstThread, startNs: placed[run].createMapping()(0), header })),
  });
  return {
    live: runs.some(({ live }) => live),
    processes: runs.flatMap(({ processes }) => processes),
    known: runs.flatMap(({ known }) => known),
    runs: runs.flatMap((run) => run.runs),
    joins: combineJoins(runs),
    lanes: {
      ...runs[0].lanes,
      order: runs.flatMap(({ lanes }) => lanes.order),
      threadLane: runs.flatMap(({ lanes }) => lanes.threadLane),
    },
    parts: runs.flatMap(({ parts, firstProcess }) => parts.map((part) => ({ ...part, process: firstProcess + part.process }))),
    threads: [...Map.groupBy(runs, ({ machine }) => machine).values()].flatMap((own) => threadsOfMachine(own, header.durationNs)),
    header,
  };
}

const moved = (thread: number, first: number): number => (thread < 0 ? thread : first + thread);

/** A node can restart as another run on the same machine. */
function threadsOfMachine(runs: readonly AssembledRun[], durationNs: number): readonly Thread[] {
  const threads = runs.flatMap(({ threads, firstThread, header }) =>
    threads.map((thread) => withUnknownRest({ ...thread, creator: moved(thread.creator, firstThread) }, header.durationNs, durationNs)),
  );
  const nodes = describeNodes(
    runs.flatMap(({ known }) => known),
    threads.map(({ endNs }) => endNs),
  );
  return threads.map(({ node: _, ...thread }, at) => {
    const node = nodes[at];
    return node === undefined ? thread : { ...thread, node: { ...node, predecessor: moved(node.predecessor, runs[0].firstThread) } };
  });
}

/** A thread that ran on when its trace was saved has no records while the other traces continue. */
function withUnknownRest(thread: Thread, savedNs: number, durationNs: number): Thread {
  if (!Number.isNaN(thread.endNs) || savedNs >= durationNs || thread.gaps.at(-1)?.toNs === Infinity) return thread;
  return { ...thread, gaps: [...thread.gaps, { reason: 'notLoaded', fromNs: savedNs, toNs: Infinity }] };
}

function combineJoins(runs: readonly AssembledRun[]): ThreadJoins {
  return {
    spawnedBy: runs.flatMap(({ joins, firstThread }) =>
      joins.spawnedBy.map((by) => by && { ...by, fromThread: firstThread + by.fromThread }),
    ),
    creator: runs.flatMap(({ joins, firstThread }) => joins.creator.map((thread) => moved(thread, firstThread))),
    joins: runs.flatMap(({ joins, firstThread }) =>
      joins.joins.map((join) => ({ ...join, thread: firstThread + join.thread, exited: firstThread + join.exited })),
    ),
    unmatchedSpawns: runs.flatMap(({ joins, firstThread }) =>
      joins.unmatchedSpawns.map((spawn) => ({ ...spawn, thread: firstThread + spawn.thread })),
    ),
  };
}
