// The recorded values that a view shows, and its questions about where they came from.

import { type Check, integer, isBoolean, isIndex, listOf, nullOr, oneOf, shape, text } from '../model/checks.ts';
import type { TaskIndex } from '../model/trace/indexes.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { ValueIndex } from '../model/trace/values.ts';
import type { LanePoint } from './causes.ts';
import { isSelection, type Selection } from './selection.ts';

/** `numbering`: that of the `Overview` in which the row is valid. */
export interface ValueAddress {
  readonly row: ValueIndex;
  readonly numbering: string;
}

export type ValueSubject = ({ readonly kind: 'row' } & ValueAddress) | { readonly kind: 'item'; readonly item: Selection };

export type WhyQuestion =
  | ValueSubject
  | ({ readonly kind: 'history' } & ValueAddress)
  | { readonly kind: 'value'; readonly text: string }
  /** A line in a terminal. */
  | { readonly kind: 'output'; readonly text: string }
  /** `files`: the names of one file. `key`: the `contentKey` of its present text. */
  | { readonly kind: 'line'; readonly files: readonly string[]; readonly line: number; readonly key: string };

export interface ShownValue {
  readonly row: ValueIndex;
  /** Empty if the expression has none. */
  readonly name: string;
  readonly text: string;
  /** For the end of a source line. */
  readonly shortText: string;
  readonly isObject: boolean;
}

/** The values of the last run of a line in one call. */
export interface LineValues {
  readonly file: string;
  readonly line: number;
  /** The row to ask about for the whole line. */
  readonly statement: ValueIndex;
  readonly values: readonly ShownValue[];
}

export interface ShownCall {
  readonly title: string;
  /** With the arguments and the result. */
  readonly lines: readonly LineValues[];
  /** Whether the call is so long that only its last values were read. */
  readonly isCut: boolean;
}

export interface CallValues {
  readonly numbering: string;
  /** The call itself, then the first synchronous calls within it. */
  readonly calls: readonly ShownCall[];
  readonly omittedCalls: number;
  /** The `contentKey` of each file during the run; null if it is known only through a source map. */
  readonly files: readonly { readonly file: string; readonly key: string | null }[];
  readonly startedAt: string;
}

/** Where and when a row was evaluated. */
export interface ValuePoint extends LanePoint {
  readonly row: ValueIndex;
  readonly task: TaskIndex;
}

export interface WhyStep {
  readonly text: string;
  readonly source: SourceLocation;
  readonly from: ValuePoint;
  readonly to: ValuePoint;
  /** The call at `from`, or the command that has returned the value. */
  readonly select: Selection | null;
  /** Null unless the step is an anomaly. */
  readonly story: WhyStory | null;
  /** The object at `from`, or the one whose field is written there; −1 if there is none. */
  readonly objectRow: ValueIndex;
  /** `row` is −1 if the place has no value. */
  readonly related: readonly { readonly text: string; readonly source: SourceLocation; readonly row: ValueIndex }[];
}

/** What the two calls of an anomaly have done, in order of time. */
export interface WhyStory {
  readonly title: string;
  readonly calls: readonly string[];
  /** `call`: a position in `calls`. */
  readonly lines: readonly { readonly call: number; readonly text: string; readonly source: SourceLocation; readonly at: ValuePoint }[];
  /** The message of a finding at one of these lines, unless the step starts with it. */
  readonly finding: string | null;
}

/** What a further run records so that a chain goes on: a package that the file imports, or only these files if the name is empty. */
export interface FurtherValues {
  readonly files: readonly string[];
  readonly packageName: string;
}

export interface WhyAnswer {
  readonly numbering: string;
  readonly title: string;
  readonly subjects: readonly ShownValue[];
  readonly steps: readonly WhyStep[];
  /** Where the chain ends at a package or at the budget. */
  readonly limit?: FurtherValues & { readonly text: string };
  /** Why there are no steps, or no further ones; null if there is nothing to add. */
  readonly note: string | null;
}

/** What a user may want to ask about first: the last failures, and the last lines of output. */
export type Symptoms = readonly { readonly text: string; readonly item: Selection }[];

/** What stands before the text of a value: `total = `, `return `, or nothing. */
export function valuePrefix(name: string): string {
  return name === 'return' || name === 'throw' ? `${name} ` : name && `${name} = `;
}

export const maxSoughtLength = 1000;

const isRow = shape({ kind: oneOf(['row']), row: isIndex, numbering: text() });
const isItem = shape({ kind: oneOf(['item']), item: isSelection });
const otherQuestions = [
  shape({ kind: oneOf(['history']), row: isIndex, numbering: text() }),
  shape({ kind: oneOf(['value', 'output']), text: text(maxSoughtLength) }),
  shape({ kind: oneOf(['line']), files: listOf(text(), 10), line: isIndex, key: text() }),
];

export const isValueSubject: Check<ValueSubject> = (value): value is ValueSubject => isRow(value) || isItem(value);
export const isWhyQuestion: Check<WhyQuestion> = (value): value is WhyQuestion =>
  isValueSubject(value) || otherQuestions.some((check) => check(value));

export const isFurtherValues: Check<FurtherValues> = shape({ files: listOf(text(10_000), 1000), packageName: text(1000) });

const isShownValue = shape<ShownValue>({ row: isIndex, name: text(), text: text(), shortText: text(), isObject: isBoolean });
const isLineValues = shape<LineValues>({ file: text(), line: integer(0), statement: isIndex, values: listOf(isShownValue) });

export const isCallValues: Check<CallValues> = shape<CallValues>({
  numbering: text(),
  calls: listOf(shape<ShownCall>({ title: text(), lines: listOf(isLineValues), isCut: isBoolean })),
  omittedCalls: isIndex,
  files: listOf(shape({ file: text(), key: nullOr(text()) })),
  startedAt: text(),
});
