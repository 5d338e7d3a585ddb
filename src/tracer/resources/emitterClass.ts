// What the tracer keeps for each class of emitters. Each has its own budgets, so that requests don't take those of rare emitters.

import type { Budget } from '../base/budget.ts';
import { definerOf } from '../base/properties.ts';
import { createAdmission } from './registry.ts';
import { Share, Shares } from './stackBudget.ts';
import { type Family, familyOf } from './streamStates.ts';

export class EmitterClass {
  /** Undefined if the instances are no streams. */
  readonly family: Family | undefined;
  /** Whether JavaScript completes its writes. For a socket, the peer decides when they do. */
  readonly hasOwnWrites: boolean;
  readonly admission: Budget = createAdmission();
  /** The shares of the stacks of its constructor and, by name, of its methods, listeners and events. */
  readonly created: Share = new Share();
  readonly called: Shares = new Shares('small');
  readonly listened: Shares = new Shares('small');
  readonly emitted: Shares = new Shares('small');
  readonly missed: Shares = new Shares('large');

  constructor(prototype: object) {
    this.family = familyOf(prototype);
    this.hasOwnWrites = definerOf(prototype, 'write') !== undefined && definerOf(prototype, 'setTimeout') === undefined;
  }
}
