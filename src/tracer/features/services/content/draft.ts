// The content of a command while it is being read, its limits, and the tools that read it.

import type { ValueHash } from '../../../../model/trace/commandContent.ts';
import type { Dialect } from './sqlTokens.ts';
import type { ValueHasher } from './valueHasher.ts';

/** Each hash costs the program CPU time, so only the first inputs, columns and rows get one. The other values are unknown. */
export const maxInputs = 256;
export const maxColumns = 64;
export const maxRows = 4;
const maxNameLength = 64;

/** Becomes a `CommandContent`. */
export interface Draft {
  /** Null if the command runs nothing, and so has no content. */
  shape: string | null;
  inputs: readonly ValueHash[];
  database: ValueHash;
  /** Each name is followed by a comma. */
  columns: string;
  /** Row after row, with one hash for each of the columns. */
  cells: ValueHash[];
  count: number;
}

export interface SqlShape {
  /** Empty if the statement is too long, or can't be read safely. */
  readonly text: string;
  /** False if the text has only verbs. The result of such a statement is not to be recorded. */
  readonly hasData: boolean;
  /** For `$1`, `$2` and so on. */
  readonly slots: readonly Slot[];
  /** The first parameter as in `ANY($1)`: the position of its slot, and the text with `ANY(ARRAY[$1])`. */
  readonly array: { readonly input: number; readonly textForOneItem: string } | undefined;
}

export interface Slot {
  /** The position of the parameter, from 0, as the database counts them; −1 for a literal. */
  readonly parameter: number;
  /** As the parameter is written, such as `?`, `?2` or `:id`. */
  readonly name: string;
  readonly literal: ValueHash;
}

export interface Shaper {
  ofBytes(bytes: Buffer, start: number, end: number): SqlShape;
  ofText(sql: string): SqlShape;
}

export interface ContentTools {
  /** False while the thread records less than full detail. */
  readonly isRecording: boolean;
  readonly hasher: ValueHasher;
  shaperOf(dialect: Dialect): Shaper;
}

const noInputs: readonly ValueHash[] = [];

export function createDraft(database: ValueHash): Draft {
  return { shape: null, inputs: noInputs, database, columns: '', cells: [], count: -1 };
}

export function clearResult(draft: Draft): void {
  draft.columns = '';
  draft.cells = [];
  draft.count = -1;
}

export function markUnreadable(draft: Draft): void {
  draft.shape = '';
  draft.inputs = noInputs;
  clearResult(draft);
}

/** Whether the name of a column or a field is made of ASCII letters, digits, `_`, `$` and dots, and starts with no digit or dot. */
export function isIdentifier(name: string): boolean {
  for (let at = 0; at < name.length; at++) {
    const code = name.charCodeAt(at);
    const canStart = (code >= 65 && code <= 90) || (code >= 97 && code <= 122) || code === 95 || code === 36;
    const canFollow = (code >= 48 && code <= 57) || code === 46;
    if (!canStart && !(canFollow && at > 0)) return false;
  }
  return name !== '' && name.length <= maxNameLength;
}
