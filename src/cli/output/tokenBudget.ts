// Keeps texts within a number of language model tokens, without a tokenizer.
// The estimate holds for every byte-level tokenizer. That for the words of the help texts holds for `o200k_base` and `cl100k_base`.

import { rules } from '../../analysis/rules/allRules.ts';
import { formatCount } from '../../text/format.ts';

const wordPattern = / [a-z]+(?=[ ,.:])/g;
const englishWords = new Set(rules.flatMap(({ help }) => help.match(wordPattern) ?? []));
const lettersPerToken = 3;

/**
 * An upper estimate. A token has at least one byte, and names in a trace can really need one token per byte, so an average would be no
 * limit. Only words that the rules' own help texts use count less.
 */
export function estimateTokens(text: string): number {
  let tokens = Buffer.byteLength(text);
  for (const [word] of text.matchAll(wordPattern))
    if (englishWords.has(word)) tokens -= word.length - Math.ceil((word.length - 1) / lettersPerToken);
  return tokens;
}

/** Replaces the middle of a long text with an ellipsis: the end of a sentence or path matters as much as its start. */
export function shorten(text: string, maxTokens: number, encode: (part: string) => string): string {
  const maxLength = maxTokens * (lettersPerToken + 1);
  if (text.length <= maxLength && estimateTokens(encode(text)) <= maxTokens) return encode(text);
  for (let kept = Math.min(text.length, maxLength) >> 1; kept > 0; kept = Math.floor(kept * 0.9)) {
    const short = encode(`${text.slice(0, kept)}…${text.slice(-kept)}`);
    if (estimateTokens(short) <= maxTokens) return short;
  }
  return '…';
}

/** Formats the first items that fit, each on a new line, followed by a line about the rest. Formats no more items than necessary. */
export function fitList<Item>(
  items: readonly Item[],
  maxTokens: number,
  format: (item: Item, position: number) => string,
  describeRest: (count: number) => string = (count) => `- … and ${formatCount(count)} more`,
): string {
  let text = '';
  for (const [position, item] of items.entries()) {
    const longer = `${text}${format(item, position)}\n`;
    const rest = items.length - position - 1;
    if (estimateTokens(longer + (rest === 0 ? '' : describeRest(rest))) > maxTokens) return text + describeRest(rest + 1);
    text = longer;
  }
  return text.trimEnd();
}
