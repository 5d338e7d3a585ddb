// Numbers the findings of a run and places their flags.

import { timeOfEvidence } from '../../analysis/evidenceAddress.ts';
import type { Evidence, Finding } from '../../analysis/finding.ts';
import type { TimeRange } from '../../model/excerpt.ts';
import type { LaneIndex } from '../../model/indexes.ts';
import { threadOfEvent } from '../../model/threadEvents.ts';
import type { Trace } from '../../model/trace.ts';
import type { RangeStory } from '../../protocol/runStory.ts';

/** A flag has room for two digits. */
const maxFindings = 99;

/** Keeps only the evidence in the range. A finding has the same number in every range. O(evidence). */
export function numberFindings(trace: Trace, all: readonly Finding[], range: TimeRange): Pick<RangeStory, 'findings' | 'findingCount'> {
  const overlaps = ({ fromNs, toNs }: TimeRange): boolean => fromNs <= range.toNs && toNs >= range.fromNs;
  const inRange = all.flatMap((finding, at) => {
    const evidence = finding.evidence.filter((row) => overlaps(rangeOf(trace, row)));
    if (evidence.length === 0) return [];
    return [{ ...finding, evidence, number: at + 1, flag: { ...rangeOf(trace, evidence[0]), lanes: lanesOf(trace, evidence[0]) } }];
  });
  return { findings: inRange.slice(0, maxFindings), findingCount: inRange.length };
}

function rangeOf(trace: Trace, row: Evidence): TimeRange {
  const [fromNs, toNs] = timeOfEvidence(trace, row);
  return { fromNs: fromNs || 0, toNs: Number.isNaN(toNs) ? trace.header.durationNs : toNs };
}

function lanesOf(trace: Trace, { kind, index }: Evidence): LaneIndex[] {
  const { tasks, waits, spans, threads } = trace;
  if (kind === 'event') return [threads[threadOfEvent(trace, index)].lane];
  if (kind === 'span') return [spans.lane[index], threads[spans.thread[index]].lane].filter((lane) => lane >= 0);
  const task = kind === 'task' ? index : waits.task[index];
  return [tasks.lane[task], threads[tasks.thread[task]].lane];
}
