// Masks the input that Node.js, V8, GraphQL or a database has quoted in the message of an error.
//
// The *author* of a message decides what its quotes mean. In a message of the platform or of a database, a quote is input unless it is a
// word of the program's source. The program's own messages keep their quotes, and lose only the input that they repeat from such a message:
//
//   Key (name)=(Ada) already exists.     by a database   →   Key (name)=(***) already exists.
//   cannot register "Ada" in "shop"      by the program  →   cannot register "***" in "shop"

import { outlineCommand } from './commandOutline.ts';
import { maskFields, maskValues, valuesIn } from './repeatedInput.ts';
import { patterns } from './secretPatterns.ts';
import { mask, maskMessage } from './secrets.ts';

/**
 * - `test`: an assertion of a test, whose values stay readable.
 * - `program`: the user's code or a package.
 * - `unknown`: any author of an older trace, which lacks the fields that a message can repeat. Such a message loses all its quotes.
 */
export type Author = 'platform' | 'database' | 'test' | 'program' | 'unknown';

export interface ErrorMessage {
  readonly text: string;
  readonly author: Author;
  /** If a command has failed: where its command line ends in `text`. The child's error output follows it. */
  readonly commandEnd?: number;
  /** The texts that its error holds beside the message, such as the `input` of an invalid URL. They are never recorded. */
  readonly fields?: readonly string[];
  /** Recent messages whose input this one may repeat. */
  readonly earlier?: readonly ErrorMessage[];
}

/** Whether the loaded code has a word as an identifier or in a string literal. */
export interface SourceText {
  spells(word: string): boolean;
  /** As `spells`, without the packages. */
  userSpells(word: string): boolean;
}

export const failedCommand = 'Command failed: ';
const textsWithoutInput: readonly string[] = [mask, 'undefined', 'null', '[object Object]'];
const classesOfV8: readonly string[] = ['TypeError', 'RangeError', 'SyntaxError', 'ReferenceError', 'URIError'];

/** Without the source, a word without digits counts as the name of a property, and no word as that of a column. */
const unknownSource: SourceText = { spells: (word) => patterns.plainName.test(word), userSpells: () => false };
const emptySource: SourceText = { spells: () => false, userSpells: () => false };

/** Whether Node.js or V8 creates errors with this class or code. The errors of system calls quote only paths, which a trace has anyway. */
export function isOfPlatform(className: string, code: string): boolean {
  return classesOfV8.includes(className) || code.startsWith('ERR_');
}

/** Whether a message can have input that a later one may repeat. */
export function mayQuoteInput({ text, author }: ErrorMessage): boolean {
  return author === 'platform' || author === 'database' || text.startsWith(failedCommand);
}

/** The message as a trace may contain it: without quoted input, secrets and mail addresses. O(length × earlier messages). */
export function maskErrorMessage(message: ErrorMessage, source: SourceText = unknownSource): string {
  return maskMessage(maskQuotedInput(message, source));
}

/** As {@link maskErrorMessage}, for a text such as `TypeError: message`. A class of V8 overrides the `assumed` author. */
export function maskDescribedError(description: string, assumed: Omit<ErrorMessage, 'text'> = { author: 'program' }): string {
  const start = description.includes(': ') ? description.indexOf(': ') : 0;
  const className = description.slice(0, start);
  if (!isOfPlatform(className, '')) return maskErrorMessage({ ...assumed, text: description });
  return `${className}: ${maskErrorMessage({ ...assumed, text: description.slice(start + ': '.length), author: 'platform' })}`;
}

/** As {@link maskErrorMessage}, for a caller that masks secrets itself. */
export function maskQuotedInput(message: ErrorMessage, source: SourceText = unknownSource): string {
  if (message.author === 'test') return message.text;
  let masked = maskOwnInput(message, source);
  const others = message.earlier?.filter(({ text }) => text !== message.text) ?? [];
  const isSpelled = (value: string): boolean => source !== unknownSource && source.spells(value);
  // A field is recognized only as long as the values within it are not masked.
  for (const { text, fields = [] } of others) masked = maskFields(masked, fields, (value) => text.includes(value) || isSpelled(value));
  for (const earlier of others) masked = maskRepeats(masked, earlier, source);
  return masked;
}

function maskOwnInput(message: ErrorMessage, words: SourceText): string {
  const { text, author } = message;
  if (text.includes(failedCommand)) return maskFailedCommand(message);
  if (author === 'database') return maskDatabaseMessage(text, words);

  const masked = maskKnownPhrases(text);
  if (author !== 'platform' && author !== 'unknown') return masked;
  const isName = (word: string): boolean => textsWithoutInput.includes(word) || patterns.filePath.test(word) || words.spells(word);
  const maskUnlessName = (input: string): string => (isName(input) ? input : mask);
  const withoutBareInput = masked.replace(patterns.bareInput, maskUnlessName).replace(patterns.symbolDescription, maskUnlessName);
  if (author === 'unknown') return maskDatabaseMessage(withoutBareInput, words);
  return maskQuoted(withoutBareInput, blankWords(withoutBareInput.replaceAll(patterns.parameterName, blank), isName));
}

/** These are masked in every message, because frameworks copy them into errors of their own, out of sight of the tracer. */
function maskKnownPhrases(text: string): string {
  const withoutRow = text.replace(patterns.rowValues, mask).replace(patterns.receivedArgument, mask).replace(patterns.resolvedValue, mask);
  if (!withoutRow.includes(' is not valid JSON')) return withoutRow;
  return withoutRow.replace(patterns.jsonText, mask).replace(patterns.jsonLetter, mask);
}

/** `Command failed: mysqldump -u*** -p*** ***`. The child's error output stays if it is known where it starts. */
function maskFailedCommand({ text, commandEnd }: ErrorMessage): string {
  const start = text.indexOf(failedCommand) + failedCommand.length;
  const end = commandEnd ?? `${text}\n`.indexOf('\n', start);
  const line = text.slice(start, end);
  // The message does not say whether a shell has read the line, so both readings are masked.
  const asArguments = outlineCommand(line.split(' ')).join(' ');
  const outline = outlineCommand(['sh', '-c', asArguments])[2]!;

  const rest = text.slice(end);
  const isRestUnknown = commandEnd === undefined && rest.trim() !== '';
  const output = isRestUnknown ? `\n${mask}` : maskValues(rest, valuesIn(line, outline));
  return text.slice(0, start) + outline + output;
}

/** `Duplicate entry '***' for key 'users.email'`. */
function maskDatabaseMessage(message: string, words: SourceText): string {
  const isOfStatement = (name: string): boolean => name.split('.').every((part) => words.userSpells(part));
  const maskUnlessSpelled = (name: string): string => (isOfStatement(name) ? name : mask);
  const text = reasonIn(message)
    .replace(patterns.leadingStatement, `${mask} `)
    .replace(patterns.listedValues, `$1${mask}`)
    .replace(patterns.rowValues, mask)
    .replace(patterns.wordOfStatement, maskUnlessSpelled);
  return maskQuoted(text, text.replaceAll(patterns.quotedName, blank)).trimEnd();
}

/** Prisma starts with an empty line and the code of the call, and ends with the reason. */
function reasonIn(message: string): string {
  return message.startsWith('\n') ? message.slice(message.trimEnd().lastIndexOf('\n') + 1) : message;
}

function blank(text: string): string {
  return ' '.repeat(text.length);
}

function blankWords(text: string, isName: (word: string) => boolean): string {
  return text.replaceAll(patterns.quotedWord, (quoted, _quote, word: string) => (word.length < 2 || isName(word) ? blank(quoted) : quoted));
}

/**
 * A value can contain quotes, which are not always escaped. So everything from the first quote to the last is masked.
 * @param withoutNames - `text` with spaces instead of the quoted names, whose quotes don't count
 */
function maskQuoted(text: string, withoutNames: string): string {
  const quotes = [...withoutNames.matchAll(patterns.quote)].map(({ index }) => index);
  if (quotes.length === 0) return text;
  const start = text.slice(0, quotes[0]! + 1);
  // Without a closing quote, the message was cut within the value.
  const isClosed = quotes.length > 1 && text[quotes.at(-1)!] === text[quotes[0]!];
  return start + mask + (isClosed ? text.slice(quotes.at(-1)) : '');
}

/** For a message such as that of `new Error('Could not save: ' + error.message)`, or one that names the same value. */
function maskRepeats(text: string, earlier: ErrorMessage, source: SourceText): string {
  const masked = text.includes(earlier.text) ? text.replaceAll(earlier.text, () => maskOwnInput(earlier, source)) : text;
  // Searching the source takes longer than searching the text, so that comes last.
  const values = valuesIn(earlier.text, maskOwnInput(earlier, emptySource));
  // Without the source, a word is a name only if the earlier message keeps it.
  const isName = (value: string): boolean =>
    source === unknownSource ? maskOwnInput(earlier, source).includes(value) : source.spells(value);
  const repeated = values.filter((value) => masked.includes(value) && !isName(value));
  return maskValues(masked, repeated);
}
