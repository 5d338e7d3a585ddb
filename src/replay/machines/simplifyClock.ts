// Reduces the shift at each message of a machine to a few straight lines.

import type { ClockPoint } from '../../model/stored/merged.ts';

/** By point. `earlier` and `later`: how far a line may pass from its shift. */
export type Shifts = Readonly<Record<'timeNs' | 'shift' | 'errorNs' | 'earlier' | 'later', Float64Array>>;

/** The errors along one line differ by at most this factor, so that the largest says something about all. */
const maxErrorRatio = 4;

/** For the points [first, end), which have distinct times. `drift`: how fast the error grows between two of them. O(points). */
export function simplifyClock(shifts: Shifts, first: number, end: number, drift: number): readonly ClockPoint[] {
  const { timeNs, shift, errorNs } = shifts;
  const clock: ClockPoint[] = [];
  const add = (at: number, error: number): unknown => clock.push([timeNs[at], Math.round(timeNs[at] + shift[at]), Math.ceil(error)]);
  for (let from = first; from < end - 1;) {
    const to = endOfLine(shifts, from, end);
    const slope = (shift[to] - shift[from]) / (timeNs[to] - timeNs[from]);
    const errorAt = (at: number): number => errorNs[at] + Math.abs(shift[from] + slope * (timeNs[at] - timeNs[from]) - shift[at]);
    let error = 0;
    for (let at = from; at < to; at++) {
      const [here, next] = [errorAt(at), errorAt(at + 1)];
      error = Math.max(error, here, next, (here + next + drift * (timeNs[at + 1] - timeNs[at])) / 2);
    }
    add(from, error);
    from = to;
  }
  add(end - 1, errorNs[end - 1]);
  return clock;
}

/** Narrows the range of slopes that pass all points so far, until the line to the next point is outside of it. */
function endOfLine({ timeNs, shift, errorNs, earlier, later }: Shifts, from: number, end: number): number {
  let [least, most, leastError, mostError] = [-Infinity, Infinity, errorNs[from], errorNs[from]];
  for (let at = from + 1; at < end; at++) {
    const [ns, rise] = [timeNs[at] - timeNs[from], shift[at] - shift[from]];
    [leastError, mostError] = [Math.min(leastError, errorNs[at]), Math.max(mostError, errorNs[at])];
    if (at > from + 1 && (rise / ns < least || rise / ns > most || mostError > maxErrorRatio * leastError)) return at - 1;
    least = Math.max(least, (rise - earlier[at]) / ns);
    most = Math.min(most, (rise + later[at]) / ns);
  }
  return end - 1;
}
