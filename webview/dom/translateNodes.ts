// Translates a sentence that contains elements, such as links or keys, as one text.

import { t } from '../../src/text/translate.ts';

/** Returns the translated text with `{0}` replaced by the first of `parts`, and so on, as children for an element. */
export function translateNodes(english: string, ...parts: readonly Node[]): (Node | string)[] {
  return t(english)
    .split(/(\{\d\})/)
    .map((piece) => parts[Number(/^\{(\d)\}$/.exec(piece)?.[1] ?? -1)] ?? piece);
}
