// Records who reads and writes a variable, a field or an entry of a map. A place has only a number, so no key or value enters the trace.

import { util } from '../../base/nodeUtil.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { evaluate, namePlace, nameValue, type Operand } from './operands.ts';
import { RecentValues } from './recentValues.ts';

/** `isEntry`: the access is a call such as `owner.get(key)`. `value`: empty for a read, and if it is unknown. */
export type FieldReport = readonly [isWrite: number, isEntry: number, value: Operand, scope: Operand, owner: Operand, ...names: Operand[]];

interface Place {
  readonly id: number;
  /** The name of the value that was last written; empty if unknown. */
  value: string;
}

const firstPlaceOperand = 3;

export class FieldUses {
  readonly #recorder: Recorder;
  readonly #places = new RecentValues<Place>();
  #count = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  report(site: number, report: FieldReport): void {
    // The method of another class can do anything.
    if (report[1] === 1 && !util.types.isMap(evaluate(report[4]))) return;
    const name = namePlace(report, firstPlaceOperand);
    if (name === '') return;

    const place = this.#places.get(name) ?? this.#places.set(name, { id: ++this.#count, value: '' });
    const isWrite = report[0] === 1;
    if (isWrite && !changes(place, evaluate(report[2]))) return;
    this.#recorder.observe('fieldUsed', site, { place: place.id, isWrite });
  }
}

/** Remembers the value. @returns false if the last recorded write had the same one */
function changes(place: Place, value: unknown): boolean {
  const earlier = place.value;
  place.value = value === null ? 'null' : nameValue(value);
  return earlier === '' || earlier !== place.value;
}
