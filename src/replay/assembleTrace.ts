// Assembles the trace from replayed threads.

import type { RunManifest } from '../model/launch.ts';
import type { Trace } from '../model/trace.ts';
import { assembleCounters } from './assembleCounters.ts';
import { assembleEvents, assembleSpans } from './assembleEvents.ts';
import { assembleMessages, orderMessages } from './assembleMessages.ts';
import { assembleMetadata, type RunMetadata, type ThreadInput } from './assembleMetadata.ts';
import { assembleTasks } from './assembleTasks.ts';
import { blameStalls } from './blameStalls.ts';
import { compactEvents } from './compactTables.ts';
import { activityOf } from './derivedCounters.ts';
import { pairMessages } from './pairMessages.ts';

export interface AssembleOptions {
  /** Whether the program still runs. Threads that have not closed their segments then don't count as having lost records. */
  readonly live?: boolean;
  /** Whether to release the rows of each replay as soon as they are copied. This saves memory, but the replays can't be used afterwards. */
  readonly releaseRows?: boolean;
}

/** Maps the rows of each thread's replay to rows of the trace. */
export interface RowMapping {
  readonly metadata: RunMetadata;
  /** By thread, then by row of the thread: the index in the trace. */
  readonly task: readonly Uint32Array[];
  readonly slice: readonly Uint32Array[];
  readonly wait: readonly Uint32Array[];
}

/**
 * Returns the trace of all records that were replayed so far. Does not modify the replays unless `releaseRows` is set, so that the caller
 * can replay more frames and assemble the trace again. O(events + tasks) time and memory.
 */
export function assembleTrace(manifest: RunManifest, inputs: readonly ThreadInput[], options: AssembleOptions = {}): Trace {
  return assembleWithRowMapping(manifest, inputs, options).trace;
}

/** Like {@link assembleTrace}; also returns where the rows of each thread are in the trace. */
export function assembleWithRowMapping(
  manifest: RunManifest,
  inputs: readonly ThreadInput[],
  options: AssembleOptions = {},
): { readonly trace: Trace; readonly rowMapping: RowMapping } {
  const { live = false, releaseRows = false } = options;
  const metadata = assembleMetadata(manifest, inputs, live);
  const { parts, texts, lanes } = metadata;
  const { tasks, slices, waits, rowMapping, aggregates } = assembleTasks(parts, { hasWakers: manifest.level === 'full', releaseRows });
  const activity = activityOf({ tasks, slices, waits, strings: texts.strings, durationNs: metadata.header.durationNs });
  const counted = assembleCounters(metadata, activity);
  const events = assembleEvents(parts, rowMapping.task, metadata.joins, releaseRows);
  const messages = assembleMessages(
    orderMessages(pairMessages(metadata), (thread, event) => events.timeNs[parts[thread].firstEvent + event]),
    parts.map((part) => part.firstEvent),
    events,
    texts,
  );
  const spans = assembleSpans(parts, (thread, task) => rowMapping.task[thread][task]);
  blameStalls(spans, tasks, slices);
  const trace: Trace = {
    header: metadata.header,
    sources: texts.sourceTable(),
    lanes: [...lanes.lanes, ...counted.lanes],
    threads: metadata.threads,
    tasks,
    slices,
    waits,
    aggregates,
    events: compactEvents(events),
    messages,
    spans,
    counters: counted.counters,
    strings: texts.strings,
  };
  return { trace, rowMapping: { metadata, ...rowMapping } };
}
