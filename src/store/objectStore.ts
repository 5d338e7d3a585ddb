// What a folder and an S3 bucket have in common.

/** Keys are relative, with `/` between their parts. Each method rejects with an error whose message is one line. */
export interface ObjectStore {
  /** Readers see the whole object or none. */
  put(key: string, bytes: Uint8Array, signal?: AbortSignal): Promise<void>;
  /** Rejects if the object has more than `maxBytes`. */
  get(key: string, maxBytes: number, signal?: AbortSignal): Promise<Uint8Array>;
  /** The keys below the folder `prefix` that come after `after`, in ascending order. Reads only as far as the caller does. */
  list(prefix: string, after: string, signal?: AbortSignal): AsyncIterable<string>;
  close(): void;
}

export function checkSize(key: string, bytes: number, maxBytes: number): void {
  if (bytes > maxBytes) throw new Error(`${key}: expected at most ${maxBytes} bytes, found ${bytes}`);
}
