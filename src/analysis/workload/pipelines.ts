// Finds the chains of piped streams and generators, and says for each stage how long it was busy, idle, or held up by the next one.

import { entryOf } from '../../model/entryOf.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { sumOf } from '../../model/sumOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { busyTime } from '../blocks/blocks.ts';
import { byThread, observationsOf } from '../observations.ts';
import { recordedThingsOf } from '../things/recordedThings.ts';
import type { HistoryEntry, Thing } from '../things/thing.ts';
import { linksOfBridge, type StageKey, type StageLink, stageOfCall } from './callStages.ts';
import { findStageMethods, type StageMethods } from './stageMethods.ts';
import type { Stage } from './stageTime.ts';
import { timeOfStage } from './stageTime.ts';

/** The range is from the last call of `pipe` until the last stage has finished. */
export interface Pipeline extends TimeRange {
  readonly thread: ThreadIndex;
  readonly stages: readonly Stage[];
}

type PipeFact = Observation<'streamPiped' | 'streamBridged' | 'stageState'>;

/** A stream, or a call. */
type Member = Thing | TaskIndex;

/** As a share of the pipeline's time. */
const maxOtherWork = 0.1;

/**
 * The one that lasted longest; null if none lasted `minNs`. Two streams of Node.js alone, as in `child.stdout.pipe(file)`, don't count.
 * Neither do streams of packages that never end, such as those of a logger.
 */
export function longestPipelineOf(trace: Trace, minNs: Nanoseconds): Pipeline | null {
  const facts = byThread(trace, observationsOf(trace, 'streamPiped', 'streamBridged', 'stageState'));
  if (facts.size === 0) return null;
  const streams = Map.groupBy(
    recordedThingsOf(trace).filter(({ kind }) => kind === 'stream'),
    ({ thread }) => thread,
  );
  const chains = [...facts].flatMap(([thread, rows]) => chainsOf(trace, thread, streams.get(thread) ?? [], rows));
  const finders = new Map<ThreadIndex, ReturnType<typeof findStageMethods>>();
  for (const chain of chains.filter((each) => lengthOf(each) >= minNs).sort((a, b) => lengthOf(b) - lengthOf(a))) {
    const { thread, members } = chain;
    const findMethods = entryOf(finders, thread, () => findStageMethods(trace, thread, streams.get(thread)!));
    const methods = members.map((member) => (isStream(member) ? findMethods(member) : undefined));
    const hasUserCode = methods.some((own) => own !== undefined) || !members.every(isStream);
    if (!hasUserCode && (members.length < 3 || endOf(trace, members) === undefined)) continue;
    return { thread, fromNs: chain.fromNs, toNs: chain.toNs, stages: stagesOf(trace, chain, methods, facts.get(thread)!) };
  }
  return null;
}

interface Chain extends TimeRange {
  readonly thread: ThreadIndex;
  readonly members: readonly Member[];
}

function isStream(member: Member): member is Thing {
  return typeof member !== 'number';
}

function linksOf(trace: Trace, fact: PipeFact): readonly StageLink[] {
  if (fact.kind === 'streamBridged') return linksOfBridge(trace, fact);
  return fact.kind === 'streamPiped' ? [{ from: `stream ${fact.thing}`, to: `stream ${fact.target}`, timeNs: fact.timeNs }] : [];
}

/** Of a stream with several targets, a chain follows the first. */
function chainsOf(trace: Trace, thread: ThreadIndex, streams: readonly Thing[], rows: readonly PipeFact[]): readonly Chain[] {
  const streamsByKey = new Map(streams.map((stream) => [`stream ${stream.id}`, stream]));
  const memberOf = (key: StageKey): Member | undefined =>
    key.startsWith('call ') ? Number(key.slice('call '.length)) : streamsByKey.get(key);
  const links = rows
    .flatMap((row) => linksOf(trace, row))
    .filter(({ from, to }) => memberOf(from) !== undefined && memberOf(to) !== undefined);
  const bySource = Map.groupBy(links, ({ from }) => from);
  const targets = new Set(links.map(({ to }) => to));
  return [...bySource.keys()]
    .filter((key) => !targets.has(key))
    .map((first) => {
      // The loop also visits what it adds, and ends at a cycle.
      const keys = new Set([first]);
      let fromNs = 0;
      for (const key of keys) {
        const link = bySource.get(key)?.[0];
        if (link === undefined) break;
        keys.add(link.to);
        fromNs = Math.max(fromNs, link.timeNs);
      }
      const members = Array.from(keys, (key) => memberOf(key)!);
      return { thread, members, fromNs, toNs: endOf(trace, members) ?? (trace.threads[thread].endNs || trace.header.durationNs) };
    })
    .filter((chain) => lengthOf(chain) > 0);
}

/** A standard stream never finishes, so the stage before it decides. */
function endOf(trace: Trace, members: readonly Member[]): Nanoseconds | undefined {
  const isEnd = ({ step }: HistoryEntry): boolean => step === 'finish' || step === 'endOfData' || step === 'close';
  const ends = members.map((member) => (isStream(member) ? member.steps.findLast(isEnd)?.timeNs : taskEnd(trace, member)));
  return ends.at(-1) ?? ends.at(-2);
}

function stagesOf(trace: Trace, chain: Chain, methods: readonly (StageMethods | undefined)[], rows: readonly PipeFact[]): readonly Stage[] {
  const { thread, members } = chain;
  // Code of Node.js or a package has no slices of its own. It is only known to be little if the thread has run little else.
  const ofMethodsNs = sumOf(
    methods.flatMap((own) => own?.running ?? []),
    lengthOf,
  );
  const hasOtherWork = busyTime(trace, thread, chain.fromNs, chain.toNs) - ofMethodsNs > lengthOf(chain) * maxOtherWork;
  return members.map((stream, at) => {
    if (!isStream(stream)) return stageOfCall(trace, stream, chain, at > 0);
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
