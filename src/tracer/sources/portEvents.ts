// Reports when Node creates a message port, hands it a message, and has closed it. Needs no async hooks.

import { MessagePort } from 'node:worker_threads';
import { getPrototypeOf, hasOwn } from '../base/intrinsics.ts';
import { observe } from '../base/patch.ts';

export interface PortListener {
  created(port: object): void;
  /** Called before the listeners of the program. `transferred`: the ports of the message, in the order of its transfer list. */
  receiving(port: object, transferred: readonly object[]): void;
  closed(port: object): void;
}

// Node registers both symbols, because it uses them in every context.
const dispatch = Symbol.for('nodejs.internal.kHybridDispatch');
const receivingPorts = Symbol.for('nodejs.internal.kCurrentlyReceivingPorts');

// Captured at startup, because the program may replace them.
const { hasRef, ref, unref } = MessagePort.prototype as unknown as Record<'hasRef' | 'ref' | 'unref', (this: object) => boolean>;

const noPorts: readonly object[] = [];

export function observePorts(listener: PortListener): void {
  const { prototype } = MessagePort;
  observe('ports', getPrototypeOf(prototype), 'on', {
    // The constructor adds this listener before it adds that property.
    before: (port, args) =>
      args[0] === 'newListener' && port instanceof MessagePort && !hasOwn(port, receivingPorts) && listener.created(port),
  });
  observe<{ readonly [receivingPorts]?: readonly object[] }>('ports', prototype, dispatch, {
    before(port, args) {
      // The program can dispatch events too: `emit` passes two arguments, and `dispatchEvent` an event as the third.
      if (args.length === 3 && args[2] === undefined) listener.receiving(port, port[receivingPorts] ?? noPorts);
      else if (args[1] === 'close' && !isOpen(port)) listener.closed(port);
    },
  });
}

/** Detects a closed port by the fact that `ref` has no effect on it. Restores the state of an open one. */
export function isOpen(port: object): boolean {
  if (hasRef.call(port)) return true;
  ref.call(port);
  if (!hasRef.call(port)) return false;
  unref.call(port);
  return true;
}
