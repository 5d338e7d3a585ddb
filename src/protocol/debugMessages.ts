// What a timeline and the debugger exchange: the stopped threads, commands for them, and breakpoints.

import type { DebugHistory, PastStop } from '../layout/rows/rowLayout.ts';
import { type Check, isBoolean, isIndex, isNumber, listOf, nullOr, oneOf, shape, text } from '../model/checks.ts';
import type { DebugPosition } from '../model/contract/debugging.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import { isLocation } from './location.ts';

/** A thread that the debugger holds. */
export interface DebugStop {
  readonly sessionId: string;
  readonly position: DebugPosition;
  /** Null if its code has no file. */
  readonly location: SourceLocation | null;
}

/** The stack frame that the user looks at. */
export interface DebugFocus {
  readonly position: DebugPosition;
  /** A frame beyond an `await`, whose task the program can't report. `position` is then that of the top frame. */
  readonly asyncFrame: { readonly name: string; readonly location: SourceLocation } | null;
}

export interface DebugState {
  readonly stops: readonly DebugStop[];
  /** Null if no thread is stopped. */
  readonly focus: DebugFocus | null;
  /** Set from a step of the user until that thread is continued. */
  readonly isStepping?: true;
  /** The latest stops of all threads, including the current ones, in order of time. */
  readonly history: readonly PastStop[];
}

export const maxPastStops = 500;
export const maxFindingCalls = 100;

export const isDebugHistory: Check<DebugHistory> = shape({
  stops: listOf(shape({ timeNs: isNumber, followsStep: isBoolean, location: nullOr(isLocation), statement: text() }), maxPastStops),
  findingCalls: listOf(shape({ task: isIndex, afterNs: isNumber }), maxFindingCalls),
});

/** The names of VS Code's commands, after `workbench.action.debug.`. */
export const stepActions = ['continue', 'stepOver', 'stepInto', 'stepOut'] as const;
export type StepAction = (typeof stepActions)[number];

const breakpointKinds = ['task', 'log', 'overlap', 'message'] as const;
export type BreakpointKind = (typeof breakpointKinds)[number];

/** A breakpoint that can be generated for an item of the timeline. */
export interface BreakpointOffer {
  readonly kind: BreakpointKind;
  /** The name of the task, function or message. */
  readonly subject: string;
  readonly condition: string;
  /** The breakpoint probably belongs on the line after this one. Null if the trace has no location. */
  readonly after: SourceLocation | null;
}

export const isBreakpointOffer: Check<BreakpointOffer> = shape({
  kind: oneOf(breakpointKinds),
  subject: text(),
  condition: text(),
  after: nullOr(isLocation),
});
