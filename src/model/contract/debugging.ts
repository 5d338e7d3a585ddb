// The expressions that a debugger evaluates in a traced program, and their results. In an untraced thread, they return null or false.
//
// A debugger does not report its stops. The tracer notices them, starts a span of the kind `paused`, and writes out its records.

import type { ColumnEdits } from '../source/columnEdits.ts';
import type { Nanoseconds } from '../units.ts';
import type { Transport } from '../vocabulary.ts';
import { runtimeGlobal } from './launch.ts';

/** The variable in an async function's body that contains the task's id. All inserted names start with {@link runtimeGlobal}. */
export const taskVariable: string = `${runtimeGlobal}c`;

/** A task as the program knows it. */
export interface TaskAddress {
  readonly pid: number;
  readonly threadId: number;
  /** Only calls of async functions and generators have an id. 0 for callbacks and top-level code. */
  readonly taskId: number;
}

export interface DebugPosition extends TaskAddress {
  readonly runId: string;
  /** When the thread stopped; the time of its last record if it runs. */
  readonly timeNs: Nanoseconds;
}

/** Describes messages by their columns in the trace. The name counts only for HTTP. */
export interface MessagePattern {
  readonly transport: Transport;
  readonly name: string;
}

/** What the expressions call. */
export interface DebugQueries {
  position(frameTask: number): DebugPosition;
  columnEdits(file: string): ColumnEdits | null;
  isInTask(pid: number, threadId: number, taskId: number): boolean;
  isAnotherCallWaiting(): boolean;
  hasReceived(transport: Transport, name: string): boolean;
}

const queries = `globalThis.${runtimeGlobal}?.debug`;

function call<Name extends keyof DebugQueries>(name: Name, ...values: Parameters<DebugQueries[Name]>): string {
  return `${queries}?.${name}(${JSON.stringify(values).slice(1, -1)})`;
}

/** Evaluates to a {@link DebugPosition} as JSON. The task is that of the stack frame if it is async, else the innermost running one. */
export const positionExpression: string = `JSON.stringify(${queries}?.position((() => { try { return ${taskVariable} ?? 0 } catch { return 0 } })()) ?? null)`;

/** Evaluates to the {@link ColumnEdits} of a path or URL as JSON; null if the file has no edits or is not loaded yet. */
export function columnEditsExpression(file: string): string {
  return `JSON.stringify(${call('columnEdits', file)} ?? null)`;
}

/** A breakpoint condition: this task is the innermost async function that runs. */
export function inTaskCondition({ pid, threadId, taskId }: TaskAddress): string {
  return `${call('isInTask', pid, threadId, taskId)} === true`;
}

/** A breakpoint condition: another call of the running async function has started on this thread, and waits. */
export const anotherCallWaitsCondition: string = `${call('isAnotherCallWaiting')} === true`;

/** A breakpoint condition: the last message that the thread received matches. It is true once per message. */
export function receivedCondition({ transport, name }: MessagePattern): string {
  return `${call('hasReceived', transport, name)} === true`;
}
