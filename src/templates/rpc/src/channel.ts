// One end of a connection: messages over a socket, and a heartbeat, because TCP does not report that the other end has vanished.

import type { Socket } from 'node:net';
import { annotate } from './annotations.ts';
import { readFrames, writeFrames } from './frames.ts';
import { decode, encode, type MessageOf, type Schemas } from './protocol.ts';

const maxSilentBeats = 3;
/** For how many beats the other end may read nothing of what was sent. */
const maxPausedBeats = 30;

export interface ChannelOptions<S extends Schemas> {
  /** The messages that this end receives. */
  readonly schemas: S;
  readonly heartbeatMs: number;
  readonly receive: (message: MessageOf<S>) => void;
  /** Called once, with the reason if there was an error. */
  readonly closed: (error: Error | undefined) => void;
}

export interface Channel {
  /** Sends an encoded message. Does nothing if the channel is closed. `isRetry` is only for the tracer. */
  readonly send: (text: string, isRetry?: boolean) => void;
  /** Closes the channel after everything sent has left. */
  readonly close: () => void;
  readonly destroy: (error?: Error) => void;
}

export function openChannel<S extends Schemas>(socket: Socket, options: ChannelOptions<S>): Channel {
  const { schemas, heartbeatMs, receive, closed } = options;
  const write = writeFrames(socket);
  const annotator = annotate(write);
  const send = annotator?.send ?? write;
  // Counts beats instead of milliseconds: if this thread was blocked, the other end's messages are still unread.
  let silentBeats = 0;
  let pausedBeats = 0;
  socket.on('drain', () => {
    pausedBeats = 0;
  });
  const beat = (): void => {
    if (socket.isPaused()) pausedBeats += 1;
    else silentBeats += 1;
    if (pausedBeats > maxPausedBeats) socket.destroy(new Error('The other end does not read'));
    else if (silentBeats > maxSilentBeats) socket.destroy(new Error(`The other end was silent for ${maxSilentBeats * heartbeatMs} ms`));
    else send(encode({ kind: 'ping', clockMs: performance.now() }));
  };
  const read = readFrames((text) => {
    annotator?.received(text);
    const message = decode(schemas, text);
    if (message === undefined) return;
    if (message.kind === 'ping') send(encode({ kind: 'pong' }));
    receive(message);
  });
  let reason: Error | undefined;
  socket.on('data', (chunk: Buffer) => {
    silentBeats = 0;
    try {
      read(chunk);
    } catch (error) {
      socket.destroy(new Error('The other end does not speak this protocol', { cause: error }));
    }
  });
  socket.on('error', (error) => {
    reason = error;
  });
  const heartbeat = setInterval(beat, heartbeatMs);
  socket.on('close', () => {
    clearInterval(heartbeat);
    closed(reason);
  });
  return { send, close: () => process.nextTick(() => socket.end()), destroy: (error) => socket.destroy(error) };
}
