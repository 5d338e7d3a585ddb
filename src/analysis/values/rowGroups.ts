// Groups the rows of a table by a number, in two typed arrays.

/** Most groups are empty, and a view of a typed array is slow to create. */
const noRows = new Int32Array(0);

export class RowGroups {
  readonly #starts: Int32Array;
  readonly #rows: Int32Array;

  /** `groupOf` returns a number less than `groups`, or −1 to leave the row out. O(rows + groups). */
  constructor(count: number, groups: number, groupOf: (row: number) => number) {
    const [keys, starts] = [new Int32Array(count), new Int32Array(groups + 2)];
    for (let row = 0; row < count; row++) {
      keys[row] = groupOf(row);
      if (keys[row] >= 0) starts[keys[row] + 2]++;
    }
    for (let at = 2; at < starts.length; at++) starts[at] += starts[at - 1];
    this.#rows = new Int32Array(starts[groups + 1]);
    for (let row = 0; row < count; row++) if (keys[row] >= 0) this.#rows[starts[keys[row] + 1]++] = row;
    this.#starts = starts;
  }

  /** In ascending order. */
  of(group: number): Int32Array {
    const start = this.#starts[group] ?? 0;
    const end = this.#starts[group + 1] ?? 0;
    return start < end ? this.#rows.subarray(start, end) : noRows;
  }
}
