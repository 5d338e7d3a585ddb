// Undo and redo history, used for navigation.

export interface History<Step> {
  /** Adds the current state before it changes. Changes less than `mergeMs` apart become one step. */
  record(step: Step, nowMs: number): void;
  /** Makes the next change a step of its own. */
  endStep(): void;
  /** Returns the previous state; null if there is none. `present` becomes available to {@link redo}. */
  undo(present: Step): Step | null;
  redo(present: Step): Step | null;
  readonly canUndo: boolean;
  readonly canRedo: boolean;
}

const maxSteps = 200;

export function createHistory<Step>(mergeMs: number): History<Step> {
  const past: Step[] = [];
  const future: Step[] = [];
  let lastMs = Number.NEGATIVE_INFINITY;

  return {
    record(step, nowMs) {
      const merges = nowMs - lastMs < mergeMs;
      lastMs = nowMs;
      future.length = 0;
      if (merges && past.length > 0) return;
      past.push(step);
      if (past.length > maxSteps) past.shift();
    },
    endStep() {
      lastMs = Number.NEGATIVE_INFINITY;
    },
    undo(present) {
      const step = past.pop();
      if (step === undefined) return null;
      future.push(present);
      lastMs = Number.NEGATIVE_INFINITY;
      return step;
    },
    redo(present) {
      const step = future.pop();
      if (step === undefined) return null;
      past.push(present);
      lastMs = Number.NEGATIVE_INFINITY;
      return step;
    },
    get canUndo() {
      return past.length > 0;
    },
    get canRedo() {
      return future.length > 0;
    },
  };
}
