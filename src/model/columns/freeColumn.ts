// Frees the memory of a large column at once. The garbage collector does it so late that a column and its copies would add up.

/** Shorter columns are left to the garbage collector. They may be shared. */
export const minFreedRows: number = 1 << 18;

/** Neither the column nor another view of its buffer may be used afterwards. */
export function freeColumn(column: ArrayBufferView & { readonly length: number }): void {
  if (column.length >= minFreedRows) (column.buffer as ArrayBuffer).transfer(0);
}
