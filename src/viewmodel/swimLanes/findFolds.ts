// Finds the stretches of a run that would take the width from everything else: threads only start in them, or all wait for long.
//
//     calls that run    █                        █  █ █                                █
//     stretches          └─ 1.2 s, workers start ┘     └──────── 30 s, all wait ───────┘
//
// A gap is a time in which no shown call runs. It has up to two stretches: threads start, and then all wait. A stretch that is long
// beside the rest of the run becomes a fold, which is drawn narrow.

import { giveUpMarksOf } from '../../analysis/abandoned/marks.ts';
import { busyTime } from '../../analysis/blocks/blocks.ts';
import { launchersOf } from '../../analysis/launchers.ts';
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

/** A fold is as wide as this part of the time outside of all folds. */
const foldShare = 1 / 9;
/** Each end of a stretch stays unfolded for this part of a fold's width, to leave room for arrows. */
const edgeShare = 1 / 8;
/** Code without a lane, as of packages, may run for this part of a stretch. */
const maxWorkShare = 1 / 3;
/** Shorter sleeps are what a small program is about. */
const minWaitNs = 2e9;
/** With more breaks, the picture would no longer show proportions. */
const maxFolds = 5;

/** In order of time. `events`: the ends of the arrows. */
export function findFolds(trace: Trace, calls: readonly TaskIndex[], events: readonly EventIndex[]): readonly Fold[] {
  const longest = gapsBetween(trace, calls, events)
    .flatMap((gap) => stretchesIn(trace, gap))
    .sort((a, b) => spanOf(b) - spanOf(a));
  const chosen = keepLongStretches(trace, longest.slice(0, maxFolds));
  const shownNs = widthOfFold(timeOutside(trace, chosen));
  return chosen.map((stretch) => foldOf(stretch, shownNs)).sort((a, b) => a.fromNs - b.fromNs);
}

/** A stretch that is dropped lengthens the rest of the run, so the others are judged again. */
function keepLongStretches(trace: Trace, stretches: readonly Stretch[]): readonly Stretch[] {
  const restNs = timeOutside(trace, stretches);
  const long = stretches.filter((stretch) => isWorthFolding(stretch, restNs));
  return long.length === stretches.length ? long : keepLongStretches(trace, long);
}

/** A start folds as soon as that halves it. A wait belongs to the program, so it folds only if it is twice as long as the rest. */
function isWorthFolding(stretch: Stretch, restNs: Nanoseconds): boolean {
  if (stretch.kind === 'starting') return spanOf(stretch) > 2 * widthOfFold(restNs);
  return spanOf(stretch) > 2 * restNs;
}

function timeOutside({ header }: Trace, stretches: readonly Stretch[]): Nanoseconds {
  return stretches.reduce((ns, stretch) => ns - spanOf(stretch), header.durationNs);
}

function widthOfFold(restNs: Nanoseconds): Nanoseconds {
  return Math.max(1, restNs * foldShare);
}

function foldOf({ kind, fromNs, toNs }: Stretch, shownNs: Nanoseconds): Fold {
  const edgeNs = shownNs * edgeShare;
  return { kind, fromNs: fromNs === 0 ? 0 : fromNs + edgeNs, toNs: toNs - edgeNs, shownNs };
}

/** The times in which none of the calls runs, nothing is sent or received, and no work goes on after its caller gave up. */
function gapsBetween(trace: Trace, calls: readonly TaskIndex[], events: readonly EventIndex[]): readonly TimeRange[] {
  const { startNs, endNs } = trace.slices;
  const moments = [0, trace.header.durationNs, ...events.map((event) => trace.events.timeNs.at(event))];
  const ran = calls.flatMap((call) =>
    Array.from(slicesOf(trace, call), (slice) => ({ from: Math.max(startNs.at(slice), startOfCall(trace, call)), to: endNs.at(slice) })),
  );
  const abandoned = giveUpMarksOf(trace).all.map(({ fromNs, toNs }) => ({ from: fromNs, to: toNs }));
  const busy = mergeLives([...ran.filter(({ from, to }) => from <= to), ...abandoned, ...moments.map((ns) => ({ from: ns, to: ns }))], 0);
  return busy.slice(1).map(({ from }, at) => ({ fromNs: busy[at].to, toNs: from }));
}

function stretchesIn(trace: Trace, gap: TimeRange): readonly Stretch[] {
  const startedNs = endOfStarts(trace, gap);
  const starting: Stretch = { kind: 'starting', fromNs: gap.fromNs, toNs: startedNs };
  const waiting: Stretch = { kind: 'waiting', fromNs: startedNs, toNs: gap.toNs };
  const stretches = spanOf(waiting) >= minWaitNs ? [starting, waiting] : [starting];
  return stretches.filter((stretch) => workIn(trace, stretch) < spanOf(stretch) * maxWorkShare);
}

/** Until when threads start, one after another, from the beginning of a gap. That beginning if none starts then. */
function endOfStarts(trace: Trace, gap: TimeRange): Nanoseconds {
  const { threads, events } = trace;
  const startedNs = endsOfStarts(trace);
  const starts = threads.map((thread, at) => {
    const spawn = events.cause[eventAt(thread, 1)];
    return { from: events.timeNs.at(spawn) || 0, to: startedNs[at] };
  });
  // Top-level code without a lane runs briefly between the start of its thread and that of the next one.
  const maxBreakNs = spanOf(gap) * foldShare;
  const current = mergeLives(starts, maxBreakNs).find(({ from, to }) => from <= gap.fromNs && to > gap.fromNs);
  return current === undefined ? gap.fromNs : Math.min(gap.toNs, current.to);
}

/** By thread. All that a launcher does before the user's first thread runs is a part of the start. */
function endsOfStarts(trace: Trace): readonly Nanoseconds[] {
  const launchers = launchersOf(trace);
  const startedNs = startedNsOf(trace);
  const firstNs = Math.min(...startedNs.filter((_, thread) => !launchers.has(thread)));
  return startedNs.map((ns, thread) => (launchers.has(thread) ? Math.max(ns, firstNs) : ns));
}

/** How long all threads have run, apart from their starts. */
function workIn(trace: Trace, { fromNs, toNs }: TimeRange): Nanoseconds {
  return endsOfStarts(trace).reduce((sum, startedNs, thread) => {
    const busyNs = busyTime(trace, thread, Math.max(fromNs, startedNs), toNs);
    return sum + Math.max(0, busyNs);
  }, 0);
}
