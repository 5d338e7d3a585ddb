// Stores the steps of a run as columns. A step becomes an object when it is first read, which most steps without a twin never are.

import { PagedColumn } from '../../model/columns/pagedColumn.ts';
import type { MatchedStep, Run, RunStep, Steps } from './step.ts';

/** What a step does. */
export type StepAction = Pick<RunStep, 'kind' | 'name' | 'source' | 'messageName'>;
export type StepPlace = Pick<RunStep, 'task' | 'thread' | 'wait' | 'position' | 'hasHappened'>;

export class StepRows implements Steps {
  readonly run: Run;
  readonly matched: MatchedStep[] = [];
  readonly key: PagedColumn = new PagedColumn(Int32Array);
  readonly label: PagedColumn = new PagedColumn(Int32Array);
  readonly task: PagedColumn = new PagedColumn(Int32Array);
  readonly thread: PagedColumn = new PagedColumn(Uint16Array);
  readonly wait: PagedColumn = new PagedColumn(Int32Array);
  readonly position: PagedColumn = new PagedColumn(Int32Array);
  readonly hasHappened: PagedColumn = new PagedColumn(Int8Array);
  /** Rows; −1 for none. */
  readonly cause: PagedColumn = new PagedColumn(Int32Array);
  readonly effect: PagedColumn = new PagedColumn(Int32Array);
  /** Index into {@link #actions}, where the steps of a label usually share one entry. */
  readonly #action = new PagedColumn(Int32Array);
  readonly #actions: StepAction[] = [];
  readonly #lastActionOfLabel = new Map<number, number>();
  #objects: RunStep[] | undefined;

  constructor(run: Omit<Run, 'steps'>) {
    this.run = { ...run, steps: this };
  }

  get length(): number {
    return this.key.length;
  }

  /** Returns the row. No step may have been read yet. */
  add(action: StepAction, place: StepPlace, { key, label }: Pick<RunStep, 'key' | 'label'>, cause: number): number {
    this.key.push(key);
    this.label.push(label);
    this.task.push(place.task);
    this.thread.push(place.thread);
    this.wait.push(place.wait);
    this.position.push(place.position);
    this.hasHappened.push(Number(place.hasHappened));
    this.cause.push(cause);
    this.effect.push(-1);
    this.#action.push(this.#indexOf(action, label));
    return this.length - 1;
  }

  actionAt(row: number): StepAction {
    return this.#actions[this.#action.at(row)];
  }

  /** Always the same object; null for −1. */
  at(row: number): RunStep | null {
    if (row < 0) return null;
    this.#objects ??= new Array(this.length);
    this.#objects[row] ??= new StepOfRow(this, row);
    return this.#objects[row];
  }

  all(): readonly RunStep[] {
    for (let row = 0; row < this.length; row++) this.at(row);
    return this.#objects ?? [];
  }

  #indexOf({ kind, name, source, messageName }: StepAction, label: number): number {
    const index = this.#lastActionOfLabel.get(label);
    const last = index === undefined ? undefined : this.#actions[index];
    if (last?.kind === kind && last.name === name && last.source === source && last.messageName === messageName) return index!;
    this.#lastActionOfLabel.set(label, this.#actions.length);
    return this.#actions.push({ kind, name, source, messageName }) - 1;
  }
}

/** Makes twins of the steps with the same key. `keyCount`: all keys are smaller. O(steps + keyCount). */
export function matchSteps(a: StepRows, b: StepRows, keyCount: number): void {
  const rowInA = new Int32Array(keyCount).fill(-1);
  const isMatched = new Uint8Array(a.length);
  for (let row = 0; row < a.length; row++) rowInA[a.key.at(row)] = row;
  for (let row = 0; row < b.length; row++) {
    const other = rowInA[b.key.at(row)];
    if (other < 0) continue;
    const [inA, inB] = [a.at(other)!, b.at(row)!];
    inA.twin = inB;
    inB.twin = inA;
    isMatched[other] = 1;
    b.matched.push(inB as MatchedStep);
  }
  for (let row = 0; row < a.length; row++) if (isMatched[row] === 1) a.matched.push(a.at(row) as MatchedStep);
}

/** Copies the fields that comparisons read in their inner loops. */
class StepOfRow implements RunStep {
  readonly task: RunStep['task'];
  readonly thread: RunStep['thread'];
  readonly position: RunStep['position'];
  readonly hasHappened: boolean;
  twin: RunStep | null = null;
  readonly #rows: StepRows;
  readonly #row: number;
  readonly #action: StepAction;

  constructor(rows: StepRows, row: number) {
    this.task = rows.task.at(row);
    this.thread = rows.thread.at(row);
    this.position = rows.position.at(row);
    this.hasHappened = rows.hasHappened.at(row) === 1;
    this.#rows = rows;
    this.#row = row;
    this.#action = rows.actionAt(row);
  }

  get run(): RunStep['run'] {
    return this.#rows.run;
  }

  get kind(): RunStep['kind'] {
    return this.#action.kind;
  }

  get name(): RunStep['name'] {
    return this.#action.name;
  }

  get source(): RunStep['source'] {
    return this.#action.source;
  }

  get messageName(): RunStep['messageName'] {
    return this.#action.messageName;
  }

  get key(): RunStep['key'] {
    return this.#rows.key.at(this.#row);
  }

  get label(): RunStep['label'] {
    return this.#rows.label.at(this.#row);
  }

  get wait(): RunStep['wait'] {
    return this.#rows.wait.at(this.#row);
  }

  get cause(): RunStep['cause'] {
    return this.#rows.at(this.#rows.cause.at(this.#row));
  }

  get effect(): RunStep['effect'] {
    return this.#rows.at(this.#rows.effect.at(this.#row));
  }
}
