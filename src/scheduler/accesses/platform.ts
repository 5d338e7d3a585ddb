// Knows the objects and functions of JavaScript and Node.js whose effects are understood. Any other function without probes is not.

import { runInNewContext } from 'node:vm';
import { runtimeGlobal } from '../../model/contract/launch.ts';
import { patternMark } from '../../model/facts/consumers.ts';

/**
 * What using one can do, apart from reading and changing its receiver and its arguments. `nothing` includes starting a timer, and using
 * files, which the scheduler sees itself. `anything` ends with its step.
 */
export type Effect = 'nothing' | 'prints' | 'clearsTimer' | 'anything';

export type Platform = ReadonlyMap<unknown, Effect>;

/** These run code without probes, hide what they lead to, or lead to everything. */
const obscureGlobals: ReadonlySet<string> = new Set(
  'eval Function globalThis console WebAssembly Proxy WeakMap WeakSet WeakRef FinalizationRegistry SharedArrayBuffer Atomics'.split(' '),
);
const quietModules = ['assert', 'events', 'path', 'timers/promises', 'util', 'fs/promises', 'fs'];
/** Streams and watchers go on working by themselves, and so can the functions that these make. */
const obscureExports = /^(?:create\w+Stream|watch\w*|\w*Stream|Utf8Stream|promisify|callbackify|deprecate|debuglog|debug|glob)$/;

const fresh = runInNewContext('({ names: Object.getOwnPropertyNames(globalThis), toString: Function.prototype.toString })') as {
  readonly names: readonly string[];
  /** Unlike that of the program, it shows the probes. */
  toString(this: unknown): string;
};

/** Call it after the tracer and the scheduler have patched the built-ins, and before the program runs. */
export function describePlatform(): Platform {
  const effects = new Map<unknown, Effect>();
  const add = (value: unknown, effect: Effect): void => {
    if (Object(value) !== value || effects.has(value) || value === Function) return;
    effects.set(value, effect);
    add(Object.getPrototypeOf(value), effect);
    for (const member of membersOf(value as object)) add(member, effect);
  };
  const addMethods = (owner: object, effect: Effect): void => {
    for (const each of [owner, ...membersOf(owner).filter((member) => typeof member === 'function')])
      effects.set(each, effects.get(each) ?? effect);
  };

  const globals = fresh.names.filter((name) => !obscureGlobals.has(name)).map((name) => Reflect.get(globalThis, name));
  const kindsOfFunctions = [async () => {}, function* () {}, async function* () {}];
  const iterators = [[].values(), new Map().values(), new Set().values(), ''[Symbol.iterator]()];
  const hidden = [...kindsOfFunctions, ...iterators].map((each) => Object.getPrototypeOf(each));
  const starters = [setTimeout, setInterval, setImmediate, queueMicrotask, process.nextTick, structuredClone];
  for (const each of [...globals, ...hidden, ...starters, Buffer]) add(each, 'nothing');
  for (const each of [clearTimeout, clearInterval, clearImmediate]) effects.set(each, 'clearsTimer');
  for (const name of quietModules) add(process.getBuiltinModule(name), 'nothing');
  addMethods(process.getBuiltinModule('timers'), 'nothing');
  addMethods(console, 'prints');
  addMethods(process, 'anything');
  return effects;
}

function membersOf(owner: object): readonly unknown[] {
  return Reflect.ownKeys(owner).flatMap((key) => {
    if (typeof key === 'string' && obscureExports.test(key)) return [];
    const { value, get, set } = Reflect.getOwnPropertyDescriptor(owner, key)!;
    return [value, get, set];
  });
}

/**
 * `probed` also stands for a class without code. A `resolver` settles a promise. Like a `bound` function, it is native, and was made while
 * the program ran.
 */
export type FunctionKind = 'probed' | 'resolver' | 'bound' | 'other';

const kinds = new WeakMap<object, FunctionKind>();

export function kindOfFunction(value: object): FunctionKind {
  if (!kinds.has(value)) kinds.set(value, classify(value));
  return kinds.get(value)!;
}

/** Whether it may read from its arguments before its first probe. A class or a function may have the mark of one within it. */
export function takesArgumentsApart(probed: object): boolean {
  return Reflect.apply(fresh.toString, probed, []).includes(patternMark);
}

function classify(value: object): FunctionKind {
  const text = Reflect.apply(fresh.toString, value, []);
  if (text.includes(`${runtimeGlobal}.V.`) || /^class\b[^(]*$/.test(text)) return 'probed';
  if (text !== 'function () { [native code] }' || process.getBuiltinModule('util').types.isProxy(value)) return 'other';
  const name: unknown = Reflect.getOwnPropertyDescriptor(value, 'name')?.value;
  return name === '' ? 'resolver' : 'bound';
}
