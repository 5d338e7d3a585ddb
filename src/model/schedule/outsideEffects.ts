// What leaves a process besides the commands of databases and the calls of HTTP. The scheduler notices it, and the tracer records it.

import { type TranslatableText, translatableText } from '../texts/translatableText.ts';

/** The position is the code in files, so only append. */
export const outsideEffectKinds = ['socket', 'file', 'program'] as const;
export type OutsideEffectKind = (typeof outsideEffectKinds)[number];

export interface OutsideEffect {
  readonly kind: OutsideEffectKind;
  /** The address of the peer, the absolute path of the file, or the name of the program. It is empty if a socket has no address. */
  readonly target: string;
}

const describers: Readonly<Record<OutsideEffectKind, (target: string) => TranslatableText>> = {
  socket: (target) => (target === '' ? translatableText('a write to a socket') : translatableText('a write to {0}', target)),
  file: (target) => translatableText('a change of the file {0}', target),
  program: (target) => translatableText('a run of the program {0}', target),
};

export function describeOutsideEffect({ kind, target }: OutsideEffect): TranslatableText {
  return describers[kind](target);
}
