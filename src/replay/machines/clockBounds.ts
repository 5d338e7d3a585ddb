// Bounds the clocks of machines by their messages, which can't arrive before they were sent.
//
// A **shift** is what must be added to a time of a machine to get that of the anchor. Each send and receive is a point with its own shift:
//   shift[send] − shift[receive] ≤ receive − send              for each message
//   |shift[p] − shift[q]| ≤ drift × |time[p] − time[q]|        for neighbors on one machine
// These are difference constraints. Shortest paths give the largest and the least solution, and their mean is a solution too.

/** The points of all machines, by machine and then by time. */
export interface ClockPoints {
  readonly timeNs: Float64Array;
  /** Those of machine `m` are [first[m], first[m + 1]). */
  readonly first: readonly number[];
  /** By message: its two points. */
  readonly send: Uint32Array;
  readonly receive: Uint32Array;
}

export interface Assumptions {
  /** The most by which the rate of a clock differs from that of the anchor. */
  readonly drift: number;
  /** By how much a receive may seem to precede its send. */
  readonly slackNs: number;
}

export interface Bounds {
  readonly least: Float64Array;
  readonly most: Float64Array;
}

/**
 * Returns the bounds of each shift, infinite where no messages limit it; null if the assumptions contradict the messages.
 * O(points × machines) at most, and usually a few passes.
 * @param fixed - by point: its shift if that is given, else NaN
 */
export function boundShifts(points: ClockPoints, fixed: Float64Array, assumptions: Assumptions): Bounds | null {
  const most = tighten(points, fixed, assumptions, 1);
  const negated = most && tighten(points, fixed, assumptions, -1);
  return most && negated && { most, least: negated.map((shift) => -shift) };
}

/** Less than the rounding of a time. */
const negligibleNs = 0.25;

/** Bellman-Ford, where one pass covers all points of a machine. Returns the largest values of `sign` × shift. */
function tighten(points: ClockPoints, fixed: Float64Array, { drift, slackNs }: Assumptions, sign: 1 | -1): Float64Array | null {
  const { timeNs, first, send, receive } = points;
  const bound = fixed.map((shift) => (Number.isNaN(shift) ? Infinity : sign * shift));
  const [limited, limiting] = sign > 0 ? [send, receive] : [receive, send];
  for (let pass = 0; pass < 2 * first.length + 16; pass++) {
    let hasChanged = false;
    for (let message = 0; message < send.length; message++) {
      const point = limited[message];
      const limit = bound[limiting[message]] + timeNs[receive[message]] - timeNs[send[message]] + slackNs;
      if (!(limit < bound[point] - negligibleNs)) continue;
      if (!Number.isNaN(fixed[point])) {
        if (Number.isNaN(fixed[limiting[message]])) return null;
        continue;
      }
      bound[point] = limit;
      hasChanged = true;
    }
    if (!hasChanged) return bound;
    for (let machine = 0; machine + 1 < first.length; machine++)
      if (Number.isNaN(fixed[first[machine]])) spread(bound, timeNs, first[machine], first[machine + 1], drift);
  }
  return null;
}

function spread(bound: Float64Array, timeNs: Float64Array, first: number, end: number, drift: number): void {
  for (let at = first + 1; at < end; at++) bound[at] = Math.min(bound[at], bound[at - 1] + drift * (timeNs[at] - timeNs[at - 1]));
  for (let at = end - 2; at >= first; at--) bound[at] = Math.min(bound[at], bound[at + 1] + drift * (timeNs[at + 1] - timeNs[at]));
}
