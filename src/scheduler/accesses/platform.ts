// Knows the objects and functions of JavaScript and Node.js whose effects are understood. Any other function without probes is not.

import { performance } from 'node:perf_hooks';
import { runInNewContext } from 'node:vm';
import { runtimeGlobal } from '../../model/contract/launch.ts';
import { patternMark } from '../../model/facts/consumers.ts';
import { statelessExports, statelessGlobals } from './statelessBuiltIns.ts';

/**
 * What a built-in can do, apart from reading and changing its receiver and its arguments. `nothing` includes starting a timer, and using
 * files, which the scheduler sees itself. `anything` ends with its step, and is the effect of whatever may have a state of its own.
 */
export type Effect = 'nothing' | 'prints' | 'clearsTimer' | 'usesDatabase' | 'anything';

export type Platform = ReadonlyMap<unknown, Effect>;

/** These globals run code without probes, hide the values that they reference, or reference everything. */
const obscureGlobals: ReadonlySet<string> = new Set(
  'eval Function globalThis console WebAssembly Proxy WeakMap WeakSet WeakRef FinalizationRegistry SharedArrayBuffer Atomics'.split(' '),
);
/** Streams, watchers and `Array.fromAsync` go on working by themselves, and so can the functions that these make. */
const obscureExports = /^(?:create\w+Stream|watch\w*|\w*Stream|Utf8Stream|callbackify|deprecate|debuglog|debug|glob|fromAsync)$/;

const fresh = runInNewContext('({ names: Object.getOwnPropertyNames(globalThis), toString: Function.prototype.toString })') as {
  readonly names: readonly string[];
  /** Unlike the program's `toString`, it shows the probes. */
  toString(this: unknown): string;
};

/** Call it after the tracer and the scheduler have patched the built-ins, and before the program runs. */
export function describePlatform(): Map<unknown, Effect> {
  const effects = new Map<unknown, Effect>();
  const add = (value: unknown, effect: Effect): void => {
    if (Object(value) !== value || effects.has(value) || value === Function) return;
    effects.set(value, effect);
    for (const accessor of statefulAccessorsOf(value as object)) effects.set(accessor, 'anything');
    add(Object.getPrototypeOf(value), effect);
    for (const member of membersOf(value as object)) add(member, effect);
  };
  const addMethods = (owner: object, effect: Effect): void => {
    for (const each of [owner, ...membersOf(owner).filter((member) => typeof member === 'function')])
      effects.set(each, effects.get(each) ?? effect);
  };
  const modules = Object.keys(statelessExports).map((name) => process.getBuiltinModule(name) as object);
  const globalsOf = (names: readonly string[]): readonly unknown[] => names.map((name) => Reflect.get(globalThis, name));

  for (const each of [clearTimeout, clearInterval, clearImmediate]) effects.set(each, 'clearsTimer');
  for (const each of [...globalsOf(statelessGlobals), ...listHiddenPrototypes(), process.nextTick]) add(each, 'nothing');
  // Without a target, it sets the default of all emitters.
  add(process.getBuiltinModule('events').setMaxListeners, 'anything');
  for (const each of listStatelessExports()) add(each, 'nothing');
  for (const each of modules) effects.set(each, 'nothing');
  for (const each of modules.flatMap(membersOf)) add(each, 'anything');
  for (const each of globalsOf(fresh.names.filter((name) => !obscureGlobals.has(name)))) add(each, 'anything');
  addMethods(process.getBuiltinModule('timers'), 'nothing');
  addMethods(console, 'prints');
  addMethods(process, 'anything');
  // times.ts follows what these return.
  for (const each of [performance, performance.now, process.hrtime.bigint]) effects.set(each, 'nothing');
  return effects;
}

/**
 * Returns the accessors of a class or a module that keep a state, as `RegExp.$1` does. The state of a prototype's accessor belongs to its
 * receiver.
 */
export function statefulAccessorsOf(owner: object): readonly unknown[] {
  if (typeof owner !== 'function' && Object.hasOwn(owner, 'constructor')) return [];
  const properties = Reflect.ownKeys(owner).map((key) => Reflect.getOwnPropertyDescriptor(owner, key)!);
  return properties.flatMap(({ get, set }) => (set === undefined ? [] : [get, set]));
}

function listHiddenPrototypes(): readonly unknown[] {
  const kindsOfFunctions = [async () => {}, function* () {}, async function* () {}];
  const iterators = [[].values(), new Map().values(), new Set().values(), ''[Symbol.iterator]()];
  return [...kindsOfFunctions, ...iterators].map((each) => Object.getPrototypeOf(each));
}

function listStatelessExports(): readonly unknown[] {
  return Object.entries(statelessExports).flatMap(([name, keys]) => {
    const module = process.getBuiltinModule(name) as object;
    return keys === 'all' ? [module] : keys.map((key) => Reflect.get(module, key));
  });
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

/**
 * Whether a function may read from its arguments before its first probe, as a destructuring parameter does. The mark can also belong to an
 * inner function.
 */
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
