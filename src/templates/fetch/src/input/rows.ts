// What all formats of a list are read into.

export interface Row {
  /** The line in which the row starts, or its position in a JSON array. */
  readonly line: number;
  readonly cells: readonly string[];
  /** Whether it starts with a quote. */
  readonly isQuoted?: boolean;
}

export interface Rows {
  /** Such as "CSV with commas". */
  readonly format: string;
  /** What was skipped or is unusual among the rows so far. */
  readonly notes?: Notes;
  /** Of the columns. Empty without a header. JSON adds names while it is read. */
  readonly names: readonly string[];
  /** The first rows, from which the column of the URLs is chosen. */
  readonly sample: readonly Row[];
  /** All rows, including the sample. */
  readonly groups: AsyncIterable<readonly Row[]>;
}

/** Names the place in a list, and what is wrong there. */
export class ListError extends Error {
  constructor(line: number, cause: string) {
    super(`line ${line}: ${cause}`);
  }
}

/** Counts each kind of remark, and keeps its first line. */
export class Notes extends Map<string, { count: number; line: number }> {
  add(text: string, line: number): void {
    (this.get(text) ?? this.set(text, { count: 0, line }).get(text)!).count++;
  }
}

export function isJson(text: string): boolean {
  try {
    return JSON.parse(text) !== undefined;
  } catch {
    return false;
  }
}

/** Accepts a name in any letter case, or a number from 1. Returns -1 if there is no such column. */
export function findColumn(names: readonly string[], wanted: string): number {
  const indexes = names.flatMap((name, index) => (name.toLowerCase() === wanted.toLowerCase() ? index : []));
  if (indexes.length > 1) throw new Error(`several columns are named "${wanted}". Use the number of one: ${indexes.map((i) => i + 1)}.`);
  return indexes[0] ?? (/^[1-9]\d*$/.test(wanted) ? Number(wanted) - 1 : -1);
}

/** Reads until `isEnough`. Returns what was read, and a stream that starts with it again. */
export async function peek<Item>(source: AsyncIterable<Item>, isEnough: (items: Item[]) => boolean) {
  const iterator = source[Symbol.asyncIterator]();
  const head: Item[] = [];
  do {
    const { done, value } = await iterator.next();
    if (done) break;
    head.push(value);
  } while (!isEnough(head));
  async function* all(): AsyncGenerator<Item> {
    yield* head;
    yield* { [Symbol.asyncIterator]: () => iterator };
  }
  return { head, all: all() };
}
