// Finds the strings that a source treats as messages. Any other literal can be a password, such as the default of a setting.
//
//     port.postMessage('ready')      it is sent as it stands
//     if (message === 'ready')       it decides between cases
//     const PRE_VOTE = 'pre-vote'    it repeats the name of its constant

import { namesSecretValue } from '../../../../model/texts/secretNames.ts';
import { maxNameLength } from '../../../../model/trace/nodes.ts';
import { isQuote, wordBefore } from './comparedWords.ts';
import { isDigit, isLetter } from './nameTexts.ts';

/** The methods with which Node.js sends. */
const senders: readonly string[] = ['send', 'postMessage', 'write', 'end'];
const signs = '(=!:';

/** O(source). */
export function findMessageLiterals(source: string, add: (text: string) => void): void {
  for (let start = 0; start < source.length; start++) {
    if (!isQuote(source[start])) continue;
    const text = textAt(source, start);
    if (text !== '' && isMessage(source, start, text)) add(text);
  }
}

/** Without an escape such as `\n` at its end. Empty if it is too long for a name. */
function textAt(source: string, start: number): string {
  const rest = source.slice(start + 1, start + 2 + maxNameLength);
  for (let end = 0; end < rest.length; end++) if (rest[end] === source[start] || rest[end] === '\\') return rest.slice(0, end);
  return '';
}

function isMessage(source: string, start: number, text: string): boolean {
  let end = start;
  let operator = '';
  for (; end > 0 && (source[end - 1]! <= ' ' || signs.includes(source[end - 1]!)); end--)
    if (source[end - 1]! > ' ') operator = source[end - 1] + operator;
  const name = wordBefore(source, end);

  if (operator === '') return name === 'case';
  if (operator === '(') return senders.includes(name);
  if (operator === '=' || operator === ':') return lettersOf(name) === lettersOf(text);
  const isSetting = wordBefore(source, end - name.length - 1) === 'env';
  return operator.endsWith('=') && !isSetting && !namesSecretValue(name);
}

function lettersOf(text: string): string {
  let letters = '';
  for (let at = 0; at < text.length; at++) if (text[at] !== '_' && (isLetter(text[at]!) || isDigit(text[at]!))) letters += text[at];
  return letters.toLowerCase();
}
