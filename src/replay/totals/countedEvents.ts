// Counts events without storing them.

import { EventRows } from '../rows/eventRows.ts';

/** Returns the same indexes as {@link EventRows}. Causes are not stored, because totals don't need them. */
export class CountedEvents extends EventRows {
  override add(): number {
    return this.length++;
  }

  override causeOf(): number {
    return -1;
  }

  override setCause(): void {}

  override setKind(): void {}

  override areOfOneTask(): boolean {
    return false;
  }
}
