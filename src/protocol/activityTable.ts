// The table of requests, jobs, handlers, tests, outgoing calls and commands: what a view asks for, and the pages that it gets.

import { type Check, isBoolean, nullOr, oneOf, shape, text } from '../model/checks.ts';
import type { ServedKind } from '../model/codes.ts';
import { servedKinds } from '../model/codes.ts';
import type { SpanIndex } from '../model/trace/indexes.ts';
import type { Nanoseconds } from '../model/units.ts';
import type { Phrase } from './selection.ts';

export type TableKind = ServedKind | 'test' | 'otelSpan' | 'outgoing' | 'command';
export const tableKinds: readonly TableKind[] = [...servedKinds, 'test', 'otelSpan', 'outgoing', 'command'];

const tableColumns = ['name', 'kind', 'status', 'duration', 'line', 'call', 'connection', 'transaction', 'thread', 'start'] as const;
export type TableColumn = (typeof tableColumns)[number];

export const maxPageRows = 500;

export interface ActivityQuery {
  /** Null for all. */
  readonly kind: TableKind | null;
  readonly onlyFailed: boolean;
  /** As in the search box. A word can be in any column of text. */
  readonly filter: string;
  readonly sort: TableColumn;
  readonly isDescending: boolean;
}

export const isActivityQuery: Check<ActivityQuery> = shape({
  kind: nullOr(oneOf(tableKinds)),
  onlyFailed: isBoolean,
  filter: text(10_000),
  sort: oneOf(tableColumns),
  isDescending: isBoolean,
});

export interface ActivityRow {
  readonly span: SpanIndex;
  readonly cells: Readonly<Record<TableColumn, Phrase>>;
  readonly hasFailed: boolean;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  readonly hue: number;
}

export interface ActivityPage {
  /** The number of rows that match. */
  readonly total: number;
  readonly rows: readonly ActivityRow[];
  /** Why the filter is invalid, or else what the table lacks; empty if there is nothing to say. */
  readonly note: string;
}

/** Leads to the own lanes of a row. The times are those to zoom to: its own, or those of the transaction of a command. */
export interface ActivityLink {
  readonly span: SpanIndex;
  readonly name: string;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}
