// Describes what is missing from a trace and why, in one sentence for each gap.

import type { ExpiredThreads, RunManifest } from '../../model/contract/launch.ts';
import { describeOrigin } from '../../model/stored/imported.ts';
import { forAudience } from '../../model/texts/audience.ts';
import type { KnownThread } from '../processes/processes.ts';
import type { UntracedProcess } from '../processes/untracedProcesses.ts';
import { tooManyRows } from '../rows/rowBudget.ts';
import type { SilentEnd } from '../stalls/silentEnds.ts';
import { type GapSummary, gapDescriptions } from '../thread/threadGaps.ts';
import type { ThreadReplay } from '../thread/threadReplay.ts';
import { describeLimits } from './describeLimits.ts';

/** Maximum number of notes from the tracer to include. Further notes are only counted. */
const maxNotes = 20;
/** Maximum number of sentences. A longer list is not readable. */
const maxGaps = 1000;

const cutText = 'Only a part of the trace was read, because it has far more tasks, spans or lanes than is usual for its size.';
const otherParts = {
  terminal: 'To read another part, run check or export with --from and --to.',
  editor: 'The command line can read other parts.',
};

export interface Losses {
  readonly lost: number;
  readonly lostAtMost: number;
  readonly dropped: number;
}

/**
 * Counts the lost and dropped records. A thread that did not close its segment may have lost its whole buffer. Since a record has at least
 * one byte, the size of the buffer is an upper bound for their number.
 */
export function countLosses({ expired }: RunManifest, threads: readonly KnownThread[], live: boolean): Losses {
  let lost = 0;
  let unwritten = 0;
  let dropped = expired?.records ?? 0;
  for (const { replay, cutBytes } of threads) {
    lost += replay.ended?.lost ?? replay.gaps.lost;
    dropped += replay.gaps.dropped;
    if (!live) unwritten += cutBytes + (replay.ended === null ? replay.bufferBytes : 0);
  }
  return { lost, lostAtMost: lost + unwritten, dropped };
}

/** See `TraceHeader.hasLostDetail`. */
export function hasLostDetail(manifest: RunManifest, threads: readonly KnownThread[], untraced: readonly UntracedProcess[]): boolean {
  const replays = threads.map(({ replay }) => replay);
  const hasLeftFullDetail = manifest.level !== 'watch' && replays.some(({ levels }) => levels.level !== 'full');
  const hasGap = replays.some(({ gaps }) => gaps.list.some(({ reason }) => !gapDescriptions[reason].isChosen));
  const hasMissingParts = manifest.expired !== undefined || (manifest.pullProblems ?? []).length > 0;
  const hasUntracedProcess = untraced.some(({ isProven, reason }) => isProven && reason === undefined);
  const hasReachedLimit = describeLimits(replays.map(({ node }) => node.refusals)).length > 0;
  return hasLeftFullDetail || hasGap || hasMissingParts || hasUntracedProcess || hasReachedLimit;
}

/** For example `The main thread of process 7 (a.js): 120 records between 1.204 s and 1.310 s were dropped because recording was paused.` */
function describeGap(name: string, { reason, gaps, records, fromNs, toNs }: GapSummary, isPulled: boolean): string {
  const why = isPulled && reason === 'expired' ? 'not uploaded, or their upload was not pulled' : gapDescriptions[reason].text;
  const where = gaps === 1 ? 'between' : `in ${gaps} gaps between`;
  return `${name}: ${records} records ${where} ${seconds(fromNs)} and ${seconds(toNs)} were ${why}.`;
}

function describeOpenGap(name: string, { reason, fromNs }: NonNullable<ThreadReplay['gaps']['open']>): string {
  return `${name}: records after ${seconds(fromNs)} were ${gapDescriptions[reason].text}.`;
}

function describeExpired({ threads, records }: ExpiredThreads): string {
  return `Threads that had ended (${threads}, with ${records} records) were ${gapDescriptions.expired.text}.`;
}

function seconds(ns: number): string {
  return `${(ns / 1e9).toFixed(3)} s`;
}

interface Circumstances {
  readonly live: boolean;
  readonly isCut: boolean;
  /** By thread. */
  readonly silentEnds: readonly (SilentEnd | null)[];
}

function describeSilence(silence: SilentEnd | null): string {
  return silence === null ? '' : ` Its event loop may have been blocked since ${seconds(silence.startNs)}, as by an endless loop.`;
}

function describeUntraced({ pid, name, isProven, reason }: UntracedProcess): string {
  if (reason === 'otherRun') return `Process ${pid} (${name}) belongs to another recording, so it and its children are not in this trace.`;
  return isProven
    ? `Process ${pid} (${name}) was not traced: the tracer could not be loaded into it, or could not write to the folder of the run.`
    : `Process ${pid} (${name}) has no records in this part of the run. It may have some at another time, or may not be traced.`;
}

export function describeGaps(
  manifest: RunManifest,
  threads: readonly KnownThread[],
  untraced: readonly UntracedProcess[],
  headless: readonly string[],
  samplers: readonly ThreadReplay[],
  { live, isCut, silentEnds }: Circumstances,
): readonly string[] {
  const gaps: string[] = manifest.imported === undefined ? [] : [...describeOrigin(manifest.imported)];
  gaps.push(...(manifest.pullProblems ?? []).map((problem) => `In the store: ${problem}.`));
  if (isCut) gaps.push(`${cutText} ${forAudience(otherParts)}`);
  for (const why of headless)
    if (why !== tooManyRows) gaps.push(`A segment was skipped because its first record could not be read: ${why}.`);
  for (const [thread, { replay, header, cutBytes, damage }] of threads.entries()) {
    const name = `${header.threadId === 0 ? 'The main thread' : `Thread ${header.threadId}`} of process ${header.pid} (${header.name})`;
    if (damage === tooManyRows) gaps.push(`${name}: records after ${seconds(replay.state.nowNs)} were not read.`);
    else if (damage !== null) gaps.push(`${name} has damaged records. Only the records before the damage were read: ${damage}.`);
    else if (replay.ended === null && !live && replay.bufferBytes + cutBytes > 0) {
      gaps.push(
        `${name} was stopped before it wrote its last records: up to ${replay.bufferBytes + cutBytes} bytes are missing.${describeSilence(silentEnds[thread])}`,
      );
    }
    for (const dropped of replay.gaps.byReason.values())
      if (dropped.reason !== 'notLoaded') gaps.push(describeGap(name, dropped, manifest.pullProblems !== undefined));
    if (replay.gaps.open !== null) gaps.push(describeOpenGap(name, replay.gaps.open));
    const unreported = (replay.ended?.lost ?? 0) - replay.gaps.lost;
    if (unreported > 0) gaps.push(`${name}: ${unreported} records were lost because writing them failed.`);
  }
  if (manifest.expired !== undefined) gaps.push(describeExpired(manifest.expired));
  const expiredSamples = samplers[0]?.gaps.byReason.get('expired');
  if (expiredSamples !== undefined)
    gaps.push(`CPU usage and memory before ${seconds(expiredSamples.toNs)} were ${gapDescriptions.expired.text}.`);
  const missing = untraced.filter(({ reason }) => reason !== 'watcher' && reason !== 'stoppedEarly');
  gaps.push(...missing.slice(0, maxGaps).map(describeUntraced));
  gaps.push(...describeLimits(threads.map(({ replay }) => replay.node.refusals)));
  const notes = [...new Set(threads.flatMap(({ replay }) => [...replay.notes]))];
  gaps.push(...notes.slice(0, maxNotes));
  if (notes.length > maxNotes) gaps.push(`${notes.length - maxNotes} more notes from the tracer are in the trace as marks.`);
  if (threads.length === 0 && manifest.expired === undefined && manifest.excerpt === undefined && !live)
    gaps.push(`Nothing was recorded for ${manifest.command.join(' ') || 'the program'}.`);
  const count = gaps.length + Math.max(0, missing.length - maxGaps);
  return count <= maxGaps ? gaps : [...gaps.slice(0, maxGaps), `${count - maxGaps} more gaps are not listed.`];
}
