// Finds the chains of piped streams, and says for each stage how long it was busy, idle, or held up by the next one.
//
// The tracer reads the state of a stream between callbacks, so states show asynchronous work. Synchronous work is in the slices of the
// stream's methods.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { sumOf } from '../../model/sumOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { busyTime } from '../blocks/blocks.ts';
import { byThread, observationsOf } from '../observations.ts';
import { recordedThingsOf } from '../things/recordedThings.ts';
import type { Thing } from '../things/thing.ts';
import { findStageMethods, type StageMethods } from './stageMethods.ts';

export interface Stage {
  /** Of its variable or its class. */
  readonly name: string;
  readonly location: SourceLocation | null;
  readonly busyNs: Nanoseconds;
  /** Its output was full. */
  readonly heldNs: Nanoseconds;
  /** Set if some of its synchronous work has no records, and is missing from `busyNs`. */
  readonly isLowerBound: boolean;
}

/** The range is from the last call of `pipe` until the last stage has finished. */
export interface Pipeline extends TimeRange {
  readonly thread: ThreadIndex;
  readonly stages: readonly Stage[];
}

type StateChange = Observation<'stageState'>;

/** The one that lasted longest; null if there is none. Two streams of Node.js alone, as in `child.stdout.pipe(file)`, don't count. */
export function longestPipelineOf(trace: Trace): Pipeline | null {
  const facts = byThread(trace, observationsOf(trace, 'streamPiped', 'stageState'));
  if (facts.size === 0) return null;
  const streams = Map.groupBy(
    recordedThingsOf(trace).filter(({ kind }) => kind === 'stream'),
    ({ thread }) => thread,
  );
  const chains = [...facts].flatMap(([thread, rows]) => chainsOf(trace, streams.get(thread) ?? [], rows));
  for (const chain of chains.sort((a, b) => lengthOf(b) - lengthOf(a))) {
    const { thread } = chain.streams[0];
    const methods = findStageMethods(trace, thread, streams.get(thread)!);
    if (chain.streams.length < 3 && !chain.streams.some((stream) => methods(stream) !== undefined)) continue;
    const changes = Map.groupBy(
      facts.get(thread)!.filter((row) => row.kind === 'stageState'),
      ({ thing }) => thing,
    );
    const stages = chain.streams.map((stream) => stageOf(trace, stream, chain, changes.get(stream.id!) ?? [], methods(stream)));
    return { thread, fromNs: chain.fromNs, toNs: chain.toNs, stages };
  }
  return null;
}

interface Chain extends TimeRange {
  readonly streams: readonly Thing[];
}

/** Of a stream with several targets, a chain follows the first. */
function chainsOf(trace: Trace, streams: readonly Thing[], rows: readonly Observation<'streamPiped' | 'stageState'>[]): readonly Chain[] {
  const byId = new Map(streams.map((stream) => [stream.id, stream]));
  const pipes = rows.filter((row) => row.kind === 'streamPiped').filter(({ thing, target }) => byId.has(thing) && byId.has(target));
  const bySource = Map.groupBy(pipes, ({ thing }) => thing);
  const targets = new Set(pipes.map(({ target }) => target));
  return [...bySource.keys()]
    .filter((id) => !targets.has(id))
    .map((first) => {
      // The loop also visits what it adds, and ends at a cycle.
      const ids = new Set([first]);
      let fromNs = 0;
      for (const id of ids) {
        const pipe = bySource.get(id)?.[0];
        if (pipe === undefined) break;
        ids.add(pipe.target);
        fromNs = Math.max(fromNs, pipe.timeNs);
      }
      const own = Array.from(ids, (id) => byId.get(id)!);
      return { streams: own, fromNs, toNs: endOf(trace, own) };
    })
    .filter((chain) => lengthOf(chain) > 0);
}

/** A standard stream never finishes, so the stage before it decides. */
function endOf({ header, threads }: Trace, streams: readonly Thing[]): Nanoseconds {
  const ends = streams.map(({ steps }) => steps.findLast(({ step }) => step === 'finish' || step === 'endOfData' || step === 'close'));
  const last = ends.at(-1) ?? ends.at(-2);
  return last?.timeNs ?? (threads[streams[0].thread].endNs || header.durationNs);
}

function stageOf(trace: Trace, stream: Thing, range: TimeRange, changes: readonly StateChange[], methods: StageMethods | undefined): Stage {
  const periodsOf = (wanted: StateChange['state']): TimeRange[] =>
    changes.flatMap(({ state, timeNs }, at) => {
      const period = clip({ fromNs: timeNs, toNs: changes[at + 1]?.timeNs ?? range.toNs }, range);
      return state === wanted && lengthOf(period) > 0 ? [period] : [];
    });
  const busy = periodsOf('busy');
  const held = periodsOf('held');
  const running = methods?.running.map((each) => clip(each, range)) ?? [];
  const runningNs = sumOf(running, lengthOf);
  // Code of Node.js or a package has no slices of its own. It is only known to be little if the thread has run little.
  const mayRunUnseen = methods === undefined && 2 * busyTime(trace, stream.thread, range.fromNs, range.toNs) > lengthOf(range);
  return {
    name: methods?.owner ?? stream.name,
    location: stream.location,
    busyNs: sumOf(busy, lengthOf) + runningNs - overlapOf(running, busy),
    heldNs: sumOf(held, lengthOf) - overlapOf(running, held),
    isLowerBound: mayRunUnseen || methods?.isIncomplete === true,
  };
}

/** `periods` are in order of time, and don't overlap each other. */
function overlapOf(ranges: readonly TimeRange[], periods: readonly TimeRange[]): Nanoseconds {
  let ns = 0;
  for (const range of ranges) {
    const first = countBefore(periods.length, (at) => periods[at].toNs <= range.fromNs);
    for (let at = first; at < periods.length && periods[at].fromNs < range.toNs; at++) ns += lengthOf(clip(periods[at], range));
  }
  return ns;
}

function clip(range: TimeRange, bounds: TimeRange): TimeRange {
  return { fromNs: Math.max(range.fromNs, bounds.fromNs), toNs: Math.min(range.toNs, bounds.toNs) };
}

function lengthOf({ fromNs, toNs }: TimeRange): Nanoseconds {
  return Math.max(0, toNs - fromNs);
}
