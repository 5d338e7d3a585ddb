// The runs of a merged trace, with their times on the clock of the trace.

import type { RunManifest } from '../../model/contract/launch.ts';
import { createMapping } from '../../model/stored/merged.ts';

export interface PlacedRun {
  /** Its times are those of the trace. */
  readonly manifest: RunManifest;
  readonly machine: number;
  /** Returns a function from recorded times to those of the trace. It is fastest for times in order, so each thread takes its own. */
  createMapping(): (recordedNs: number) => number;
}

const placed = new WeakMap<RunManifest, readonly PlacedRun[]>();

/** Empty unless the manifest is that of a merged trace. The same objects for the same manifest. */
export function placedRunsOf(whole: RunManifest): readonly PlacedRun[] {
  if (whole.merged === undefined) return [];
  const { machines, runs } = whole.merged;
  const place = ({ manifest, machine, offsetNs }: (typeof runs)[number]): PlacedRun => {
    const create = (): ((recordedNs: number) => number) => createMapping(machines[machine].clock, offsetNs);
    return { manifest: withinExcerpt(mapTimes(manifest, create()), whole), machine, createMapping: create };
  };
  if (!placed.has(whole)) placed.set(whole, runs.map(place));
  return placed.get(whole)!;
}

function mapTimes(manifest: RunManifest, map: (recordedNs: number) => number): RunManifest {
  const { ended, expired, endlessStalls, excerpt, trigger, savedNs } = manifest;
  return {
    ...manifest,
    ...(ended && { ended: { ...ended, atNs: map(ended.atNs), ...(ended.stoppedNs !== undefined && { stoppedNs: map(ended.stoppedNs) }) } }),
    ...(expired && { expired: { ...expired, lastStartNs: map(expired.lastStartNs) } }),
    ...(endlessStalls && { endlessStalls: endlessStalls.map((stall) => ({ ...stall, startNs: map(stall.startNs) })) }),
    ...(excerpt && { excerpt: { ...excerpt, fromNs: map(excerpt.fromNs), toNs: map(excerpt.toNs), runNs: map(excerpt.runNs) } }),
    ...(trigger && { trigger: { ...trigger, atNs: map(trigger.atNs) } }),
    ...(savedNs !== undefined && { savedNs: map(savedNs) }),
  };
}

/** If only an excerpt of the merged trace is loaded, so it is of each run. */
function withinExcerpt(manifest: RunManifest, { excerpt: loaded }: RunManifest): RunManifest {
  if (loaded === undefined) return manifest;
  const { ended, excerpt: own, ...rest } = manifest;
  const runNs = own?.runNs ?? ended?.atNs ?? manifest.savedNs ?? loaded.runNs;
  const toNs = Math.min(loaded.toNs, own?.toNs ?? runNs);
  const excerpt = { ...own, fromNs: Math.min(toNs, Math.max(loaded.fromNs, own?.fromNs ?? 0)), toNs, runNs };
  if (toNs >= runNs) return { ...manifest, excerpt };
  return { ...rest, excerpt: { ...excerpt, ...(ended?.code != null && { exitCode: ended.code }) } };
}
