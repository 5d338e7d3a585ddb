// Finds the anomalies in a slice, and ranks them by what the trace proves.

import { isUserRow } from '../../values/packages.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import type { Slice } from '../slice/backwardSlice.ts';
import { isInstance } from '../slice/operands.ts';
import type { Anomaly } from './anomaly.ts';
import {
  type Found,
  findForeignValue,
  findForeignWrite,
  findLaterWrite,
  findLostUpdate,
  findOvertaken,
  isAtomicUpdate,
} from './orderings.ts';
import { pairOf } from './rivals.ts';

/** Far enough from any value, a large program has calls that share something. So an order that can be intended counts only nearby. */
const maxIntendedDistance = 8;
/** The reads at one spot are alike, so only the first ones are checked for more than a lost update. */
const maxChecksPerSpot = 200;

/** The best first, and one for each line that has written. `isUsersQuestion`: whether the slice starts in the user's code. */
export function findAnomalies(log: ValueLog, { reads, handovers }: Slice, isUsersQuestion: boolean): readonly Anomaly[] {
  const anomalies: Anomaly[] = [];
  const checks = new Map<number, number>();
  const mayCheck = (row: number): boolean =>
    checks.set(log.rows.spot[row], (checks.get(log.rows.spot[row]) ?? 0) + 1).get(log.rows.spot[row])! <= maxChecksPerSpot;
  const isOfPackage = (row: number): boolean => !isUserRow(log, row);
  const add = (found: Found, { node, read, isRecorded }: Pick<Anomaly, 'node' | 'read' | 'isRecorded'>): void => {
    // The callbacks of a package share its state by design, and it is often unknown which call they work for.
    if (found !== undefined && found.rank > 0 && isOfPackage(found.other.row) && !pairOf(log, read.row, found.other.row)?.areAsync) return;
    if (found !== undefined && (found.rank < 2 || node.distance <= maxIntendedDistance))
      anomalies.push({ ...found, node, read, isRecorded });
  };
  for (const read of reads) {
    if (read.changes.length === 0 || isAtomicUpdate(log, read)) continue;
    const place = { node: read.node, read, isRecorded: read.of === 'place' || read.of === 'object' };
    add(findLostUpdate(log, read), place);
    // Nothing says what a later call of a package would have changed, as with `server.close()`.
    const finds = read.of === 'package' ? [findForeignWrite] : [findForeignWrite, findOvertaken, findLaterWrite];
    if (mayCheck(read.row)) for (const find of finds) add(find(log, read), place);
  }
  for (const handover of handovers)
    if (mayCheck(handover.use))
      add(findForeignValue(log, handover), {
        node: handover.node,
        read: { row: handover.use, of: 'package' },
        isRecorded: log.objectOf(handover.origin) !== 0,
      });
  const telling = isUsersQuestion ? anomalies.filter((each) => !isBookkeeping(log, each)) : anomalies;
  const byLine = Map.groupBy(telling.sort(byProof), ({ other }) => `${log.spotOf(other.row).line} ${log.spotOf(other.row).file}`);
  const best = Array.from(byLine.values(), ([first]) => first);
  // Beside a proven anomaly, an order that can be intended would only distract. So would the bookkeeping of a package.
  return best.filter(
    ({ rank, other }, at) => at === 0 || (rank <= best[0].rank + 1 && !(best[0].type === 'lostUpdate' && isOfPackage(other.row))),
  );
}

/** Whether a package has both written and read the state, and no record proves that the value in question has suffered from that. */
function isBookkeeping(log: ValueLog, { read, other, rank, node, isRecorded }: Anomaly): boolean {
  if (isUserRow(log, other.row)) return false;
  // To hand an instance of a package around, such as a pool, is not to read its fields.
  if (read.of === 'object' && isInstance(log, read.row)) return true;
  const isProven = isRecorded && rank === 0 && node.indirections === 0;
  return !isUserRow(log, read.row) && !isProven;
}

/** An anomaly in the value itself proves more than one in what has only chosen a place or a branch. */
function byProof(a: Anomaly, b: Anomaly): number {
  const scoreOf = ({ rank, node, isRecorded }: Anomaly): number => 2 * rank + Math.min(node.indirections, 2) + (isRecorded ? 0 : 0.5);
  return scoreOf(a) - scoreOf(b) || a.node.distance - b.node.distance;
}
