// Says which stage of a pipeline of streams was busy, idle, or held up by the next one.

import { longestPipelineOf } from '../analysis/workload/pipelines.ts';
import type { Stage } from '../analysis/workload/stageTime.ts';
import { shortLocation } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { ShareRow, Workload } from '../protocol/workload.ts';
import { displayName } from '../text/displayName.ts';
import { formatDuration, formatPercent } from '../text/format.ts';
import { t } from '../text/translate.ts';

/** A pipeline that lasts for less of the run does not explain it. */
const minShareOfRun = 0.25;

/** Null unless the run has such a pipeline. */
export function describePipeline(trace: Trace): Workload | null {
  const pipeline = longestPipelineOf(trace, trace.header.durationNs * minShareOfRun);
  if (pipeline === null) return null;
  const { stages, thread, fromNs, toNs } = pipeline;
  const ns = toNs - fromNs;

  const rows = stages.map((stage): ShareRow => {
    const { location, busyNs, heldNs } = stage;
    const times = { ns: Math.round(busyNs), share: busyNs / ns, heldShare: heldNs / ns };
    const bound = stage.isLowerBound && { isLowerBound: stage.isLowerBound };
    return { label: labelOf(stage, ns), place: location, ...times, ...bound, isBusy: true, thread, select: null };
  });
  const isComplete = stages.every(({ isLowerBound }) => !isLowerBound);
  const note = isComplete ? '' : t('Some synchronous work of the stages has no records, so their idle time is unknown.');
  const total = t('{0}, from the start of the pipeline to its end', formatDuration(ns));
  return { summary: summarize(stages, ns), tables: [{ kind: 'stages', title: t('Busy stages'), total, rows, note }] };
}

function labelOf({ name, busyNs, heldNs, isLowerBound }: Stage, ns: number): string {
  const held = formatPercent(heldNs / ns);
  if (isLowerBound) return t('{0}: held up by the next stage {1}', displayName(name), held);
  const idle = formatPercent(Math.max(0, 1 - (busyNs + heldNs) / ns));
  return t('{0}: idle {1}, held up by the next stage {2}', displayName(name), idle, held);
}

function summarize(stages: readonly Stage[], ns: number): string {
  const busiest = stages.reduce((most, stage) => (stage.busyNs > most.busyNs ? stage : most));
  const mayBeOther = stages.some(({ isLowerBound, heldNs }) => isLowerBound && ns - heldNs > busiest.busyNs);
  const duration = formatDuration(ns);
  if (mayBeOther && 2 * busiest.busyNs < ns)
    return t('The pipeline took {0}. Its busiest stage is unknown, because some synchronous work has no records.', duration);

  const name = displayName(busiest.name);
  const subject = busiest.location === null ? name : `${name} (${shortLocation(busiest.location)})`;
  const share = formatPercent(busiest.busyNs / ns);
  const busy = busiest.isLowerBound
    ? t('The pipeline took {0}, and its stage {1} was busy at least {2} of that time.', duration, subject, share)
    : t('The pipeline took {0}, and its stage {1} was busy {2} of that time.', duration, subject, share);
  const before = stages[stages.indexOf(busiest) - 1];
  if (before === undefined || 2 * before.heldNs < ns) return busy;
  return `${busy} ${t('It held up {0} for {1} of the time.', displayName(before.name), formatPercent(before.heldNs / ns))}`;
}
