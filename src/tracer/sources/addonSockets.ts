// Records that the program has loaded an addon that can create sockets. The tracer sees none of their messages.
//
// Its imports show that, also if the process is killed. An addon that leaves its sockets to a shared library is not recognized.

import { attempt } from '../../model/attempt.ts';
import { pathInPackage } from '../../model/packageName.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import { closeSync, openSync, readSync } from '../base/originalFs.ts';
import { observe } from '../base/patch.ts';
import { importsOf, type ReadAt } from './addonImports.ts';
import type { Feature } from './feature.ts';

/** The functions of POSIX, Winsock and libuv that create a socket for a network. */
const createsSocket = /^(?:socket|WSASocket[AW]|uv_(?:tcp|udp)_init(?:_ex)?)$/;
/** A size in a malformed file must not exhaust the memory. */
const maxTableBytes = 16 << 20;
// Captured at startup, because the program may replace it.
const { alloc } = Buffer;

export const addonSockets: Feature = {
  name: 'addons',
  level: 'watch',
  start({ recorder }) {
    const names: string[] = [];
    const record = (name: string): void => recorder.observe('addonWithSockets', 0, { name });
    const onLoaded = (path: unknown): void => {
      if (typeof path !== 'string' || names.includes(nameOfAddon(path)) || !attempt(() => canCreateSockets(path))) return;
      names.push(nameOfAddon(path));
      record(nameOfAddon(path));
    };
    observe('addons', process, 'dlopen', { after: (_self, args) => onLoaded(args[1]), raisesLimit: true });
    return { checkpoint: () => names.forEach(record) };
  },
};

/** Most are called `addon.node` or `binding.node`, so their package says more. */
function nameOfAddon(path: string): string {
  return /^(?:@[^/]+\/)?[^/]+/.exec(pathInPackage(path) ?? '')?.[0] ?? baseName(path);
}

function canCreateSockets(path: string): boolean {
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
