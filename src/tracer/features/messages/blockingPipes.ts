// Sees the writes to a piped stdout or stderr on Windows, which Node.js makes as writes to a file instead of through their handle.

import { guarded, type RegisterPatch, replaceFunction } from '../../base/patchMethod.ts';
import { ownerOf } from './socketIdentity.ts';

/**
 * To be called when the handle is opened. Its socket gets its own `_write` afterwards, and then sets `onread` of the handle.
 * @param onWrite - called before each write
 */
export function watchBlockingWrites(handle: object, fd: number, registerPatch: RegisterPatch, onWrite: (bytes: Uint8Array) => void): void {
  if (process.platform !== 'win32' || (fd !== 1 && fd !== 2)) return;
  const patch = (): void => {
    const socket = ownerOf(handle) as object | undefined;
    if (socket === undefined || !Object.hasOwn(socket, '_write')) return;
    replaceFunction(socket, '_write', registerPatch, () => ({
      apply(target, self, args) {
        const [chunk, encoding] = args as unknown as [string | Uint8Array, BufferEncoding];
        guarded(() => onWrite(typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk));
        return Reflect.apply(target, self, args);
      },
    }));
  };
  Object.defineProperty(handle, 'onread', {
    configurable: true,
    set(onRead: unknown) {
      Reflect.deleteProperty(handle, 'onread');
      Reflect.set(handle, 'onread', onRead);
      guarded(patch);
    },
  });
}
