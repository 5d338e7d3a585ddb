// Masks the values in the error messages of databases, and keeps the names of tables, columns and constraints.

import { patterns } from './secretPatterns.ts';
import { mask } from './secrets.ts';

const maxRemembered = 8;
/** The last messages that had a value. Programs copy them into errors of their own. */
let remembered: readonly { readonly message: string; readonly masked: string }[] = [];

/** `Duplicate entry '***' for key 'users.email'`. O(length). */
export function maskDatabaseMessage(message: string): string {
  const withoutLists = reasonIn(message).replace(patterns.leadingStatement, `${mask} `).replace(patterns.listedValues, `$1${mask}`);
  const masked = maskQuoted(withoutLists.replace(patterns.unknownColumn, mask)).trimEnd();
  const isNew = masked !== message && !remembered.some((each) => each.message === message);
  if (isNew) remembered = [{ message, masked }, ...remembered.slice(0, maxRemembered - 1)];
  return masked;
}

/** For any other message, such as that of `new Error('Could not save: ' + error.message)`. */
export function maskRepeatedMessages(text: string): string {
  let result = text;
  for (const { message, masked } of remembered) if (result.includes(message)) result = result.replaceAll(message, () => masked);
  return result;
}

/** Prisma starts with an empty line and the code of the call, and ends with the reason. */
function reasonIn(message: string): string {
  return message.startsWith('\n') ? message.slice(message.trimEnd().lastIndexOf('\n') + 1) : message;
}

/**
 * A value can contain quotes, which servers don't escape. So everything from the first quote to the last is masked, where the quotes of
 * names don't count.
 */
function maskQuoted(message: string): string {
  const withoutNames = message
    .split(patterns.quotedName)
    .map((part, at) => (at % 2 === 0 ? part : ' '.repeat(part.length)))
    .join('');
  const quotes = [...withoutNames.matchAll(patterns.quote)].map(({ index }) => index);
  if (quotes.length === 0) return message;
  const start = message.slice(0, quotes[0]! + 1);
  // Without a closing quote, the message was cut within the value.
  const isClosed = quotes.length > 1 && message[quotes.at(-1)!] === message[quotes[0]!];
  return start + mask + (isClosed ? message.slice(quotes.at(-1)) : '');
}
