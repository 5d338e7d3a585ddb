// What a view asks of the editor for a simulated run: to run it again with one more fault, or to take a step.

import { type Check, integer, isIndex, isNumber, oneOf, shape, text } from '../model/checks.ts';
import type { StepAction } from '../model/schedule/steps.ts';
import type { Nanoseconds } from '../model/units.ts';

/** Losing a message of a stream is a `reset`. */
const messageVariations = ['lose', 'reset', 'delay', 'repeat'] as const;
export const nodeVariations = ['crash', 'power', 'pause', 'partition'] as const;
export type VariationKind = (typeof messageVariations | typeof nodeVariations)[number];

export interface Variation {
  readonly kind: VariationKind;
  /** The id of the node, or of the sender of the message. */
  readonly node: string;
  /** The number of a message of that node; 0 if the fault begins at `atNs` instead. */
  readonly nth: number;
  readonly atNs: Nanoseconds;
  /** The id of the only receiver that is hit, if a datagram may have several; otherwise empty. */
  readonly to: string;
}

/** A message at the selected point, and the faults that its transport can have. */
export interface VariableMessage extends Omit<Variation, 'kind'> {
  /** `vote to server 2` */
  readonly title: string;
  readonly kinds: readonly VariationKind[];
}

/** `quit` ends the run, and saves its schedule. */
export type StepRequest = StepAction | { readonly kind: 'quit' };

const isId = (value: unknown): value is string => text(200)(value) && !/\s/.test(value);

export const isVariation: Check<Variation> = shape({
  kind: oneOf([...messageVariations, ...nodeVariations]),
  node: isId,
  nth: isIndex,
  atNs: isNumber,
  to: isId,
});

const stepChecks = [
  shape({ kind: oneOf(['deliver', 'lose', 'repeat']), message: isIndex }),
  shape({ kind: oneOf(['deliver']), message: oneOf(['all']) }),
  shape({ kind: oneOf([...nodeVariations, 'heal']), node: isId }),
  shape({ kind: oneOf(['wait']), ms: integer(1, 600_000) }),
  shape({ kind: oneOf(['next', 'quit']) }),
];

export const isStepRequest: Check<StepRequest> = (value): value is StepRequest => stepChecks.some((check) => check(value));
