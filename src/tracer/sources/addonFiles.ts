// Says what the file of an addon is called, and whether its imports let it create sockets.

import { pathInPackage } from '../../model/packageName.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import { closeSync, openSync, readSync } from '../base/originalFs.ts';
import { importsOf, type ReadAt } from './addonImports.ts';

/** The functions of POSIX, Winsock and libuv that create a socket for a network. */
const createsSocket = /^(?:socket|WSASocket[AW]|uv_(?:tcp|udp)_init(?:_ex)?)$/;
/** A size in a malformed file must not exhaust the memory. */
const maxTableBytes = 16 << 20;
// Captured at startup, because the program may replace it.
const { alloc } = Buffer;

/** Most are called `addon.node` or `binding.node`, so their package says more. */
export function nameOfAddon(path: string): string {
  return /^(?:@[^/]+\/)?[^/]+/.exec(pathInPackage(path) ?? '')?.[0] ?? baseName(path);
}

export function canCreateSockets(path: string): boolean {
  const descriptor = openSync(path, 'r');
  const read: ReadAt = (offset, length) => {
    const bytes = alloc(Math.min(length, maxTableBytes));
    return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, offset));
  };
  try {
    return importsOf(read).some((name) => createsSocket.test(name));
  } finally {
    closeSync(descriptor);
  }
}
