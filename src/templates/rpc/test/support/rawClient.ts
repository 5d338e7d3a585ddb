// Speaks the protocol byte by byte, for messages that a real client would never send.

import { once } from 'node:events';
import { connect } from 'node:net';
import type { TestContext } from 'node:test';
import { readFrames } from '../../src/frames.ts';

export interface RawClient {
  readonly write: (bytes: Buffer) => void;
  readonly pause: () => void;
  readonly resume: () => void;
  readonly nextMessage: () => Promise<unknown>;
  /** Resolves when the server has closed the connection. */
  readonly closed: Promise<unknown>;
}

export function frame(message: unknown): Buffer {
  const text = Buffer.from(typeof message === 'string' ? message : JSON.stringify(message));
  const size = Buffer.alloc(4);
  size.writeUInt32BE(text.length);
  return Buffer.concat([size, text]);
}

/** Connects and says hello. */
export async function connectRaw(t: TestContext, port: number): Promise<RawClient> {
  const socket = connect({ port, host: '127.0.0.1', noDelay: true });
  t.after(() => socket.destroy());
  const messages: unknown[] = [];
  let wake = (): void => {};
  socket.on(
    'data',
    readFrames((text) => {
      const message = JSON.parse(text);
      // Only a traced server sends it.
      if (message.kind !== 'introduction') messages.push(message);
      wake();
    }),
  );
  socket.on('error', () => {});
  await once(socket, 'connect');
  async function nextMessage(): Promise<unknown> {
    while (messages.length === 0) await new Promise<void>((resolve) => (wake = resolve));
    return messages.shift();
  }
  socket.write(frame({ kind: 'hello', session: '', clockMs: performance.now() }));
  await nextMessage();
  return {
    write: (bytes) => socket.write(bytes),
    pause: () => socket.pause(),
    resume: () => socket.resume(),
    nextMessage,
    closed: once(socket, 'close'),
  };
}
