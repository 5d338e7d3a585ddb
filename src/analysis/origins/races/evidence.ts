// Finds the reads and guards on which a call relied. findValueRaces.ts defines the terms of this folder.
//
//     const left = stock.count;          a stale read, if another call writes `stock.count` during the await
//     if (left === 0) return;            a guard of the last line
//     await pay();
//     stock.count = left - 1;            `readsBehind` this value returns the first line

import type { FrameIndex, ValueIndex } from '../../../model/trace/values.ts';
import { isWithinLimit } from '../../cutSearches.ts';
import { type Branch, stackOf } from '../../values/callTree.ts';
import { placeAt } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { backwardSlice } from '../slice/backwardSlice.ts';
import type { SliceNode } from '../slice/slicer.ts';
import { isOwnRow, type Overlap } from './overlaps.ts';

/** The reads of a place before and after the other call's write. The parents of each node lead to the value that was computed from it. */
export interface Reads {
  readonly stale: readonly SliceNode[];
  readonly fresh: readonly SliceNode[];
}

/** The search for one write visits at most this many rows, the nearest first. */
const maxNodes = 300;
const maxScannedRows = 300;
/** All writes of one expression share this budget, so that a busy line can't use up the time of the other lines. */
const maxNodesPerSpot = 100_000;

export class Evidence {
  readonly log: ValueLog;
  readonly #nodesBySpot = new Map<number, number>();

  constructor(log: ValueLog) {
    this.log = log;
  }

  /** Whether the expression has budget left. If it has none, the report says that some writes were not checked. */
  hasBudgetFor({ end }: Overlap): boolean {
    const spent = this.#nodesBySpot.get(this.log.rows.spot[end]) ?? 0;
    return isWithinLimit(this.log.trace, spent, maxNodesPerSpot, 'overlapping writes of variables');
  }

  /**
   * Follows a value back to the reads of the place, with the backward slice of `why`. The slice stays within the call, and follows only
   * data flow.
   */
  readsBehind(value: ValueIndex, overlap: Overlap): Reads {
    const { log } = this;
    const { place, other, end, branch } = overlap;
    const direct: SliceNode[] = [];
    let count = 0;
    const includes = (node: SliceNode): boolean => {
      if (node.row < branch.start || node.row > end || count++ >= maxNodes || !isComputedFrom(log, node)) return false;
      const own = log.spotOf(node.row).role.startsWith('set') ? null : placeAt(log, node.row);
      const isRead = own?.owner === place.owner && own.key === place.key;
      if (isRead) direct.push(node);
      return !isRead;
    };
    // A pattern or a copy of the whole object reads a field without naming it.
    const indirect = backwardSlice(log, [value], [], includes).reads.filter(({ state }) => state === `${place.owner} ${place.key}`);
    const spot = log.rows.spot[end];
    this.#nodesBySpot.set(spot, (this.#nodesBySpot.get(spot) ?? 0) + count);
    const reads = [...direct, ...indirect.map(({ node }) => node)];
    const stale = reads.filter(({ row }) => row < other.row && isOwnRow(log, overlap, row));
    return { stale, fresh: reads.filter(({ row }) => row > other.row) };
  }
}

/** Whether the parent of a node is computed from it. `why` also follows inputs that only may matter, such as the arguments of a request. */
function isComputedFrom(log: ValueLog, { row, parent, dependence }: SliceNode): boolean {
  if (parent === undefined) return true;
  if (dependence === 'control') return false;
  if (dependence === 'address') return log.operandsOf(parent.row).includes(row);
  if (log.shapeOf(parent.row) !== 'promise' || log.shapeOf(row) === 'promise') return true;
  // As in `Promise.resolve(value)`: only an input that comes out again is known to be the result.
  let result: SliceNode | undefined = parent;
  while (result !== undefined && log.shapeOf(result.row) === 'promise') result = result.parent;
  return result !== undefined && log.isSame(result.row, row);
}

/** Returns the guards of `row` within a branch. For a condition in a loop, only its last iteration counts. */
export function guardsOf(log: ValueLog, row: ValueIndex, branch: Branch): readonly ValueIndex[] {
  const bySpot = new Map<number, ValueIndex>();
  let count = 0;
  const scan = (last: ValueIndex, decides: (test: ValueIndex) => boolean): void => {
    for (let at = last; at >= 0 && count++ < maxScannedRows; at = log.rows.previous[at]) {
      const isNewTest = at < row && log.spotOf(at).use === 'tested' && !bySpot.has(log.rows.spot[at]);
      if (isNewTest && decides(at)) bySpot.set(log.rows.spot[at], at);
      const callees = log.calleesAfter(at);
      for (let each = Math.max(0, callees.length - maxScannedRows); each < callees.length; each++) scanCallee(callees[each]);
    }
  };
  const scanCallee = (frame: FrameIndex): void => {
    const hasEnded = log.frames.last[frame] < row && !branch.frames.includes(frame);
    if (hasEnded) scan(log.frames.last[frame], (test) => log.spotOf(test).canThrow);
  };
  for (const call of stackOf(log, row).slice(0, branch.frames.length))
    scan(call, (test) => test !== call && (log.spotOf(test).canLeave || isInBranches(log, call, test)));
  return [...bySpot.values()];
}

/** Whether a row of the same call is within the `if` of a test. */
function isInBranches(log: ValueLog, row: ValueIndex, test: ValueIndex): boolean {
  const { index } = log.spotOf(row);
  return index > log.spotOf(test).index && index <= log.spotOf(test).lastInBranches;
}
