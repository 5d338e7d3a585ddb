// Tells the rows of packages from those of the user, and finds the package from which a called function or an object has come.

import type { ValueIndex } from '../../model/trace/values.ts';
import { isInPackage } from '../../model/userCode.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { stackOf } from './callTree.ts';
import type { ValueLog } from './valueLog.ts';

const maxHops = 32;

/** By spot: whether it is in the user's code. Only `--deep` records others. */
export const userSpotsOf: (log: ValueLog) => readonly boolean[] = oncePerTrace(({ files, recorded, trace }: ValueLog) => {
  const own = new Set(files.filter((file) => !isInPackage(file, trace.header.includedPaths)));
  return recorded.spots.map(({ file }) => own.has(file));
});

export function isUserRow(log: ValueLog, row: ValueIndex): boolean {
  return userSpotsOf(log)[log.rows.spot[row]];
}

/** For a row of a package: the row of the user's code that has called it and is still running. Otherwise the row itself. */
export function userRowOf(log: ValueLog, row: ValueIndex): ValueIndex {
  return stackOf(log, row).find((each) => isUserRow(log, each) && log.rows.slice[each] === log.rows.slice[row]) ?? row;
}

/**
 * The name of the package from which the callee of a call, or the object of any other row, has come. Empty if that is unknown or is
 * Node.js itself. An object comes from the expression of its first row, so `cache.get(key)` leads to the import in `new Lru()`.
 */
export function packageOf(log: ValueLog, row: ValueIndex): string {
  let at = row >= 0 && log.spotOf(row).role === 'call' ? row : firstRowOf(log, row);
  for (let hops = 0; at >= 0 && hops < maxHops; hops++) {
    const { packageName } = log.spotOf(at);
    if (packageName !== '') return packageName;
    at = sourceOf(log, at);
  }
  return '';
}

function firstRowOf(log: ValueLog, row: ValueIndex): ValueIndex {
  return log.objectOf(row) === 0 ? -1 : log.rowsOfObject(log.objectOf(row))[0];
}

/** The promise of an `await`, or the first row of the object whose field or method a row uses; −1 if there is none. */
function sourceOf(log: ValueLog, row: ValueIndex): ValueIndex {
  const { role, holder } = log.spotOf(row);
  if (role === 'await') return firstRowOf(log, log.operandsOf(row).at(-1) ?? -1);
  const object = log.operandAt(row, holder);
  // The methods of an array are those of JavaScript, whoever has made it.
  return object < 0 || (role === 'call' && log.shapeOf(object) === 'array') ? -1 : firstRowOf(log, object);
}
