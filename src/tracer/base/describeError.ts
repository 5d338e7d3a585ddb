// Describes a thrown value without running code of the program: no getter, Proxy or `toString`.

import { atob } from 'node:buffer';
import { isProxy } from './intrinsics.ts';
import { util } from './nodeUtil.ts';

/** Maximum length of a description, in UTF-16 units. */
const maxTextLength = 500;
const { isNativeError } = util.types;
const errorPrototype: object = Error.prototype;
// Captured at startup, because the program may replace the getters.
const domProperties = captureDomProperties();

/** `TypeError: x is not a function` */
export function describeError(error: unknown): string {
  if (typeof error !== 'object' && typeof error !== 'function') return String(error).slice(0, maxTextLength);
  if (error === null) return 'null';
  const message = isProxy(error) ? undefined : Object.getOwnPropertyDescriptor(error, 'message')?.value;
  const text = typeof message === 'string' ? `${nameError(error)}: ${message}` : (describeDomException(error) ?? `${nameError(error)}: `);
  return text.slice(0, maxTextLength);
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

function describeDomException(error: object): string | undefined {
  try {
    return `${Reflect.apply(domProperties.name!.get!, error, [])}: ${Reflect.apply(domProperties.message!.get!, error, [])}`;
  } catch {
    // The getters throw for all other objects.
    return undefined;
  }
}

/** The class of an error, or the type of another value. */
export function nameError(error: unknown): string {
  const chain = prototypeChain(error);
  if (!isNativeError(error) && !chain.includes(errorPrototype)) return typeof error;
  const owner = chain.find((object) => Object.hasOwn(object, 'constructor'));
  const errorClass: unknown = owner === undefined ? undefined : Object.getOwnPropertyDescriptor(owner, 'constructor')?.value;
  const name: unknown =
    typeof errorClass === 'function' && !isProxy(errorClass) ? Object.getOwnPropertyDescriptor(errorClass, 'name')?.value : '';
  return typeof name === 'string' && name !== '' ? name : 'Error';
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
