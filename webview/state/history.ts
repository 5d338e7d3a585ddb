// Undo and redo history, used for navigation.

const maxSteps = 200;

type Direction = 'undo' | 'redo';

export class UndoHistory<Step> {
  readonly #steps: Record<Direction, Step[]> = { undo: [], redo: [] };
  readonly #mergeMs: number;
  #lastMs = Number.NEGATIVE_INFINITY;

  constructor(mergeMs: number) {
    this.#mergeMs = mergeMs;
  }

  /** Adds the current state before it changes. Changes less than `mergeMs` apart become one step. */
  record(step: Step, nowMs: number): void {
    const { undo, redo } = this.#steps;
    const merges = nowMs - this.#lastMs < this.#mergeMs;
    this.#lastMs = nowMs;
    redo.length = 0;
    if (merges && undo.length > 0) return;
    undo.push(step);
    if (undo.length > maxSteps) undo.shift();
  }

  /** Makes the next change a step of its own. */
  endStep(): void {
    this.#lastMs = Number.NEGATIVE_INFINITY;
  }

  /** Returns the previous or next state; null if there is none. `present` becomes available in the other direction. */
  restore(direction: Direction, present: Step): Step | null {
    const step = this.#steps[direction].pop();
    if (step === undefined) return null;
    this.#steps[direction === 'undo' ? 'redo' : 'undo'].push(present);
    this.endStep();
    return step;
  }

  canRestore(direction: Direction): boolean {
    return this.#steps[direction].length > 0;
  }
}
