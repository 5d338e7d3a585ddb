// The stack of running tasks on one thread.

import { TraceFormatError } from '../../model/errors.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import type { TaskRows } from '../rows/taskRows.ts';

export interface StackFrame {
  task: number;
  /** Row of the task's current slice. */
  slice: number;
  /** The event that started the slice. */
  event: number;
  /**
   * The site of a `for await` that is about to wait for its next value; otherwise −1. The task has suspended as soon as other code runs.
   */
  forAwaitSite: number;
  /** The parent of the last derived promise that was created in this frame; 0 if there is none. */
  lastAwaited: number;
  /**
   * Derived promises that were created while {@link forAwaitSite} was set. One of them resumes the task; the others were created by code
   * that ran after the task had suspended.
   */
  awaitCandidates: number[];
}

/** About five times the depth that V8's default stack size allows. A small trace could otherwise contain millions of running tasks. */
const maxDepth = 65_535;

export class TaskStack {
  readonly #frames: StackFrame[] = [];
  readonly #tasks: TaskRows;

  constructor(tasks: TaskRows) {
    this.#tasks = tasks;
  }

  get depth(): number {
    return this.#frames.length;
  }

  /** The running task; −1 if the stack is empty. */
  get task(): number {
    const frames = this.#frames;
    return frames.length === 0 ? -1 : frames[frames.length - 1].task;
  }

  get top(): StackFrame | undefined {
    const frames = this.#frames;
    // Reading index −1 is a slow lookup of a property.
    return frames.length === 0 ? undefined : frames[frames.length - 1];
  }

  /**
   * The task must not be on the stack yet.
   * @throws TraceFormatError if the stack is implausibly deep
   */
  push(frame: StackFrame): void {
    if (this.depth >= maxDepth) throw new TraceFormatError('TRACE_DAMAGED', `expected at most ${maxDepth} nested calls, found more`);
    this.#tasks.depth[frame.task] = this.#frames.push(frame) - 1;
  }

  replaceRows({ task, promise }: Pick<RowReplacer, 'task' | 'promise'>): void {
    for (const frame of this.#frames) {
      frame.task = task(frame.task);
      frame.lastAwaited = promise(frame.lastAwaited);
      frame.awaitCandidates = frame.awaitCandidates.map(promise);
    }
  }

  pop(): StackFrame | undefined {
    return this.#frames.pop();
  }

  /** Returns the index of the task from the bottom; −1 if it is not on the stack. */
  find(task: number): number {
    const at = this.#tasks.depth[task];
    return at < this.#frames.length && this.#frames[at].task === task ? at : -1;
  }

  frameAt(at: number): StackFrame {
    return this.#frames[at];
  }
}
