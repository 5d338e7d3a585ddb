// Tells the UDP sockets of servers from those of clients. UDP has no `listen`, so a server is a socket that the program binds and reads.

import { subscribe } from '../../base/guard.ts';
import { type Observer, observe } from '../../base/patch.ts';
import { dataProperty, definerOf, ownerOf } from '../../base/properties.ts';

/** Returns the test for the handle of any socket. */
export function followDatagramServers(): (handle: object) => boolean {
  const bound = new WeakSet<object>();
  // `send` and `connect` bind a socket by themselves, with null in place of a callback.
  const onBind: Observer = { before: (socket, args) => args[1] !== null && bound.add(socket) };
  subscribe('handles', 'udp.socket', ({ socket }) => observe('handles', definerOf(socket as object, 'bind'), 'bind', onBind));
  return (handle) => {
    const socket = ownerOf(handle);
    return bound.has(socket as object) && dataProperty(dataProperty(socket, '_events'), 'message') !== undefined;
  };
}
