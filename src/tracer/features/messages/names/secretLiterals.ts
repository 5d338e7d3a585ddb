// Finds the strings that a source keeps under the name of a secret, as in `const password = 'swordfish'`. They never name a message.

import { namesSecretValue } from '../../../../model/texts/secretNames.ts';
import { maxNameLength } from '../../../../model/trace/nodes.ts';
import { isQuote, wordBefore } from './comparedWords.ts';

/** What can stand between a name and its value or default, also in a comparison, a quoted key or after a type. */
const links = ' \t\r\n=!:?|\'"';

/** O(source). */
export function findSecretLiterals(source: string, add: (text: string) => void): void {
  for (let start = 0; start < source.length; start++) {
    if (!isQuote(source[start])) continue;
    const rest = source.slice(start + 1, start + 2 + maxNameLength);
    const length = rest.indexOf(source[start]!);
    if (length <= 0) continue;

    const name = nameBefore(source, start);
    const text = rest.slice(0, length);
    // `const TOKEN = 'token'` is the name of a message.
    if (name.toLowerCase() !== text.toLowerCase() && namesSecretValue(name)) add(text);
  }
}

function nameBefore(source: string, until: number): string {
  let end = until;
  while (end > 0 && links.includes(source[end - 1]!)) end--;
  const word = wordBefore(source, end);
  return word === 'string' ? nameBefore(source, end - word.length) : word;
}
