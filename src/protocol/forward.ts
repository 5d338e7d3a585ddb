// Creates objects that forward every method of an interface to one function, for clients and wrappers.

import type { ParameterChecks } from '../model/checks.ts';
import { sourceMethods, type TimelineSource } from './timelineSource.ts';

/** @param handle - must resolve with the result of the method of that name */
export function forwardMethods<Methods>(
  methods: ParameterChecks<Methods>,
  handle: (method: keyof Methods, parameters: unknown[]) => Promise<unknown>,
): Methods {
  const names = Object.keys(methods) as (keyof Methods)[];
  return Object.fromEntries(names.map((name) => [name, (...parameters: unknown[]) => handle(name, parameters)])) as Methods;
}

/**
 * Creates a source that passes each call to `route`, which runs it on a source of its choice. A wrapper spreads the result and overrides
 * the methods that it changes.
 */
export function forwardSource(route: <Result>(call: (source: TimelineSource) => Promise<Result>) => Promise<Result>): TimelineSource {
  return forwardMethods<TimelineSource>(sourceMethods, (method, parameters) =>
    route((source) => Reflect.apply(source[method], source, parameters)),
  );
}
