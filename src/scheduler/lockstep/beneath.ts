// Lets the methods of sockets be replaced beneath the tracer, which wraps them before the simulation starts.

import { intercept, type Method, type Wrapped, wrap } from '../../tracer/base/patch.ts';
import { dataProperty } from '../../tracer/base/properties.ts';
import { findOwner } from '../findOwner.ts';
import type { Internals, Methods } from '../internals.ts';

type Replacement = (original: Method, self: object, args: unknown[]) => unknown;

/** As `intercept`, for a method of a handle or of one of its prototypes. */
export type ReplaceBeneath = (prototype: object, name: string, call: Replacement) => void;

/** To be called before the tracer starts. Each method gets a wrapper, whose original can be replaced later. */
export function reserveBeneath({ binding }: Internals): ReplaceBeneath {
  const reserved = new Map<object | null, Record<string, Wrapped | undefined>>();
  for (const type of [binding('tcp_wrap').TCP, binding('pipe_wrap').Pipe, binding('udp_wrap').UDP])
    for (let owner = (type as Methods).prototype as object; owner !== Object.prototype; owner = Object.getPrototypeOf(owner)) {
      const names = Object.keys(owner).filter((name) => typeof dataProperty(owner, name) === 'function');
      reserved.set(owner, Object.fromEntries(names.map((name) => [name, wrap(owner, name)])));
    }
  return (prototype, name, call) => void intercept(reserved.get(findOwner(prototype, name))?.[name] ?? {}, 'original', call);
}
