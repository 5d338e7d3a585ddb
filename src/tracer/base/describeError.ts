// Describes a thrown value without running code of the program: no getter, Proxy or `toString`.

import { atob } from 'node:buffer';
import { attempt } from '../../model/attempt.ts';
import { type MessageText, maskErrorMessage } from '../../model/texts/errorMessages.ts';
import { isProxy } from './intrinsics.ts';
import { util } from './nodeUtil.ts';
import { dataProperty, isObject } from './properties.ts';

export interface ErrorMessage extends MessageText {
  /** The texts of the error that a trace has anyway, such as its code. */
  readonly fields: readonly string[];
}

/** Maximum length of a description, in UTF-16 units. */
export const maxTextLength = 500;
/** A message is masked before it is cut, so that the cut divides no secret. */
const maxReadLength = 4000;
/** How many errors are followed from one to its cause. */
const maxCauses = 4;
const maxNameLength = 128;
const maxIssues = 8;
/** `ENOENT`, `ERR_HTTP2_ERROR`, `card_declined` or `NoSuchKey`. */
const wordsOfCode =
  /^(?:[A-Z]{2,20}|[A-Z]+(?:[_.][A-Z\d]+)+|[a-z]{2,20}(?:[_.-][a-z]{1,20})*|[A-Z]{0,4}[a-z]{1,20}(?:[A-Z][a-z]{2,20})+|[A-Z][a-z]{2,20})$/;
/** `23505` or `22P02`. Prisma's `P2002` and TypeScript's `TS2304` are alike. */
const stateOfSql = /^(?:[\dA-Z]{5}|[A-Z]{2}\d{4})$/;
const { isNativeError, isUint8Array } = util.types;
const errorPrototype: object = Error.prototype;
// Captured at startup, because the program may replace the getters.
const domProperties = captureDomProperties();

/**
 * `TypeError: x is not a function`
 * @param textOf - returns the message of an error as it may be recorded. By default, the error counts as printed.
 */
export function describeError(error: unknown, textOf: (error: unknown) => string = printedTextOf): string {
  const describeSingle = (each: unknown): string => (isObject(each) ? `${nameError(each)}: ${textOf(each)}` : textOf(each));
  const [last, ...suppressed] = containedErrors(error);
  if (last === undefined) return describeSingle(error).slice(0, maxTextLength);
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

function printedTextOf(error: unknown): string {
  return maskedTextOf(readMessage(error));
}

/** The whole message, without its secrets. */
export function maskedTextOf(message: MessageText): string {
  return maskErrorMessage(message).slice(0, maxTextLength);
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

/** The unmasked message. It doesn't retain the error. */
export function readMessage(error: unknown): ErrorMessage {
  const whole = messageOf(error);
  const fields = [...Object.values(namesIn(error)), addressIn(error)].filter((field) => field !== '');
  const message = { text: copyStart(whole, maxReadLength), fields };
  const commandEnd = findEndOfCommand(error, whole);
  return commandEnd === undefined ? message : { ...message, commandEnd };
}

/** The code of an error, and what a database has named in it. Each is empty if the error lacks it. */
export function namesIn(error: unknown): Readonly<Record<'errorCode' | 'table' | 'constraint', string>> {
  const errorCode = codeIn(error);
  // Each error of the Postgres protocol has this field.
  if (dataProperty(error, 'severity') === undefined) return { errorCode, table: '', constraint: '' };
  return {
    errorCode,
    table: nameIn(error, 'table') || nameIn(error, 'table_name'),
    constraint: nameIn(error, 'constraint') || nameIn(error, 'constraint_name'),
  };
}

/** A code is recorded before any failure, and so without the literals of the program. Its form must show that it is no input. */
function codeIn(error: unknown): string {
  const code = dataProperty(error, 'code');
  if (typeof code === 'number') return String(code);
  const name = nameIn(error, 'code');
  return wordsOfCode.test(name) || stateOfSql.test(name) ? name : '';
}

/** Anything else in such a property can be data, which `--no-output` must not record. */
function nameIn(error: unknown, property: string): string {
  const value = dataProperty(error, property);
  return typeof value === 'string' && value.length <= maxNameLength && /^[\w.$-]+$/.test(value) ? value : '';
}

/** The server in the error of a system call, such as `127.0.0.1:5432`. */
function addressIn(error: unknown): string {
  const address = dataProperty(error, 'address');
  const port = dataProperty(error, 'port');
  const isOfSystem = dataProperty(error, 'syscall') !== undefined;
  return isOfSystem && typeof address === 'string' && typeof port === 'number' ? `${address}:${port}` : '';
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

/** The text of a primitive, or the message of an error. Empty if only a getter of the program has it. */
export function messageOf(error: unknown): string {
  if (!isObject(error)) return String(error);
  const message = dataProperty(error, 'message');
  if (typeof message === 'string') return message;
  return readDomException(error, 'message') ?? itemsIn(error, 'issues').map(describeIssue).join('; ');
}

/** Validators that follow Standard Schema list `issues`, from which a getter may compute the message. Returns `user.age: too small`. */
function describeIssue(issue: unknown): string {
  const message = dataProperty(issue, 'message');
  if (typeof message !== 'string') return '';
  const keys = itemsIn(issue, 'path').filter((key) => typeof key === 'string' || typeof key === 'number');
  return keys.length === 0 ? message : `${keys.join('.')}: ${message}`;
}

function itemsIn(owner: unknown, property: string): readonly unknown[] {
  const list = dataProperty(owner, property);
  if (isProxy(list) || !Array.isArray(list)) return [];
  return Array.from({ length: Math.min(list.length, maxIssues) }, (_, at) => dataProperty(list, at));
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
