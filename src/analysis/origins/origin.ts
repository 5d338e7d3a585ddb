// The answer to the question where a value has come from.

import type { TextValue, TranslatableText } from '../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { StepKind } from './slice/slicer.ts';

/** The first five are the kinds of anomalies. docs/reference/output-formats.md explains each. */
export type OriginKind = 'overwritten' | 'interleaved' | 'late' | 'overtaken' | 'shared' | 'appeared' | StepKind;

export interface RelatedRow {
  readonly message: TranslatableText;
  readonly location: SourceLocation;
  /** −1 if the place has no value. */
  readonly row: ValueIndex;
}

export interface Origin {
  readonly kind: OriginKind;
  readonly message: TranslatableText;
  /** Where the value has come from. It is the place of the step, the start of its arrow, and the row to ask about next. */
  readonly from: ValueIndex;
  /** Where the value was used: the end of the arrow. */
  readonly to: ValueIndex;
  readonly related: readonly RelatedRow[];
  /** Of a `command`. */
  readonly span?: SpanIndex;
  /** Only of an anomaly. */
  readonly story?: Story;
  /** Only of an anomaly in a database whose `message` says that the order can be intended: the message without that. */
  readonly withoutDoubt?: TranslatableText;
}

/** What two calls have done, in order of time. */
export interface Story {
  readonly title: TranslatableText;
  readonly calls: readonly [TextValue, TextValue];
  /** `call`: a position in `calls`. */
  readonly lines: readonly (RelatedRow & { readonly call: 0 | 1 })[];
}

/** The place at which a further run can go on: with the package as the user's code, or with the whole budget for fewer files. */
export interface Limit {
  /** The file that uses the package, or all files on the way from the question. Empty if those are all that were recorded. */
  readonly files: readonly string[];
  /** Empty if the chain ends at the budget. */
  readonly packageName: string;
  readonly message: TranslatableText;
}

export interface Answer {
  /** What was asked, with the values there. */
  readonly title: TranslatableText;
  /** The values that were followed. Empty if the line has none. */
  readonly subjects: readonly ValueIndex[];
  /** The anomalies first, and then the steps from the question backward. */
  readonly origins: readonly Origin[];
  /** Whether further steps were left out. */
  readonly hasMore: boolean;
  /** Absent if the trace proves an anomaly, or the slice does not end at a package or at the budget. */
  readonly limit?: Limit;
}
