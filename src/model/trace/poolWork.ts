// Which I/O tasks run in the libuv thread pool.

/** Names of I/O tasks that use the thread pool. The part in parentheses are types without a readable name, in lower case. */
const poolNames =
  /^(?:fs|file close|dns lookup|dns lookupService|crypto .*|(?:argon2|checkprime|cipher|derivebits|keyexport|keygen|randomprime|verify)request)$/;

/**
 * Whether an I/O task with this name runs in the libuv thread pool. Returns false for zlib streams: they use the pool too, but it is not
 * recorded when.
 */
export function isPoolWork(name: string): boolean {
  return poolNames.test(name);
}
