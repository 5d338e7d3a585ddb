// Sums up which parts of the code a run has reached, whatever their order and however often.
//
// A run that skips a callback leaves no promise waiting, but it takes another path. So a search needs only one trace for each path.

import { basename } from 'node:path';
import type { ConsumedSpot } from '../../model/facts/consumers.ts';
import { hashText } from '../../model/schedule/random.ts';

export class CodePath {
  /** It is the same in each copy of the project. */
  hash = 0;
  readonly #reached = new Set<ConsumedSpot>();

  add(file: string, spot: ConsumedSpot): void {
    if (this.#reached.has(spot)) return;
    this.#reached.add(spot);
    this.hash = (this.hash + hashText(`${basename(file)} ${spot.line} ${spot.index}`)) >>> 0;
  }
}
