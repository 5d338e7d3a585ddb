// Keeps the indexes of rows in tables that are built again for each snapshot of a growing trace.

/**
 * Orders `rows` so that each is at its previous index, if it had one. New rows take the free indexes, in their order. Only if rows have
 * disappeared can others move or replace them. O(rows).
 * @param previousIndexes - ways to recognize a row, the most reliable first
 */
export function keepIndexes<Row>(rows: readonly Row[], ...previousIndexes: readonly ((row: Row) => number | undefined)[]): readonly Row[] {
  const placed = new Array<Row | undefined>(rows.length).fill(undefined);
  let unplaced = rows;
  for (const previousIndex of previousIndexes) {
    unplaced = unplaced.filter((row) => {
      const index = previousIndex(row) ?? rows.length;
      const isFree = index < rows.length && placed[index] === undefined;
      if (isFree) placed[index] = row;
      return !isFree;
    });
  }
  let next = 0;
  return placed.map((row) => row ?? unplaced[next++]);
}
