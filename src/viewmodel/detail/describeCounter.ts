// Describes a counter at a point in time: its values, and their mean and maximum over the whole run.

import { type CounterLayer, type CounterTrack, formatCounter, isInHole } from '../../layout/counters/counterTracks.ts';
import type { Range } from '../../layout/counters/stepPyramid.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { isPoolWork } from '../../model/kinds/resourceKinds.ts';
import type { LaneIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { runOfLane } from '../../model/trace/runs.ts';
import { resourceOf, slicesOf, taskEnd } from '../../model/trace/taskHistory.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { CounterKind } from '../../model/vocabulary.ts';
import type { Detail } from '../../protocol/timelineSource.ts';
import { formatCount, formatDuration, formatInstant, formatPercent } from '../../text/format.ts';
import { t, translatable } from '../../text/translate.ts';
import { type Description, fact, noHistory } from './description.ts';

const layerLabels: Readonly<Record<CounterKind, string>> = {
  running: translatable('on CPU'),
  runnable: translatable('waiting for CPU'),
  memory: translatable('resident memory'),
  heap: translatable('heap in use'),
  eventLoop: translatable('event loop busy'),
  eventLoopDelay: translatable('longest delay'),
  poolBusy: translatable('active'),
  poolQueued: translatable('queued'),
};

export function describeCounter(index: TraceIndex, lane: LaneIndex, atNs: Nanoseconds): Description {
  const { lanes } = index.trace;
  const track = index.counters.of(lane);
  return {
    title: lanes[lane].kind === 'machine' ? t('CPU of all traced processes') : `${lanes[lane].name} · ${ownerOf(index, lane)}`,
    kind: t('counter'),
    source: null,
    facts: track === undefined ? [] : factsOf(index, lane, track, atNs),
    history: noHistory,
    messages: [],
  };
}

/** The name of the process or machine to which the counter belongs. */
function ownerOf(index: TraceIndex, lane: LaneIndex): string {
  const { lanes } = index.trace;
  let at = lane;
  while (lanes[at].kind === 'system' && lanes[at].parent >= 0) at = lanes[at].parent;
  return lanes[at].name;
}

function factsOf(index: TraceIndex, lane: LaneIndex, track: CounterTrack, atNs: Nanoseconds): Detail['facts'] {
  const { layers, unit } = track;
  const { steps } = layers[0];
  const step = steps.stepAt(atNs);
  if (step < 0 || atNs >= steps.endNs || isInHole(track, atNs, atNs + 1)) return [fact(t('time'), t('{0}: no data', formatInstant(atNs)))];
  const from = steps.fromNs[step];
  const to = steps.fromNs[step + 1] ?? steps.endNs;
  return [
    ...layers.map((layer) => fact(t(layerLabels[layer.kind]), valueAt(track, layer, atNs))),
    ...(unit === 'part' && layers[0].kind === 'running' ? [fact(t('idle'), formatPercent(1 - sumAt(layers, atNs)))] : []),
    ...(layers[0].kind === 'poolBusy' ? requestFacts(index, lane, atNs).map(([name, text]) => fact(name, text)) : []),
    fact(t('duration'), t('{0}, starting at {1}', formatDuration(to - from), formatInstant(from))),
    ...(track.isPartial ? [] : [fact(t('average'), wholeRun(track, 'mean'))]),
    fact(t('maximum'), `${track.isPartial ? '≥ ' : ''}${wholeRun(track, 'high')}`),
  ];
}

function valueAt({ unit }: CounterTrack, { steps }: CounterLayer, atNs: Nanoseconds): string {
  const value = steps.value[steps.stepAt(atNs)];
  if (value === undefined || atNs >= steps.endNs) return '–';
  return unit === 'cpus' ? `${formatCounter(unit, value)} ${value === 1 ? t('CPU') : t('CPUs')}` : formatCounter(unit, value);
}

function sumAt(layers: readonly CounterLayer[], atNs: Nanoseconds): number {
  const total = layers.reduce((sum, { steps }) => sum + (steps.value[steps.stepAt(atNs)] ?? 0), 0);
  return Math.min(1, total);
}

/** A statistic of each layer over the whole run: `44% on CPU, 13% waited for CPU`. */
function wholeRun({ layers, unit }: CounterTrack, measure: keyof Range): string {
  const parts = layers.flatMap(({ kind, steps }) => {
    const all = steps.range(steps.startNs, steps.endNs);
    const value = all === null ? null : formatCounter(unit, all[measure]);
    return value === null ? [] : [layers.length === 1 ? value : `${value} ${t(layerLabels[kind])}`];
  });
  return parts.join(', ');
}

/** The requests in the libuv thread pool at that time, most frequent first: `crypto pbkdf2 × 8`. O(I/O tasks of the process). */
function requestFacts(index: TraceIndex, lane: LaneIndex, atNs: Nanoseconds): readonly (readonly [string, string])[] {
  const { lanes } = index.trace;
  const run = runOfLane(index.trace, lane);
  const counts = new Map<string, number>();
  for (const [group, { tasks }] of index.groups) {
    const isOwn = lanes[group].pid === lanes[lane].pid && runOfLane(index.trace, group) === run;
    if (!isOwn || !isPoolWork(resourceOf(index.trace, tasks[0]))) continue;
    for (const task of tasks) {
      if (index.trace.tasks.createdNs.at(task) > atNs || requestEnd(index, task) <= atNs) continue;
      counts.set(lanes[group].name, (counts.get(lanes[group].name) ?? 0) + 1);
    }
  }
  const list = [...counts].sort(([, a], [, b]) => b - a).map(([name, count]) => `${name} × ${formatCount(count)}`);
  return list.length === 0 ? [] : [[t('requests'), list.join(', ')]];
}

/** The start of the request's callback; without a callback, the end of the task. */
function requestEnd(index: TraceIndex, task: TaskIndex): Nanoseconds {
  const [first] = slicesOf(index.trace, task);
  return first === undefined ? taskEnd(index.trace, task) : index.trace.slices.startNs.at(first);
}
