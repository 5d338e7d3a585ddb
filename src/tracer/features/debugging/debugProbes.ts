// The probes of code that was instrumented for a debugger, which runs them by assignments instead of calls (see `debugSyntax`).

import type { GeneratorProbes, Probes } from '../probes/probes.ts';
import type { DebuggedTasks } from './debuggedTasks.ts';

// Captured at startup, because the program may replace them.
const toNumber = Number;
const OriginalProxy = Proxy;

/** Those without a comment mean the same as in {@link Probes}. */
export function createDebugProbes(probes: Probes, generators: GeneratorProbes, tasks: DebuggedTasks): object {
  const suspending = (probe: Probes['s']): object =>
    byId((task) =>
      onAssign((site, value) => {
        tasks.suspend(task);
        probe(task, site, value);
      }),
    );
  const resuming = (probe: Probes['r']): object =>
    onAssign((task, value) => {
      tasks.resume(task);
      probe(task, value);
    });
  return Object.freeze({
    e: byId((site) => tasks.enter(site, true)),
    /** As `e`, for a body that ends with `c`. */
    b: byId((site) => tasks.enter(site, false)),
    /** The body is left. */
    c: onAssign((task) => tasks.abort(task)),
    s: suspending(probes.s),
    f: suspending(probes.f),
    r: resuming(probes.r),
    y: resuming(probes.y),
    /** Before and after a `yield`. */
    g: onAssign((task) => tasks.countYields(task, 1)),
    h: onAssign((task) => tasks.countYields(task, -1)),
    /** A `return`, and one with a value in a generator. */
    u: byId((task) => onAssign((cleanup, value) => tasks.returnAfter(task, cleanup, value))),
    v: byId((task) => onAssign((cleanup, value) => tasks.returnFromGenerator(task, cleanup, value))),
    /** The start of code with a cleanup, and the end of that cleanup. */
    o: byId((task) => onAssign((cleanup) => tasks.beginCleanup(task, cleanup))),
    z: byId((task) => byId((cleanup) => onAssign((outer) => tasks.endCleanup(task, cleanup, outer)))),
    G: Object.freeze({
      e: byId((site) => byId((hasBareYield) => generators.e(site, hasBareYield))),
      s: byId((task) => onAssign((site, value) => generators.s(task, site, value))),
      f: byId((task) => onAssign((site, value) => generators.f(task, site, value))),
      y: onAssign(generators.y),
      r: onAssign(generators.r),
      t: onAssign(generators.t),
      x: onAssign(generators.x),
    }),
    k: byId((site) => probes.k(site, undefined)),
    p: byId((site) => onAssign((mode, members) => probes.p(site, mode, members))),
    N: byId(probes.N),
    W: onAssign(probes.W),
    C: onAssign(probes.C),
    l: byId((site) => onAssign((kind, operands) => probes.l(site, kind, operands as unknown[]))),
    set a(promise: unknown) {
      probes.a(promise);
    },
  });
}

/** `result[id]` calls `read(id)`. */
function byId(read: (id: number) => unknown): object {
  return new OriginalProxy({}, { get: (_target, key) => (isId(key) ? read(toNumber(key)) : undefined) });
}

/** `result[id] = value` calls `probe(id, value)`. */
function onAssign<Value>(probe: (id: number, value: Value) => void): object {
  const set = (_target: object, key: string | symbol, value: Value): boolean => {
    probe(toNumber(key), value);
    return true;
  };
  return new OriginalProxy({}, { set });
}

/** Code that inspects the global object reads other keys. */
function isId(key: string | symbol): boolean {
  return typeof key === 'string' && toNumber(key) >= 0;
}
