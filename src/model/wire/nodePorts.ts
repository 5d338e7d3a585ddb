// Messages on the internal ports between Node.js threads: how the `bytes` field of a `send` record encodes what they carry.

/** Standard streams that a worker forwards to its creator. The index is the code; code 0 marks Node's internal messages. */
const stdioStreams = ['', 'stdin', 'stdout', 'stderr'] as const;
export type StdioStream = Exclude<(typeof stdioStreams)[number], ''>;

/** Code of Node's internal messages. */
export const nodeInternal = 0;

export function isStdioStream(name: unknown): name is StdioStream {
  return name !== '' && (stdioStreams as readonly unknown[]).includes(name);
}

export function encodeStdio(stream: StdioStream, bytes: number): number {
  return bytes * stdioStreams.length + stdioStreams.indexOf(stream);
}

/** Inverse of {@link encodeStdio}. Returns null for Node's internal messages. */
export function decodeStdio(code: number): { readonly stream: StdioStream; readonly bytes: number } | null {
  const stream = stdioStreams[code % stdioStreams.length]!;
  return stream === '' ? null : { stream, bytes: Math.floor(code / stdioStreams.length) };
}

/**
 * Encodes the thread at the other end of a `postMessageToThread` message, which Node.js relays through the main thread.
 * @param thread - in a worker, the thread that the message is for; in the main thread, the thread that it is from
 */
export function encodePeerThread(thread: number): number {
  return thread + 1;
}

/** `bytes` of a `receive` record: the thread has no listener for the message. Node.js reports this to the sender. */
export const noListener = 1;

/** Inverse of {@link encodePeerThread}. Returns null for Node's internal messages. */
export function decodePeerThread(code: number): number | null {
  return code === nodeInternal ? null : code - 1;
}
