// Joins recorded runs into one. Their records stay as they are; the manifest says how their times map to one clock.

import { attempt } from '../../model/attempt.ts';
import type { MergedRun, RunManifest } from '../../model/contract/launch.ts';
import { formatVersion } from '../../model/stored/container.ts';
import { type ClockPoint, createMapping, type MergedMachine, maxMergedRuns } from '../../model/stored/merged.ts';
import type { RecordedRun, RecordedThread } from '../../model/stored/recordedRun.ts';
import { type AlignedClock, alignClocks } from './alignClocks.ts';
import { findCrossings } from './findCrossings.ts';
import { type GroupedMachine, groupMachines } from './groupMachines.ts';
import { placedRunsOf } from './placedRuns.ts';
import { runIdOfSegment } from './runOfSegment.ts';

export interface MergeInput {
  /** For messages, such as its path. */
  readonly name: string;
  readonly run: RecordedRun;
}

export interface MergeResult {
  readonly run: RecordedRun;
  /** Messages of sockets that were left without their other side, because several are possible. */
  readonly ambiguous: number;
}

/** The inputs can't be merged. `message` says why, in one line. */
export class MergeError extends Error {}

const maxSpanNs = 100 * 86_400e9;

/**
 * An input may be merged itself. Its clocks are then found again. O(records), with memory for the messages.
 * @param onProgress - gets the share of the threads that have been read
 * @throws MergeError
 */
export function mergeRuns(inputs: readonly MergeInput[], runId: string, onProgress?: (share: number) => void): MergeResult {
  const runs = checked(inputs.flatMap(separate));
  const grouped = groupMachines(runs.map(({ run }) => run.manifest));
  const threadsOf = new Map(runs.map(({ run }) => [run.manifest, run.threads]));
  const placed = grouped.flatMap((machine) => machine.runs);
  const unaligned = grouped.map(({ name }, anchor): MergedMachine => ({ name, anchor, messages: 0, clock: [[0, 0, 0]] }));
  const threads = placed.flatMap(({ manifest }) => threadsOf.get(manifest)!);
  const { crossings, machines, ambiguous } = findCrossings(describeWhole(runId, unaligned, placed, 0), threads, onProgress);
  const firstMs = grouped[0].startedMs;
  const clocks = alignClocks(
    machines.map((machine, at) => ({ ...machine, wallNs: (grouped[at].startedMs - firstMs) * 1e6 || 0 })),
    crossings,
  );
  const zeroNs = checkedZero(clocks, grouped);
  const aligned = clocks.map(({ anchor, clock }, at): MergedMachine => {
    const fromZero = clock.map(([machineNs, traceNs, errorNs]): ClockPoint => [machineNs, traceNs - zeroNs, errorNs]);
    return { name: grouped[at].name, anchor, messages: machines[at].messages, clock: fromZero };
  });
  const manifest = withEnd(describeWhole(runId, aligned, placed, (firstMs || 0) + zeroNs / 1e6));
  const damage = runs.flatMap(({ name, run }) => (run.damage === null ? [] : `${name}: ${run.damage}`));
  return {
    run: {
      manifest,
      threads: placed.flatMap((each) =>
        threadsOf.get(each.manifest)!.map((own) => mapIndex(own, aligned[each.machine].clock, each.offsetNs)),
      ),
      damage: damage.length === 0 ? null : [...new Set(damage)].join('; '),
    },
    ambiguous,
  };
}

/** Returns the runs of a merged input, with the times of their sections as they were recorded. */
function separate({ name, run: whole }: MergeInput): readonly MergeInput[] {
  const { merged } = whole.manifest;
  if (merged === undefined) return [{ name, run: whole }];
  const threadsOf = Map.groupBy(whole.threads, ({ frames }) => runIdOfSegment(attempt(() => frames[0]?.payload)));
  return merged.runs.map(({ manifest, machine, offsetNs }) => {
    const inverse = merged.machines[machine].clock.map(([machineNs, traceNs]): ClockPoint => [traceNs, machineNs - offsetNs, 0]);
    const threads = (threadsOf.get(manifest.runId) ?? []).map((thread) => mapIndex(thread, inverse, 0));
    return {
      name,
      run: {
        manifest,
        threads,
        get damage() {
          return whole.damage;
        },
      },
    };
  });
}

function checked(runs: readonly MergeInput[]): readonly MergeInput[] {
  if (runs.length > maxMergedRuns)
    throw new MergeError(`expected at most ${maxMergedRuns} runs, found ${runs.length}; merge fewer at a time`);
  for (const [first, second] of Map.groupBy(runs, ({ run }) => run.manifest.runId).values())
    if (second !== undefined)
      throw new MergeError(`${second.name}: expected another run, found the same one as in ${first.name}; leave one of them out`);
  return runs;
}

/** The earliest time of any machine. */
function checkedZero(clocks: readonly AlignedClock[], machines: readonly GroupedMachine[]): number {
  const zeroNs = Math.min(...clocks.map(({ clock }) => clock[0][1]));
  const late = clocks.findIndex(({ clock }) => clock.at(-1)![1] - zeroNs > maxSpanNs);
  if (late < 0) return zeroNs;
  const days = Math.ceil((clocks[late].clock.at(-1)![1] - zeroNs) / 86_400e9);
  throw new MergeError(
    `expected runs within 100 days, found that ${machines[late].name} ends ${days} days after the first start; merge runs of the same time`,
  );
}

/** Maps the times by which a reader chooses the sections of an excerpt. */
function mapIndex({ frames, cutBytes, endNs }: RecordedThread, clock: readonly ClockPoint[], offsetNs: number): RecordedThread {
  const map = createMapping(clock, offsetNs);
  return {
    cutBytes,
    endNs: endNs === undefined ? undefined : map(endNs),
    frames: frames.map((frame) =>
      Object.create(frame, { startNs: { value: frame.startNs === undefined ? undefined : map(frame.startNs) } }),
    ),
  };
}

function describeWhole(runId: string, machines: readonly MergedMachine[], runs: readonly MergedRun[], startedMs: number): RunManifest {
  const { cwd, level, machine } = runs[0].manifest;
  const command = [
    'merge',
    ...(machines.length > 1 ? machines.map(({ name }) => name) : runs.map(({ manifest }) => manifest.command.at(-1) ?? '')),
  ];
  const startedAt = attempt(() => new Date(startedMs).toISOString()) ?? '';
  return { version: formatVersion, runId, startedAt, origin: '0', command, cwd, level, machine, merged: { machines, runs } };
}

/** Readers take the duration from here before they have read the records. */
function withEnd(whole: RunManifest): RunManifest {
  const runs = placedRunsOf(whole).map(({ manifest }) => manifest);
  const atNs = Math.max(...whole.merged!.machines.map(({ clock }) => clock.at(-1)![1]));
  const ending = runs.every(({ ended }) => ended !== undefined) ? { ended: { ...runs[0].ended!, atNs } } : { savedNs: atNs };
  const fromNs = Math.min(...runs.map(({ excerpt }) => excerpt?.fromNs ?? 0));
  return { ...whole, ...ending, ...(fromNs > 0 && { excerpt: { fromNs, toNs: atNs, runNs: atNs } }) };
}
