// Chooses the budget of a record: that of the user's code, that of packages, or that of packages while one of them is being loaded.
//
//     record                           id    budget
//     top-level code of a package      7     loading
//       a function that it calls       8     loading
//     the end of that top-level code   7     packages
//     the same function, later         9     packages
//
// Top-level code that throws or waits has no record of its end. A record of the user's code or of an older call then ends the loading.

import { exitSpot } from '../../../model/facts/spots.ts';
import { ValueBudget } from './account.ts';

export class Budgets {
  readonly #own = new ValueBudget();
  readonly #packages = new ValueBudget();
  readonly loading: ValueBudget = new ValueBudget();
  /** The id of the outermost top-level code of a package that is running; 0 if there is none. */
  #loadingId = 0;

  get isLoading(): boolean {
    return this.#loadingId !== 0;
  }

  of(isOfPackage: boolean): ValueBudget {
    if (!isOfPackage) return this.#own;
    return this.isLoading ? this.loading : this.#packages;
  }

  /** To be called before the first record of a package's top-level code. */
  startLoading(id: number): void {
    this.#loadingId ||= id;
  }

  /** To be called for each step of a call or a pass. */
  noteStep(isOfPackage: boolean, spot: number, id: number): void {
    const isEnd = id === this.#loadingId && spot === exitSpot;
    if (isEnd || !isOfPackage || id < this.#loadingId) this.#loadingId = 0;
  }
}
