// Creates the resources through which instrumented source observes the disposals of `using` and `await using`: see transform/disposals.ts.

import { apply } from '../../base/intrinsics.ts';

const { asyncDispose, dispose } = Symbol;
const OriginalPromise = Promise;
const { reject } = Promise;

type Method = (this: unknown) => unknown;

export interface DisposalProbes {
  /** A resource that calls `probe` when it is disposed; null if `resource` is null or undefined, which needs no disposal. */
  s(resource: unknown, probe: () => void): object | null;
  /**
   * Replaces the resource of an `await using`. The replacement calls `before`, then the method of `resource`, and then `after` with the
   * value that will be awaited. It takes as many microtasks as `resource`, and causes the same error if that is not disposable.
   */
  a(resource: unknown, before: () => void, after: (awaited: unknown) => void): unknown;
}

export const disposalProbes: DisposalProbes = Object.freeze({
  s: (resource, probe) => (resource === null || resource === undefined ? null : { [dispose]: probe }),
  a(resource, before, after) {
    if (resource === null || (typeof resource !== 'object' && typeof resource !== 'function')) return resource;
    const methods = resource as Readonly<Record<symbol, unknown>>;
    const asyncMethod = methods[asyncDispose];
    const isAsync = asyncMethod !== undefined && asyncMethod !== null;
    const method = isAsync ? asyncMethod : methods[dispose];
    if (typeof method !== 'function') return { __proto__: null, [isAsync ? asyncDispose : dispose]: method };

    return {
      [asyncDispose](): unknown {
        before();
        const awaited = isAsync ? apply(method as Method, resource, []) : disposeSynchronously(method as Method, resource);
        after(awaited);
        return awaited;
      },
    };
  },
} satisfies DisposalProbes);

/** `await using` ignores the result of `Symbol.dispose`, and awaits its error as a rejection. */
function disposeSynchronously(method: Method, resource: unknown): unknown {
  try {
    apply(method, resource, []);
    return undefined;
  } catch (error) {
    return apply(reject, OriginalPromise, [error]);
  }
}
