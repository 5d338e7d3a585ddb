// Quickselect: finds the value at a rank without sorting (Hoare, "Algorithm 65: Find", 1961).

/**
 * Returns the value that would be at index `rank` if `values` were sorted. Values must not be NaN.
 * Reorders the values from `low` on, so that none before `rank` is greater and none after it is smaller.
 * No value before `low` may be greater than a later one. Expected O(values) for any input.
 */
export function selectRank(values: Float64Array, rank: number, low = 0): number {
  let first = low;
  let last = values.length - 1;
  while (first < last) {
    // For any fixed choice, some order takes quadratic time. For the median of three, rising durations with a short last one do.
    const pivot = values[first + Math.floor(Math.random() * (last - first + 1))];
    let left = first;
    let right = last;
    while (left <= right) {
      while (values[left] < pivot) left++;
      while (values[right] > pivot) right--;
      if (left > right) break;
      const value = values[left];
      values[left++] = values[right];
      values[right--] = value;
    }
    if (rank <= right) last = right;
    else if (rank >= left) first = left;
    else return values[rank];
  }
  return values[rank];
}
