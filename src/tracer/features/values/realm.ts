// Built-ins that the program can neither replace nor observe.
//
// A probe can stand between a match and the program's read of `RegExp.$1`. Each context has its own last match, so the regular expressions
// of the probes come from another one.

import { runInNewContext } from 'node:vm';

export interface Realm extends Pick<typeof globalThis, 'RegExp' | 'Map' | 'Set' | 'Object' | 'JSON' | 'Date' | 'String'> {
  /** Without signs, and without escapes such as `%21`. */
  skeletonOf(text: string): string;
  replaceAll(text: string, pattern: string | RegExp, replacement: string | ((match: string) => string)): string;
  /** V8 keeps a whole string alive for the sake of a part of it. */
  copyOf(text: string): string;
}

/** Turns a method into a function whose first argument is the receiver. */
export function unbound<Self, Args extends unknown[], Result>(method: (...args: Args) => Result): (self: Self, ...args: Args) => Result {
  return Function.prototype.call.bind(method);
}

export const slice: (text: string, start: number, end: number) => string = unbound(String.prototype.slice);
export const includes: (text: string, part: string) => boolean = unbound(String.prototype.includes);

let realm: Realm | undefined;

/** One for each thread, because creating a context takes half a millisecond. */
export function ownRealm(): Realm {
  realm ??= createRealm();
  return realm;
}

function createRealm(): Realm {
  return runInNewContext(`((JSON) => ({
    RegExp, Map, Set, Object, JSON, Date, String,
    skeletonOf: (text) => text.replace(/%(?:25)*[0-9a-f]{2}|[^a-z0-9]/gi, ''),
    replaceAll: (text, pattern, replacement) => text.replaceAll(pattern, replacement),
    copyOf: (text) => JSON.parse(JSON.stringify(text)),
  }))(JSON)`);
}
