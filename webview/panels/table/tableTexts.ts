// The names of the columns of the table.

import type { TableColumn } from '../../../src/protocol/activityTable.ts';
import { translatable } from '../../../src/text/translate.ts';

interface ColumnTraits {
  readonly title: string;
  /** In CSS pixels. */
  readonly minWidth: number;
  /** Its share of the remaining width. */
  readonly growth: number;
}

/** From left to right. */
export const columnTraits: Readonly<Record<TableColumn, ColumnTraits>> = {
  name: { title: translatable('Name'), minWidth: 170, growth: 4 },
  status: { title: translatable('Status'), minWidth: 90, growth: 1 },
  kind: { title: translatable('Kind'), minWidth: 104, growth: 0 },
  duration: { title: translatable('Duration'), minWidth: 84, growth: 0 },
  line: { title: translatable('Line'), minWidth: 100, growth: 1.5 },
  call: { title: translatable('Call'), minWidth: 110, growth: 2 },
  connection: { title: translatable('Connection'), minWidth: 92, growth: 0 },
  transaction: { title: translatable('Transaction'), minWidth: 92, growth: 0 },
  thread: { title: translatable('Thread'), minWidth: 70, growth: 1 },
  start: { title: translatable('Start'), minWidth: 140, growth: 4 },
};
