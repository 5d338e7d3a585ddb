// Binary search in ordered lists.

/** Returns how many of `length` items `isBefore`. These must be the first ones. O(log length). */
export function countBefore(length: number, isBefore: (index: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns a {@link countBefore} for searches that mostly follow a list step by step. It first tries its last result and the ones beside it. */
export function createFingerSearch(): typeof countBefore {
  let finger = 0;
  return (length, isBefore) => {
    if (finger >= length) finger = length;
    if (finger > 0 && !isBefore(finger - 1)) finger = finger === 1 || isBefore(finger - 2) ? finger - 1 : countBefore(length, isBefore);
    else if (finger < length && isBefore(finger))
      finger = finger + 1 === length || !isBefore(finger + 1) ? finger + 1 : countBefore(length, isBefore);
    return finger;
  };
}
