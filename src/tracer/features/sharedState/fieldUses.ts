// Records who reads and writes a variable, a field or an entry of a map. A place has only a number, so no key or value enters the trace.

import { util } from '../../base/nodeUtil.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { evaluate, namePlace, type Operand } from './operands.ts';
import { RecentValues } from './recentValues.ts';

/** `isEntry`: the access is a call such as `owner.get(key)`. */
export type FieldReport = readonly [isWrite: number, isEntry: number, scope: Operand, owner: Operand, ...names: Operand[]];

const firstPlaceOperand = 2;

export class FieldUses {
  readonly #recorder: Recorder;
  readonly #numbers = new RecentValues<number>();
  #count = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  report(site: number, report: FieldReport): void {
    // The method of another class can do anything.
    if (report[1] === 1 && !util.types.isMap(evaluate(report[3]))) return;
    const name = namePlace(report, firstPlaceOperand);
    if (name === '') return;
    const place = this.#numbers.get(name) ?? this.#numbers.set(name, ++this.#count);
    this.#recorder.observe('fieldUsed', site, { place, isWrite: report[0] === 1 });
  }
}
