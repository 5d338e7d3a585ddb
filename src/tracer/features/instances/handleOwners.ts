// Records for which instance the thread reads and writes its sockets and ports, and prints.

import { SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty, ownerOf } from '../../base/properties.ts';
import type { Listening } from '../../sources/feature.ts';
import { noteEffect } from './arrivals.ts';
import type { CallStack } from './callStack.ts';
import type { Transit } from './frame.ts';
import { type Instance, outside } from './instance.ts';

export class HandleOwners {
  readonly #stack: CallStack;
  /** By handle and by HTTP request. A connection of a pool belongs to the node of its latest call. */
  readonly #owners = new SafeWeakMap<object, Instance>();
  /** For a handle without an owner: the node that has got what it last read. */
  readonly #readers = new SafeWeakMap<object, Instance>();
  /** By the async id of a server. */
  readonly #ofServers: Record<number, Instance> = {};

  constructor(stack: CallStack) {
    this.#stack = stack;
  }

  /** A socket that a server has accepted belongs to the node of that server, which is its `trigger`. */
  created(handle: object, type: string, asyncId: number, trigger: number): void {
    const { node, site } = this.#stack.top;
    const owner = node ?? (site === 0 ? this.#ofServers[trigger] : undefined);
    if (owner === undefined || this.#owners.has(handle)) return;
    this.#owners.set(handle, owner);
    if (type.endsWith('SERVERWRAP')) this.#ofServers[asyncId] = owner;
  }

  /** A callback of the handle has started at `timeNs`. If it has no owner, it works for the first node that the callback calls. */
  begin(handle: object, timeNs: number): void {
    const { top, parts } = this.#stack;
    const owner = this.#owners.get(handle);
    let isClaimed = owner !== undefined;
    const claim: Transit['fromHandle'] = (reader) => {
      if (isClaimed) return;
      isClaimed = true;
      this.#readers.set(handle, reader);
      parts.deliveries.noteActing(reader, timeNs);
    };
    top.node = owner === outside ? undefined : owner;
    top.transit = { fromHandle: claim };
    parts.deliveries.noteActing(owner ?? outside, timeNs);
  }

  /** A node can also write to a handle that all share. */
  writerOf(handle: object): Instance {
    const { base, node } = this.#stack.top;
    // node:http writes a request before it says so.
    const request = dataProperty(ownerOf(handle), '_httpMessage') as object;
    return this.#owners.get(request) ?? base?.owner ?? this.#owners.get(handle) ?? this.#readers.get(handle) ?? node ?? outside;
  }

  listeners(): Listening {
    const stack = this.#stack;
    const act = (node: Instance = stack.top.node ?? outside, timeNs?: number): void => {
      noteEffect(stack.top, stack.parts);
      stack.parts.deliveries.noteActing(node, timeNs);
    };
    return {
      handleWriting: (handle) => act(this.writerOf(handle)),
      datagramSent: (handle, timeNs) => act(stack.top.node ?? this.writerOf(handle), timeNs),
      callCreated: (call) => void this.#owners.set(call.request, stack.top.node ?? outside),
      callSent: (call) => {
        const owner = this.#owners.get(call.request) ?? outside;
        if (call.socket?._handle) this.#owners.set(call.socket._handle, owner);
        act(owner);
      },
      http2Headers: () => act(),
      posting: () => act(),
      consoleWriting: () => act(),
      outputWritten: () => act(),
    };
  }
}
