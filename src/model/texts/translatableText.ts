// Texts for users that are translated and formatted where they are shown, such as the messages of findings.

import type { Nanoseconds } from '../units.ts';

export interface TranslatableText {
  /** The English text, with the placeholders `{0}`, `{1}` … It is the key of the translations. */
  readonly english: string;
  readonly values: readonly TextValue[];
}

/** A name, a duration, a count, a size or a text. */
export type TextValue = string | { readonly ns: Nanoseconds } | { readonly count: number } | { readonly bytes: number } | TranslatableText;

export function translatableText(english: string, ...values: readonly TextValue[]): TranslatableText {
  return { english, values };
}
