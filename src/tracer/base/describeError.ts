// Describes a thrown value without running code of the program: no getter, Proxy or `toString`.

import { atob } from 'node:buffer';
import { attempt } from '../../model/attempt.ts';
import { maskDatabaseMessage, maskRepeatedMessages } from '../../model/texts/databaseMessages.ts';
import { maskMessage } from '../../model/texts/secrets.ts';
import { isProxy } from './intrinsics.ts';
import { util } from './nodeUtil.ts';
import { dataProperty, isObject } from './properties.ts';

/** Maximum length of a description, in UTF-16 units. */
const maxTextLength = 500;
/** A message is masked before it is cut, so that the cut divides no secret. */
const maxReadLength = 4000;
/** How many errors are followed from one to its cause. */
export const maxCauses = 4;
/** Those of Postgres, MySQL, `node:sqlite` and Prisma, and the statement that mappers add. */
const databaseFields = ['routine', 'sqlState', 'errstr', 'clientVersion', 'sql', 'query'];
/** The base classes of the clients whose errors have no such field. */
const databaseClasses = ['MongoError', 'MongooseError', 'SqliteError', 'LibsqlError', 'ReplyError', 'ErrorReply', 'DriverAdapterError'];
const { isNativeError } = util.types;
const errorPrototype: object = Error.prototype;
// Captured at startup, because the program may replace the getters.
const domProperties = captureDomProperties();

/** `TypeError: x is not a function`, with its secrets masked. */
export function describeError(error: unknown): string {
  return isObject(error) ? `${nameError(error)}: ${maskedMessageOf(error)}`.slice(0, maxTextLength) : maskedMessageOf(error);
}

/** Without secrets, mail addresses and the values that a database has quoted. */
export function maskedMessageOf(error: unknown): string {
  const message = messageOf(error).slice(0, maxReadLength);
  const withoutValues = isOfDatabase(error) ? maskDatabaseMessage(message) : maskRepeatedMessages(message);
  return maskMessage(withoutValues).slice(0, maxTextLength);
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
export function causeOf(error: unknown): unknown {
  const wrapped = dataProperty(error, 'cause') ?? dataProperty(error, 'original') ?? dataProperty(error, 'driverError');
  return wrapped ?? dataProperty(dataProperty(error, 'errors'), 0);
}

/** Whether it has what the errors of database clients have, or wraps such an error. */
function isOfDatabase(error: unknown): boolean {
  let link = error;
  for (let depth = 0; depth <= maxCauses && isObject(link); depth++, link = causeOf(link)) {
    if (databaseFields.some((field) => dataProperty(link, field) !== undefined)) return true;
    if (prototypeChain(link).some((object) => databaseClasses.includes(ownClassName(object)))) return true;
  }
  return false;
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
  if (!prototypeChain(error).some((object) => ownClassName(object) === 'DOMException')) return undefined;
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
