// Finds the stretches of a run that would take the width from everything else: threads only start in them, or all wait for long.
//
//     calls that run    █                        █  █ █                                █
//     stretches          └─ 1.2 s, workers start ┘     └──────── 30 s, all wait ───────┘

import { busyTime } from '../../analysis/blocks/blocks.ts';
import type { Fold } from '../../layout/folds.ts';
import { mergeLives } from '../../layout/threads/threadLives.ts';
import { spanOf } from '../../layout/timeWindow.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { EventIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { slicesOf } from '../../model/trace/taskHistory.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { startedNsOf, startOfCall } from './shownCalls.ts';

type Stretch = Omit<Fold, 'shownNs'>;

/** A fold is as wide as this part of the time outside of all folds. Its ends stay unfolded for a part of that, to leave room for arrows. */
const [foldShare, edgeShare] = [1 / 9, 1 / 8];
/** Shorter sleeps are what a small program is about. */
const minWaitNs = 2e9;
/** With more breaks, the picture would no longer show proportions. */
const maxFolds = 5;

/** In order of time. `events`: the ends of the arrows. */
export function findFolds(trace: Trace, calls: readonly TaskIndex[], events: readonly EventIndex[]): readonly Fold[] {
  const longest = gapsBetween(trace, calls, events)
    .flatMap((gap) => stretchesIn(trace, gap))
    .sort((a, b) => spanOf(b) - spanOf(a));
  // Each stretch that stays unfolded makes the others less worth it.
  for (let chosen = longest.slice(0, maxFolds); ; ) {
    const restNs = chosen.reduce((ns, stretch) => ns - spanOf(stretch), trace.header.durationNs);
    const shownNs = Math.max(1, restNs * foldShare);
    const worthy = chosen.filter((stretch) => spanOf(stretch) > 2 * (stretch.kind === 'starting' ? shownNs : restNs));
    if (worthy.length === chosen.length) return chosen.map((stretch) => foldOf(stretch, shownNs)).sort((a, b) => a.fromNs - b.fromNs);
    chosen = worthy;
  }
}

function foldOf({ kind, fromNs, toNs }: Stretch, shownNs: Nanoseconds): Fold {
  return { kind, fromNs: fromNs === 0 ? 0 : fromNs + shownNs * edgeShare, toNs: toNs - shownNs * edgeShare, shownNs };
}

/** The times in which none of the calls runs, and nothing is sent or received. */
function gapsBetween(trace: Trace, calls: readonly TaskIndex[], events: readonly EventIndex[]): readonly TimeRange[] {
  const { startNs, endNs } = trace.slices;
  const moments = [0, trace.header.durationNs, ...events.map((event) => trace.events.timeNs.at(event))];
  const ran = calls.flatMap((call) =>
    Array.from(slicesOf(trace, call), (slice) => ({ from: Math.max(startNs.at(slice), startOfCall(trace, call)), to: endNs.at(slice) })),
  );
  const busy = mergeLives([...ran.filter(({ from, to }) => from <= to), ...moments.map((ns) => ({ from: ns, to: ns }))], 0);
  return busy.slice(1).map(({ from }, at) => ({ fromNs: busy[at].to, toNs: from }));
}

/** A gap can begin with the start of threads, and go on as a wait. A part in which packages work is neither. */
function stretchesIn(trace: Trace, { fromNs, toNs }: TimeRange): readonly Stretch[] {
  const { threads, events } = trace;
  const started = startedNsOf(trace);
  const starts = threads.map((thread, at) => ({ from: events.timeNs.at(events.cause[eventAt(thread, 1)]) || 0, to: started[at] }));
  // Top-level code without a lane runs briefly between the start of its thread and that of the next one.
  const first = mergeLives(starts, (toNs - fromNs) * foldShare).find(({ from, to }) => from <= fromNs && to > fromNs);
  const startedNs = Math.min(toNs, first?.to ?? fromNs);
  const workIn = (range: TimeRange): Nanoseconds =>
    started.reduce((ns, ownNs, thread) => ns + Math.max(0, busyTime(trace, thread, Math.max(range.fromNs, ownNs), range.toNs)), 0);
  const stretches: readonly Stretch[] = [
    { kind: 'starting', fromNs, toNs: startedNs },
    { kind: 'waiting', fromNs: startedNs, toNs },
  ];
  return stretches.filter((each) => workIn(each) < spanOf(each) / 3 && (each.kind === 'starting' || spanOf(each) >= minWaitNs));
}
