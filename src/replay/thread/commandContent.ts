// Turns the record of a command's content into its shape, its inputs and the rows of its result.

import { entryOf } from '../../model/entryOf.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { CommandContent, ValueHash } from '../../model/trace/commandContent.ts';

export class ContentReader {
  /** By the id of their string, so that commands share them. */
  readonly #columns = new Map<number, readonly string[]>();

  /** `recorded`: the string with an id. */
  read(record: Observation<'commandContent'>, recorded: (id: number) => string): CommandContent {
    const { hashes, inputs, database } = record;
    const columns = entryOf(this.#columns, record.columns, () => recorded(record.columns).split(',').slice(0, -1));
    const width = columns.length;
    const cells: (readonly ValueHash[])[] = [];
    for (let at = inputs; width > 0 && at + width <= hashes.length; at += width) cells.push(hashes.slice(at, at + width));
    return { shape: recorded(record.shape), inputs: hashes.slice(0, inputs), database, columns, cells, count: record.countPlusOne - 1 };
  }
}
