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

/** Index of the last value ≤ `limit` in an ascending list; −1 if there is none. */
export const lastAtOrBefore = (values: ArrayLike<number>, limit: number): number =>
  countBefore(values.length, (at) => values[at]! <= limit) - 1;

/** Returns a {@link countBefore} for searches that mostly follow a list in order. It starts at its last result: O(log distance). */
export function createFingerSearch(): typeof countBefore {
  let finger = 0;
  return (length, isBefore) => {
    let low = Math.min(finger, length);
    let high = low;
    // The stride doubles until the result lies between the two.
    for (let stride = 1; low > 0 && !isBefore(low - 1); stride *= 2) {
      high = low - 1;
      low = Math.max(0, low - stride);
    }
    const hasGoneBack = high < Math.min(finger, length);
    for (let stride = 1; !hasGoneBack && high < length && isBefore(high); stride *= 2) {
      low = high + 1;
      high = Math.min(length, high + stride);
    }
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (isBefore(middle)) low = middle + 1;
      else high = middle;
    }
    finger = low;
    return finger;
  };
}
