// Describes a thrown value without running code of the program: no getter, Proxy or `toString`.

import { atob } from 'node:buffer';
import { attempt } from '../../model/attempt.ts';
import {
  type Author,
  type ErrorMessage,
  failedCommand,
  isOfPlatform,
  maskErrorMessage,
  maskQuotedInput,
  mayQuoteInput,
  type SourceText,
} from '../../model/texts/errorMessages.ts';
import { textsInFields } from './errorFields.ts';
import { isProxy } from './intrinsics.ts';
import { util } from './nodeUtil.ts';
import { dataProperty, isObject } from './properties.ts';

/** Maximum length of a description, in UTF-16 units. */
const maxTextLength = 500;
/** A message is masked before it is cut, so that the cut divides no secret. */
const maxReadLength = 4000;
/** How many errors are followed from one to its cause. */
const maxCauses = 4;
const maxRecentMessages = 8;
/** The errors of Node.js, Chai and Vitest have the first, and those of Jest and Playwright the second. */
const assertionFields = ['expected', 'matcherResult'];
/** Those of Postgres, MySQL, `node:sqlite` and Prisma, and the statement that mappers add. */
const databaseFields = ['routine', 'sqlState', 'errstr', 'clientVersion', 'sql', 'query'];
/** The base classes of the clients whose errors have no such field. */
const databaseClasses = ['MongoError', 'MongooseError', 'SqliteError', 'LibsqlError', 'ReplyError', 'ErrorReply', 'DriverAdapterError'];
const { isNativeError, isUint8Array } = util.types;
const errorPrototype: object = Error.prototype;
// Captured at startup, because the program may replace the getters.
const domProperties = captureDomProperties();

/** The last messages with input, the newest first. Programs copy that input into errors of their own. */
let recentMessages: readonly ErrorMessage[] = [];
let runsTests = false;
let source: SourceText | undefined;

/** From now on, the quoted words of this source stay readable in this thread. */
export function keepWordsOf(programSource: SourceText): void {
  source = programSource;
}

/** From now on, the messages of assertions keep their values in this thread. */
export function keepAssertedValues(): void {
  runsTests = true;
}

/** `TypeError: x is not a function`, with its message masked. */
export function describeError(error: unknown): string {
  const [last, ...suppressed] = containedErrors(error);
  if (last === undefined) return describeSingle(error);
  const text = `${nameError(error)}: ${describeSingle(last)}, after ${suppressed.map(describeSingle).join(', after ')}`;
  return text.slice(0, maxTextLength);
}

/** The errors within a `SuppressedError`, the newest first. Empty for any other value. */
export function containedErrors(error: unknown): readonly unknown[] {
  const errors: unknown[] = [];
  let rest = error;
  for (; nameError(rest) === 'SuppressedError' && errors.length < maxCauses - 1; rest = dataProperty(rest, 'suppressed'))
    errors.push(dataProperty(rest, 'error'));
  return errors.length === 0 ? [] : [...errors, rest];
}

function describeSingle(error: unknown): string {
  const message = maskedTextOf(readMessages(error)[0]!);
  return isObject(error) ? `${nameError(error)}: ${message}`.slice(0, maxTextLength) : message;
}

export function maskedTextOf(message: ErrorMessage): string {
  return maskErrorMessage(message, source).slice(0, maxTextLength);
}

/** For the message that a test runner has read from an error. It can have any length, and still has its secrets. */
export function withoutQuotedInput(error: unknown, text: string): string {
  return maskQuotedInput({ ...readMessages(error)[0]!, text }, source);
}

/** The error, followed by its causes or by the errors that it contains. */
export function chainOf(error: unknown): readonly unknown[] {
  const chain = [error, ...containedErrors(error)];
  if (chain.length > 1) return chain;
  for (let cause = causeOf(error); cause !== undefined && chain.length <= maxCauses; cause = causeOf(cause)) {
    if (chain.includes(cause)) break;
    chain.push(cause);
  }
  return chain;
}

/** The unmasked message of each error in {@link chainOf}. They don't retain the errors. */
export function readMessages(error: unknown): readonly ErrorMessage[] {
  const messages: ErrorMessage[] = [];
  // The innermost first, because the others may repeat its input.
  for (const link of chainOf(error).toReversed()) {
    const message = readMessage(link);
    messages.unshift({ ...message, earlier: recentMessages });
    remember(withFields(message, link));
    const detail = dataProperty(link, 'detail');
    if (message.author === 'database' && typeof detail === 'string')
      remember({ text: copyStart(detail, maxReadLength), author: 'database' });
  }
  return messages;
}

function readMessage(error: unknown): ErrorMessage {
  const whole = messageOf(error);
  const message = { text: copyStart(whole, maxReadLength), author: authorOf(error) };
  const commandEnd = findEndOfCommand(error, whole);
  return commandEnd === undefined ? message : { ...message, commandEnd };
}

/** The error of a system call quotes only a path, but can hold the arguments of a command. What the message has, its own rules decide. */
function withFields(message: ErrorMessage, error: unknown): ErrorMessage {
  if (!mayQuoteInput(message) && dataProperty(error, 'syscall') === undefined) return message;
  const fields = textsInFields(error).map((field) => copyStart(field, maxReadLength));
  return { ...message, fields: fields.filter((field) => !message.text.includes(field)) };
}

/** A program can repeat the command line of a child that has failed without throwing its error, as in a callback of `exec`. */
export function rememberFailedCommand(line: string): void {
  const text = copyStart(failedCommand + line, maxReadLength);
  remember({ text, author: 'program', commandEnd: text.length });
}

function remember(message: ErrorMessage): void {
  const { text, fields = [] } = message;
  const isSame = (other: ErrorMessage): boolean => other.text === text && fields.every((field) => other.fields?.includes(field));
  if ((!mayQuoteInput(message) && fields.length === 0) || recentMessages.some(isSame)) return;
  recentMessages = [message, ...recentMessages.slice(0, maxRecentMessages - 1)];
}

/** A copy, because a slice would keep the whole text in memory. */
export function copyStart(text: string, length: number): string {
  return ` ${text.slice(0, length)}`.slice(1);
}

/** The error of `exec` has the command line in `cmd`, and that of `execSync` has what follows the command line in `stderr`. */
function findEndOfCommand(error: unknown, message: string): number | undefined {
  const command = dataProperty(error, 'cmd');
  if (typeof command === 'string') return message.includes(command) ? message.indexOf(command) + command.length : undefined;
  const stderr = dataProperty(error, 'stderr');
  const output = isUint8Array(stderr) ? Buffer.from(stderr.buffer, stderr.byteOffset, stderr.byteLength).toString() : stderr;
  if (output === '' || output === null) return message.length;
  return typeof output === 'string' && message.endsWith(`\n${output}`) ? message.length - output.length - 1 : undefined;
}

function authorOf(error: unknown): Author {
  if (runsTests && isAssertion(error)) return 'test';
  if (isOfDatabase(error)) return 'database';
  const code = dataProperty(error, 'code');
  // A test runner passes on a plain copy of an error, which has the class in `name`.
  const className = isError(error) ? nameError(error) : dataProperty(error, 'name');
  const isPlatform = isOfPlatform(typeof className === 'string' ? className : '', typeof code === 'string' ? code : '');
  return isPlatform || isDomException(error) ? 'platform' : 'program';
}

function isAssertion(error: unknown): boolean {
  return isObject(error) && !isProxy(error) && assertionFields.some((field) => Object.hasOwn(error, field));
}

/** Of a primitive, its text. */
export function messageOf(error: unknown): string {
  if (!isObject(error)) return String(error);
  const message = dataProperty(error, 'message');
  return typeof message === 'string' ? message : (readDomException(error, 'message') ?? '');
}

/** Also an error of another realm, and one whose class is written as a function. */
export function isError(value: unknown): boolean {
  return isNativeError(value) || prototypeChain(value).includes(errorPrototype);
}

/** The error that it wraps. Mappers of databases use other properties than `cause`. */
function causeOf(error: unknown): unknown {
  const wrapped = dataProperty(error, 'cause') ?? dataProperty(error, 'original') ?? dataProperty(error, 'driverError');
  return wrapped ?? dataProperty(dataProperty(error, 'errors'), 0);
}

/** Whether it has what the errors of database clients have, or wraps such an error. */
function isOfDatabase(error: unknown): boolean {
  const hasField = (link: unknown): boolean => databaseFields.some((field) => dataProperty(link, field) !== undefined);
  const hasClass = (link: unknown): boolean => prototypeChain(link).some((object) => databaseClasses.includes(ownClassName(object)));
  return chainOf(error).some((link) => hasField(link) || hasClass(link));
}

function isDomException(error: unknown): boolean {
  return prototypeChain(error).some((object) => ownClassName(object) === 'DOMException');
}

/** The properties of `DOMException.prototype`. Reading the global variable would replace its lazy getter, which the program can see. */
function captureDomProperties(): PropertyDescriptorMap {
  try {
    atob('!');
    return {};
  } catch (error) {
    return Object.getOwnPropertyDescriptors(Object.getPrototypeOf(error));
  }
}

function readDomException(error: object, property: 'name' | 'message'): string | undefined {
  if (!isDomException(error)) return undefined;
  // The getters throw for all other objects.
  const text: unknown = attempt(() => Reflect.apply(domProperties[property]!.get!, error, []));
  return typeof text === 'string' ? text : undefined;
}

/** The class of an error, or the type of another value. */
export function nameError(error: unknown): string {
  if (!isError(error)) return typeof error;
  const owner = prototypeChain(error).find((object) => Object.hasOwn(object, 'constructor'));
  return readDomException(error as object, 'name') || (owner && ownClassName(owner)) || 'Error';
}

/** Empty unless the object is the prototype of a named class. */
function ownClassName(prototype: object): string {
  const errorClass: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
  const name: unknown =
    typeof errorClass === 'function' && !isProxy(errorClass) ? Object.getOwnPropertyDescriptor(errorClass, 'name')?.value : '';
  return typeof name === 'string' ? name : '';
}

/** The value and its prototypes, up to the first Proxy. */
function prototypeChain(value: unknown): readonly object[] {
  const chain: object[] = [];
  let object = value;
  while ((typeof object === 'object' || typeof object === 'function') && object !== null && !isProxy(object)) {
    chain.push(object);
    object = Object.getPrototypeOf(object);
  }
  return chain;
}
