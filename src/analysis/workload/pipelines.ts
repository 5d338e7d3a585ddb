// Finds the chains of piped streams, and says for each stage how long it was busy, idle, or held up by the next one.

import { entryOf } from '../../model/entryOf.ts';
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
import { timeOfStage } from './stageTime.ts';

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

type PipeFact = Observation<'streamPiped' | 'stageState'>;

/** As a share of the pipeline's time. */
const maxOtherWork = 0.1;

/** The one that lasted longest; null if none lasted `minNs`. Two streams of Node.js alone, as in `child.stdout.pipe(file)`, don't count. */
export function longestPipelineOf(trace: Trace, minNs: Nanoseconds): Pipeline | null {
  const facts = byThread(trace, observationsOf(trace, 'streamPiped', 'stageState'));
  if (facts.size === 0) return null;
  const streams = Map.groupBy(
    recordedThingsOf(trace).filter(({ kind }) => kind === 'stream'),
    ({ thread }) => thread,
  );
  const chains = [...facts].flatMap(([thread, rows]) => chainsOf(trace, streams.get(thread) ?? [], rows));
  const finders = new Map<ThreadIndex, ReturnType<typeof findStageMethods>>();
  for (const chain of chains.filter((each) => lengthOf(each) >= minNs).sort((a, b) => lengthOf(b) - lengthOf(a))) {
    const { thread } = chain.streams[0];
    const methods = chain.streams.map(entryOf(finders, thread, () => findStageMethods(trace, thread, streams.get(thread)!)));
    if (chain.streams.length < 3 && methods.every((own) => own === undefined)) continue;
    return { thread, fromNs: chain.fromNs, toNs: chain.toNs, stages: stagesOf(trace, chain, methods, facts.get(thread)!) };
  }
  return null;
}

interface Chain extends TimeRange {
  readonly streams: readonly Thing[];
}

/** Of a stream with several targets, a chain follows the first. */
function chainsOf(trace: Trace, streams: readonly Thing[], rows: readonly PipeFact[]): readonly Chain[] {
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

function stagesOf(trace: Trace, chain: Chain, methods: readonly (StageMethods | undefined)[], rows: readonly PipeFact[]): readonly Stage[] {
  const { thread } = chain.streams[0];
  // Code of Node.js or a package has no slices of its own. It is only known to be little if the thread has run little else.
  const ofMethodsNs = sumOf(
    methods.flatMap((own) => own?.running ?? []),
    lengthOf,
  );
  const hasOtherWork = busyTime(trace, thread, chain.fromNs, chain.toNs) - ofMethodsNs > lengthOf(chain) * maxOtherWork;
  return chain.streams.map((stream, at) => {
    const own = methods[at];
    const ofOthers = methods.flatMap((other) => (other === own ? [] : (other?.running ?? []))).sort((a, b) => a.fromNs - b.fromNs);
    const changes = rows.filter((row) => row.kind === 'stageState').filter(({ thing }) => thing === stream.id);
    return {
      name: own?.owner ?? stream.name,
      location: stream.location,
      ...timeOfStage(trace, { thread, changes, startsNs: own?.startsNs ?? [], running: own?.running ?? [], ofOthers }, chain),
      isLowerBound: own === undefined ? hasOtherWork : own.isIncomplete,
    };
  });
}

function lengthOf({ fromNs, toNs }: TimeRange): Nanoseconds {
  return Math.max(0, toNs - fromNs);
}
