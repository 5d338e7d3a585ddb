// Maps the clock of each machine to that of the trace, so that no message arrives before it was sent.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { ClockPoint } from '../../model/stored/merged.ts';
import { type Bounds, boundShifts, type ClockPoints } from './clockBounds.ts';
import { simplifyClock } from './simplifyClock.ts';

export interface MachineClock {
  /** Its times are from 0 to this. */
  readonly endNs: number;
  /** Its time 0 according to the wall clocks, counted from that of the first machine. */
  readonly wallNs: number;
  /** The most by which one of its recorded times is wrong. */
  readonly errorNs: number;
}

/** By message, with the times on the clock of each machine. */
export type Crossings = Readonly<Record<'from' | 'to' | 'sentNs' | 'receivedNs', ArrayLike<number>>>;

export interface AlignedClock {
  readonly anchor: number;
  /** The times of the trace are counted from time 0 of the first machine, and can be negative. */
  readonly clock: readonly ClockPoint[];
}

/** Two quartz clocks differ by less than the first rate. NTP can slew one by more, and the clock of a paused machine jumps. */
const drifts = [200e-6, 1e-3, 1e-2, 0.1, 0.9];
/** Keeps the order of a send and its receive when both are rounded. */
const marginNs = 4;

/** The first machine keeps its clock. O(messages log messages + messages × groups of machines). */
export function alignClocks(machines: readonly MachineClock[], crossings: Crossings): readonly AlignedClock[] {
  const points = listPoints(machines, crossings);
  const { first, timeNs } = points;
  const shift = new Float64Array(timeNs.length).fill(Number.NaN);
  const errorNs = new Float64Array(timeNs.length);
  const anchors = machines.map(() => -1);
  const slackNs = 2 * Math.max(...machines.map((machine) => machine.errorNs));
  const withMessages = new Set([...Array.from(crossings.from), ...Array.from(crossings.to)]);
  for (let anchor = 0; anchor >= 0; anchor = anchors.indexOf(-1)) {
    const own = [first[anchor], first[anchor + 1]] as const;
    const before = anchor > 0 && withMessages.has(anchor) ? firstBounds(points, shift, -marginNs) : undefined;
    shift.fill(withinLimits(machines[anchor].wallNs, before, ...own), ...own);
    anchors[anchor] = anchor;
    const loose = withMessages.has(anchor) ? firstBounds(points, onlyAt(shift, ...own), slackNs) : undefined;
    if (loose === undefined) continue;
    const limits = firstBounds(points, shift, -marginNs) ?? loose;
    for (const machine of anchors.keys()) {
      if (anchors[machine] >= 0 || !Number.isFinite(loose.most[first[machine]] - loose.least[first[machine]])) continue;
      anchors[machine] = anchor;
      for (let at = first[machine]; at < first[machine + 1]; at++) {
        shift[at] = (limits.least[at] + limits.most[at]) / 2;
        errorNs[at] = Math.max(Math.abs(loose.most[at] - shift[at]), Math.abs(shift[at] - loose.least[at]));
      }
    }
  }
  const room = roomOfPoints(points, shift, errorNs);
  return anchors.map((anchor, machine) => ({
    anchor,
    clock: simplifyClock({ timeNs, shift, errorNs, ...room }, first[machine], first[machine + 1], anchor === machine ? 0 : drifts[0]),
  }));
}

function firstBounds(points: ClockPoints, fixed: Float64Array, slackNs: number): Bounds | undefined {
  for (const drift of drifts) {
    const bounds = boundShifts(points, fixed, { drift, slackNs });
    if (bounds !== null) return bounds;
  }
  return undefined;
}

function onlyAt(shift: Float64Array, first: number, end: number): Float64Array {
  return new Float64Array(shift.length).fill(Number.NaN).fill(shift[first], first, end);
}

/** Messages in only one direction limit a machine from one side. */
function withinLimits(wallNs: number, limits: Bounds | undefined, first: number, end: number): number {
  let shift = wallNs;
  for (let at = first; limits !== undefined && at < end; at++)
    shift = Math.min(Math.max(shift, Math.ceil(limits.least[at])), Math.floor(limits.most[at]));
  return shift;
}

/** Each machine also has a point at its start and at its end. */
function listPoints(machines: readonly MachineClock[], { from, to, sentNs, receivedNs }: Crossings): ClockPoints {
  const times = machines.map(({ endNs }) => [0, endNs]);
  for (let message = 0; message < from.length; message++) {
    times[from[message]].push(sentNs[message]);
    times[to[message]].push(receivedNs[message]);
  }
  const distinct = times.map((own) =>
    Float64Array.from(own)
      .sort()
      .filter((time, at, all) => time !== all[at - 1]),
  );
  const first = [0];
  for (const { length } of distinct) first.push(first.at(-1)! + length);
  const timeNs = new Float64Array(first.at(-1)!);
  for (const [machine, own] of distinct.entries()) timeNs.set(own, first[machine]);
  const pointOf = (machine: number, atNs: number): number =>
    first[machine] + countBefore(distinct[machine].length, (at) => distinct[machine][at] < atNs);
  return {
    timeNs,
    first,
    send: Uint32Array.from(from, (machine, message) => pointOf(machine, sentNs[message])),
    receive: Uint32Array.from(to, (machine, message) => pointOf(machine, receivedNs[message])),
  };
}

/** By point: how far it may move without a message going backwards, and while it stays near the middle of its bounds. */
function roomOfPoints(
  { timeNs, send, receive }: ClockPoints,
  shift: Float64Array,
  errorNs: Float64Array,
): Record<'earlier' | 'later', Float64Array> {
  const earlier = errorNs.map((error) => error / 4);
  const later = earlier.slice();
  for (let message = 0; message < send.length; message++) {
    const [from, to] = [send[message], receive[message]];
    const halfNs = Math.max(0, (timeNs[to] + shift[to] - timeNs[from] - shift[from] - marginNs) / 2);
    later[from] = Math.min(later[from], halfNs);
    earlier[to] = Math.min(earlier[to], halfNs);
  }
  return { earlier, later };
}
