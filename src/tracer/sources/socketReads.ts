// Reports the bytes that one socket reads, after TLS, and its end.

import type { Part } from '../base/guard.ts';
import { observeInstance } from '../base/patch.ts';
import { symbolOf } from '../base/properties.ts';

/** With the option `onread`, Node.js calls its callback instead of `push`. */
export function observeReads(part: Part, socket: object, onRead: (bytes: Buffer, length: number) => void, onClose?: () => void): void {
  const callback = symbolOf(socket, 'kBufferCb');
  if (callback !== undefined)
    observeInstance(part, socket, callback, { before: (_, args) => onRead(args[1] as Buffer, args[0] as number) });
  observeInstance(part, socket, 'push', { before: (_, { 0: bytes }) => bytes && onRead(bytes as Buffer, (bytes as Buffer).length) });
  if (onClose !== undefined) observeInstance(part, socket, '_destroy', { before: onClose });
}
