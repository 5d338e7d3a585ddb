// Masks secrets in texts: the values of secret environment variables, the credentials and query values of URLs, and known shapes of tokens.
//
// Everything that the product writes about a program passes through `maskSecrets`. A masked text needs at most three bytes for each UTF-16
// unit of the original, because a mask replaces at least one unit. So a writer can reserve its room before it masks.

import { contentKey } from '../contentKey.ts';
import { minSecretLength } from './fingerprints.ts';
import { KnownSecrets } from './knownSecrets.ts';
import { isSecret, namesSecretValue, secretsOfVariable } from './secretNames.ts';
import { patterns } from './secretPatterns.ts';
import { decodeBase64, spellingsOf } from './spellings.ts';

/** Replaces each secret. */
export const mask = '***';

/**
 * - `text`: output, an error, or the name of a request. All rules apply.
 * - `name`: an argument or another name. Only the paths of URLs are masked, because two names must stay two.
 * - `file`: the path of a file with data. As `name`, but a mail address becomes a mask with a tag, so that two files stay two.
 * - `code`: the path of a source file, or a name in it. As `name`, but a password such as `postgres` does not hide that package.
 */
export type TextKind = 'text' | 'name' | 'file' | 'code';

/** `?a=b` */
const minMaskedLength = 4;
/** A secret that starts before a cut shows its shape within so many further characters. */
const reach = 256;
const maxReadLength = 16_384;
const minCutLength = 200;
const tagLength = 8;

const known = new KnownSecrets();
/** The variables that were read, with their last values. */
const variables = new Map<string, string>();
/** A text often passes here twice: before it is cut, and when it is written. */
let lastMasked = '';
let tagKey: string | undefined;
let refresh = (): void => {};
let maskReported: ((text: string, kind: TextKind) => string) | undefined;

/** `listener` is called before a free text is masked, and can learn further secrets. */
export function beforeMasking(listener: () => void): void {
  refresh = listener;
}

/** Sets the secret of {@link tagOf}. */
export function tagTextsWith(secret: string): void {
  tagKey = contentKey(secret);
}

/** For secrets of which this thread has only the fingerprints. Call it again when `masker` knows more of them. */
export function maskAlso(masker: (text: string, kind: TextKind) => string): void {
  maskReported = masker;
  lastMasked = '';
}

/**
 * From now on, this thread masks the secrets of these environment variables.
 * @returns for each secret of a new or changed variable, the forms in which it is masked
 */
export function learnSecrets(environment: Readonly<Record<string, string | undefined>>): readonly (readonly string[])[] {
  const learned: (readonly string[])[] = [];
  for (const name of Object.getOwnPropertyNames(environment)) {
    const value = environment[name];
    if (typeof value !== 'string' || variables.get(name) === value) continue;
    variables.set(name, value);
    for (const spellings of spellingsInVariable(name, value)) learned.push(spellings);
  }
  for (const spelling of learned.flat()) known.add(spelling);
  if (learned.length > 0) lastMasked = '';
  return learned;
}

/** For each secret of an environment variable, the forms in which it is masked. */
export function spellingsInVariable(name: string, value: string): readonly (readonly string[])[] {
  const secrets = [...new Set(secretsOfVariable(name, value))];
  return secrets.filter((secret) => secret.length >= minSecretLength).map((secret) => [...spellingsOf(secret), ...inHostName(secret)]);
}

/** A URL has its host in lowercase. A secret without a digit could become an ordinary word that way. */
function inHostName(secret: string): readonly string[] {
  const lowercase = secret.toLowerCase();
  return lowercase !== secret && patterns.tokenInHostName.test(secret) ? [lowercase] : [];
}

/** `https://***@host/reset/***?page=***`. A text without a secret is unchanged. O(length). */
export function maskSecrets(text: string, kind: TextKind = 'text'): string {
  if (kind === 'file') return maskMailAddresses(maskSecrets(text, 'name'), taggedMask);
  if (text.length < minMaskedLength || text === lastMasked) return text;
  if (kind === 'text') refresh();
  const withoutKnown = maskKnown(maskReported?.(text, kind) ?? text, kind);
  const masked = patterns.partOfShape.test(withoutKnown) ? maskShapes(withoutKnown, kind) : withoutKnown;
  if (kind === 'text') lastMasked = masked;
  return masked;
}

export function maskName(name: string): string {
  return maskSecrets(name, 'name');
}

/** The first `length` characters of the masked text. Masking after the cut would miss a secret that the cut has divided. */
export function maskStart(text: string, length: number, kind: TextKind = 'text'): string {
  const start = text.slice(0, length + reach);
  const masked = maskSecrets(start, kind);
  if (masked === start || start === text) return masked.slice(0, length);
  return maskSecrets(text.slice(0, length + maxReadLength), kind).slice(0, length);
}

/** For the message of an error, which may have been cut within a secret. Mail addresses and card numbers are masked too. */
export function maskMessage(message: string): string {
  const masked = maskMailAddresses(maskSecrets(message)).replaceAll(patterns.cardNumber, maskCardNumber);
  return message.length < minCutLength ? masked : withoutOpenSecret(masked);
}

export function maskMailAddresses(text: string, maskOf: (address: string) => string = () => mask): string {
  return text.includes('@') || text.includes('%40') ? text.replaceAll(patterns.mailAddresses, maskOf) : text;
}

/** Checks the last digit with the Luhn algorithm of ISO/IEC 7812. */
function maskCardNumber(text: string): string {
  const digits = text.replaceAll(' ', '').replaceAll('-', '');
  let sum = 0;
  for (let fromEnd = 0; fromEnd < digits.length; fromEnd++) {
    const weighted = Number(digits[digits.length - 1 - fromEnd]) * (fromEnd % 2 === 0 ? 1 : 2);
    sum += weighted > 9 ? weighted - 9 : weighted;
  }
  return sum % 10 === 0 ? mask : text;
}

function taggedMask(address: string): string {
  return mask + tagOf(address);
}

/** Eight letters and digits that stand for a text. They are equal in all threads of a run, and can't be guessed without its secret. */
export function tagOf(text: string): string {
  tagKey ??= String(Math.random());
  return contentKey(tagKey + text + tagKey).slice(1, 1 + tagLength);
}

/** For a line that is written in parts: the masked text without an end that the next part could make a secret. */
export function withoutOpenSecret(masked: string): string {
  const openLength = Math.max(known.lengthOfStartIn(masked), patterns.openShape.exec(masked)?.[0].length ?? 0);
  return masked.slice(0, masked.length - openLength);
}

function maskKnown(text: string, kind: TextKind): string {
  if (!known.mayBeIn(text)) return text;
  let masked = text;
  for (const secret of known.findIn(text)) {
    if (kind !== 'code' || !patterns.plainWord.test(secret)) masked = masked.replaceAll(secret, mask);
  }
  return masked;
}

function maskShapes(text: string, kind: TextKind): string {
  let masked = text.replaceAll(patterns.token, mask);
  if (masked.includes('PRIVATE KEY')) masked = masked.replaceAll(patterns.privateKey, mask);
  if (masked.includes('asic ')) masked = masked.replaceAll(patterns.basicCredentials, maskIfLogin);
  if (masked.includes('ookie') || masked.includes('OOKIE')) masked = masked.replaceAll(patterns.cookies, `$1${mask}`);
  if (masked.includes('@')) masked = maskLogins(masked);
  if (masked.includes('=')) masked = maskParameters(masked);
  if (patterns.partOfPath.test(masked)) masked = maskPaths(masked, kind);
  if (kind !== 'text') return masked;
  if (patterns.partOfName.test(masked)) masked = masked.replaceAll(patterns.quotedField, maskQuotedField);
  return masked.replaceAll(patterns.labeledValue, maskLabeledValue);
}

/** A printed object has the names of the code, so the rule for the names of variables applies. */
function maskQuotedField(all: string, start: string, name: string, value: string): string {
  const isLabeled = patterns.endsWithLabel.test(name) && !start.includes('=>');
  return !isLabeled && value.length >= minSecretLength && namesSecretValue(name) ? start + mask : all;
}

/** The credentials of RFC 7617 are `user:password` in Base64. An ordinary word, as in "Basic Operations", decodes to no such text. */
function maskIfLogin(word: string): string {
  const login = decodeBase64(word);
  const hasControlCharacter = [...login].some((character) => character < ' ');
  return login.includes(':') && !hasControlCharacter ? mask : word;
}

function maskLogins(text: string): string {
  // Other schemes have users that are no secret, as in `ssh://git@host`.
  const maskLogin = (login: string, http: string | undefined, user: string): string =>
    http !== undefined || user.includes(':') ? `${http ?? ''}://${mask}@` : login;
  return text
    .replaceAll(patterns.login, maskLogin)
    .replaceAll(patterns.userAndPassword, `://${mask}@`)
    .replaceAll(patterns.dataSourceUser, `${mask}@`);
}

function maskParameters(text: string): string {
  const maskParameter = (parameter: string, start: string, name: string): string => (isSecret(name) ? start + mask : parameter);
  const named = patterns.partOfName.test(text) ? text.replaceAll(patterns.parameter, maskParameter) : text;
  return named.replaceAll(patterns.query, (query) => query.replaceAll(patterns.queryValue, `=${mask}`));
}

function maskPaths(text: string, kind: TextKind): string {
  return text.replaceAll(patterns.path, (all, start: string, path: string) => {
    const isFile = start === '' && (kind !== 'text' || patterns.sourceLocation.test(path));
    return isFile ? all : start + path.replaceAll(patterns.segment, maskSegment);
  });
}

function maskSegment(segment: string): string {
  if (patterns.mailAddress.test(segment)) return mask;
  const isRandom = patterns.randomText.test(segment) && patterns.randomText.test(segment.replaceAll(patterns.dateWithTime, ''));
  return isRandom ? mask : segment;
}

function maskLabeledValue(all: string, start: string, label: string, value: string): string {
  const isOfParser = label.toLowerCase() === 'token' && !start.includes('=') && patterns.wordOrNumber.test(value);
  const isAbsent = value === 'undefined';
  return value.length < minSecretLength || isOfParser || isAbsent ? all : start + mask;
}

// In a command line, the name of any option or variable can show a secret too.

/** Options without a value, such as `--no-password`. */
const flagName = /^(?:no|ask|with|without)-/;

/**
 * Masks the values whose names say that they are secrets. `outlineCommand` does not depend on names.
 * @param command - a program and its arguments. An argument can be a command line itself, as in `sh -c`
 */
export function maskCommand(command: readonly string[]): readonly string[] {
  const maskNext = createWordMask();
  return command.map((argument, index) => {
    const masked = maskNext(argument);
    // In a command line, a space ends the value of `TOKEN=a b`. In other arguments, it is a part of the value.
    const isCommandLine = !argument.startsWith('-') && (index === 0 || /^(?:[-/][a-z]{0,4}c|--start)$/i.test(command[index - 1]!));
    return isCommandLine ? masked : (maskAssignment(masked) ?? masked);
  });
}

/** An option whose value can be the next argument. The longer form is that of npm: `//registry.npmjs.org/:_authToken`. */
const optionName = /^(?:-{1,2}|\/\/[\w./:-]{1,200}:)([a-z_][\w.-]*)$/i;
/** An option or variable with its value, which can be a variable with its own value: `--env=API_KEY=x`. */
const assignment = /^(-{0,2}(?:\/\/[\w./:-]{1,200}:)?([\w.-]{1,60})=)(?:([\w.-]{1,60})=)?./s;
/** A further variable in a list: `a=b,db.password=x`. */
const listItem = /,([\w.[\]-]{1,200})=/g;
/** A word of a command line, which can contain quoted spaces. */
const word = /(?:"(?:\\[\s\S]?|[^"\\])*(?:"|$)|'[^']*(?:'|$)|[^\s"'])+/g;
/** Quoted text within a word. The second quote can be missing, because a quote can also be an apostrophe. */
const quotedPart = /"(?:\\[\s\S]?|[^"\\])*(?:"|$)|'[^']*(?:'|$)/g;
/** The name in `Authorization: Bearer x`, or in `"password": "x"` in JSON. */
const fieldName = /(?<![\w-])([\w-]{1,40})[\\"']*\s*:\s*/g;
/** A text in quotes, the mask, or the rest of the line. */
const fieldValue = /(?:\\?"[^"]*"|'[^']*')[^\s"',}]*|\*{3}(?!\S)|[^"'\r\n}\s](?:[^"'\r\n}]*[^"'\r\n}\s])?/y;
/** Most words have none of these, and need no pattern but those of URLs. Compiling the others would delay the start of the program. */
const separator = /[\s"'=:]/;
/** Quotes can be nested so deep. Only hostile texts have more. */
const maxDepth = 8;

/** @param text - a command line, or the name of a process or thread, which can contain one */
export function maskText(text: string): string {
  return maskNested(text, 0);
}

function maskNested(text: string, depth: number): string {
  if (!separator.test(text) || !/[-=:]/.test(text)) return maskArgument(text);
  if (depth > maxDepth) return mask;
  const joinedLines = text.replaceAll(/\\\r?\n/g, '');
  // URLs and fields come first, because their secrets can contain quotes, which would change the words after them.
  const masked = maskFields(maskArgument(joinedLines)).replaceAll(word, createWordMask(depth));
  return masked === joinedLines ? text : masked;
}

function maskFields(text: string): string {
  let masked = '';
  let end = 0;
  for (const { 0: field, 1: name, index } of text.matchAll(fieldName)) {
    fieldValue.lastIndex = index + field.length;
    if (index < end || !isSecret(name!) || !fieldValue.test(text)) continue;
    masked += text.slice(end, index) + field + mask;
    end = fieldValue.lastIndex;
  }
  return masked + text.slice(end);
}

/** Returns a function that masks the words of one command line in their order, because a secret can follow the name of its option. */
function createWordMask(depth = 0): (word: string) => string {
  let isSecretNext = false;
  return (argument) => {
    const quote = /^(["'])[^"']*\1$/.exec(argument)?.[1] ?? '';
    const text = quote === '' ? argument : argument.slice(1, -1);
    const isValue = isSecretNext && !/^(?:--[a-z][a-z-]*(?:=|$)|-[a-z]$)/i.test(text);
    const option = optionName.exec(text)?.[1] ?? '';
    isSecretNext = !isValue && isSecret(option) && !flagName.test(option);
    if (isValue) return mask;
    const assigned = quote !== '' && text.startsWith('-') ? maskAssignment(maskArgument(text)) : undefined;
    return assigned === undefined ? maskWord(argument, depth) : quote + assigned + quote;
  };
}

function maskWord(argument: string, depth: number): string {
  const text = maskArgument(argument);
  if (!separator.test(text)) return text;
  if (text.match(word)?.[0] !== text) return maskNested(text, depth + 1);
  return maskAssignment(text) ?? maskQuoted(maskFields(text), depth);
}

/** Masks everything after the name of a secret option or variable. Returns undefined if the first word assigns none. */
function maskAssignment(text: string): string | undefined {
  if (!text.includes('=')) return undefined;
  // Not an array pattern: the tracer calls this, and the program can replace the array iterator.
  const match: Readonly<Record<number, string>> = assignment.exec(text) ?? {};
  const { 1: start = '', 2: name = '', 3: variable = '' } = match;
  if (isSecret(name)) return start + mask;
  if (isSecret(variable)) return `${start}${variable}=${mask}`;
  for (const { 0: item, 1: key, index } of text.split(/[\s"']/, 1)[0]!.matchAll(listItem)) {
    if (isSecret(key!)) return maskFields(text.slice(0, index) + item + mask);
  }
  return undefined;
}

function maskQuoted(text: string, depth: number): string {
  return text.replaceAll(quotedPart, (part) => {
    const end = part.length > 1 && part.endsWith(part[0]!) ? -1 : part.length;
    return part[0] + maskNested(part.slice(1, end), depth + 1) + part.slice(end);
  });
}

/** The password `postgres` must not hide the script `postgres.mjs`. */
function maskArgument(text: string): string {
  const isScript = text.endsWith('js') || text.endsWith('ts');
  return maskSecrets(text, isScript ? 'code' : 'name');
}
