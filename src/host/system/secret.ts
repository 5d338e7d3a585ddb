// Creates a secret from the system's source of randomness.

import { closeSync, openSync, readSync } from 'node:fs';

/** 128 bits, as hexadecimal digits. Prefers the device, because loading `node:crypto` takes a tenth of the launcher's startup time. */
export function makeSecret(): string {
  const bytes = Buffer.alloc(16);
  if (process.platform === 'win32' || !readDevice(bytes)) crypto.getRandomValues(bytes);
  return bytes.toString('hex');
}

function readDevice(bytes: Buffer): boolean {
  try {
    const descriptor = openSync('/dev/urandom', 'r');
    try {
      return readSync(descriptor, bytes) === bytes.length;
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return false;
  }
}
