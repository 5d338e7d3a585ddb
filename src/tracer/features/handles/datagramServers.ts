// Tells the UDP sockets of servers from those of clients. UDP has no `listen`, so a server is a socket that the program binds and reads.

import { subscribe } from '../messages/httpNames.ts';
import { ownerOf } from '../messages/socketIdentity.ts';
import { dataProperty } from '../messages/transferList.ts';
import { guarded, patchMethod, type RegisterPatch } from '../../base/patchMethod.ts';

/** Returns the test for the handle of any socket. */
export function followDatagramServers(registerPatch: RegisterPatch): (handle: object) => boolean {
  const bound = new WeakSet<object>();
  let isPatched = false;
  subscribe('udp.socket', ({ socket }) => {
    if (isPatched) return;
    isPatched = true;
    patchMethod(Object.getPrototypeOf(socket), 'bind', registerPatch, (self, args, proceed) => {
      // `send` and `connect` bind a socket by themselves, with null in place of a callback.
      if (args[1] !== null) guarded(() => bound.add(self as object));
      return proceed();
    });
  });
  return (handle) => {
    const socket = isPatched ? ownerOf(handle) : undefined;
    return bound.has(socket as object) && dataProperty(dataProperty(socket, '_events'), 'message') !== undefined;
  };
}
