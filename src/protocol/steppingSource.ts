// The requests of Debug This Recording. The source keeps no position: `at` is that of the session, as a row of values.

import type { Breakpoints, Hit, LineBreakpoint } from '../analysis/stepping/breakpoints.ts';
import type { SeenValue } from '../analysis/stepping/moment.ts';
import type { Place } from '../analysis/values/places.ts';
import { isIndex, listOf, nullOr, oneOf, type ParameterChecks, shape, text } from '../model/checks.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { ValueIndex } from '../model/trace/values.ts';
import type { Nanoseconds } from '../model/units.ts';
import type { Bookmark } from './bookmark.ts';
import { isRecordingStart, type RecordingStart } from './recordingStart.ts';

/** The names of the requests in the Debug Adapter Protocol. */
export const motions = ['next', 'stepIn', 'stepOut', 'stepBack', 'continue', 'reverseContinue'] as const;
export type Motion = (typeof motions)[number];

export interface SteppingSource {
  recordedFiles(): Promise<RecordedFiles>;
  /** Null if the trace has no values. The following methods reject then. */
  startStepping(start: RecordingStart): Promise<Recording | null>;
  stepFrom(at: ValueIndex, thread: number, motion: Motion, breakpoints: Breakpoints): Promise<RecordedStop>;
  checkBreakpoint(breakpoint: LineBreakpoint): Promise<CheckedBreakpoint>;
  recordedStack(at: ValueIndex, thread: number): Promise<readonly RecordedFrame[]>;
  /** `frame`: the `row` of a {@link RecordedFrame}. */
  recordedScopes(at: ValueIndex, frame: ValueIndex): Promise<readonly RecordedScope[]>;
  recordedMembers(at: ValueIndex, object: RecordedObject): Promise<readonly RecordedVariable[]>;
  /** Rejects with the reason if the expression is no path, or has no record. */
  recordedValue(at: ValueIndex, frame: ValueIndex, expression: string): Promise<RecordedVariable>;
  cursorAt(at: ValueIndex): Promise<RecordingCursor>;
}

const isLineBreakpoint = shape<LineBreakpoint>({ file: text(), line: isIndex, column: isIndex, condition: text(10_000) });
const isPlace = shape<Place>({ owner: isIndex, key: text() });

export const steppingMethods: ParameterChecks<SteppingSource> = {
  recordedFiles: [],
  startStepping: [isRecordingStart],
  stepFrom: [isIndex, isIndex, oneOf(motions), shape({ lines: listOf(isLineBreakpoint), places: listOf(isPlace) })],
  checkBreakpoint: [isLineBreakpoint],
  recordedStack: [isIndex, isIndex],
  recordedScopes: [isIndex, isIndex],
  recordedMembers: [isIndex, shape({ row: isIndex, part: nullOr(text()) })],
  recordedValue: [isIndex, isIndex, text(10_000)],
  cursorAt: [isIndex],
};

export interface Recording extends RecordedFiles {
  readonly stop: RecordedStop;
  /** Those with values. */
  readonly threads: readonly { readonly index: number; readonly name: string }[];
}

export interface RecordedFiles {
  readonly cwd: string;
  /** `key`: the `contentKey` of its text during the run; null if the trace has none. */
  readonly files: readonly { readonly path: string; readonly key: string | null }[];
}

export interface RecordedStop {
  readonly row: ValueIndex;
  readonly thread: number;
  readonly file: string;
  readonly kind: Hit['kind'] | 'step';
  /** Sentences on why it is not where the user may expect it. */
  readonly notes: readonly string[];
}

export interface CheckedBreakpoint {
  readonly line: number;
  readonly column: number;
  /** Why it is never hit; null if it has records. */
  readonly problem: string | null;
}

export interface RecordedFrame {
  readonly name: string;
  readonly row: ValueIndex;
  /** Null for a label between two calls. */
  readonly location: SourceLocation | null;
}

export interface RecordedScope {
  readonly name: string;
  readonly variables: readonly RecordedVariable[];
}

export type RecordedObject = Pick<SeenValue, 'row' | 'part'>;

export interface RecordedVariable {
  readonly name: string;
  /** It says so if the value is not certain. */
  readonly text: string;
  /** Null if it has no members to show. */
  readonly object: RecordedObject | null;
  readonly place: Place | null;
}

/** Where the timeline shows a position. */
export interface RecordingCursor {
  readonly timeNs: Nanoseconds;
  readonly bookmark: Bookmark;
}
