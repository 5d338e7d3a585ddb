// Entry point of the web worker in an HTML export: serves the timeline protocol over the worker's messages.

import { openBytes } from './openBytes.ts';
import { serve } from './serve.ts';

/** The worker globals that this file uses. They are declared here because the component compiles without DOM types. */
interface WorkerScope {
  postMessage(message: unknown, transfer: ArrayBuffer[]): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void;
}
declare const self: WorkerScope;
declare const MessageChannel: new () => {
  readonly port1: { onmessage: (() => void) | null };
  readonly port2: { postMessage(message: null): void };
};

serve(
  {
    post: (message, transfer) => self.postMessage(message, [...transfer]),
    listen: (onMessage) => self.addEventListener('message', (event) => onMessage(event.data)),
  },
  async (bytes) => (await openBytes(bytes, pause))(),
);

// The page sends its first request after this message, because a starting worker receives earlier messages only
// when the page's thread is idle.
self.postMessage(null, []);

const pauseChannel = new MessageChannel();
const paused: (() => void)[] = [];
pauseChannel.port1.onmessage = () => paused.shift()?.();

/** Uses a message because browsers delay nested timers by at least 4 ms. */
function pause(): Promise<void> {
  return new Promise((resolve) => {
    paused.push(resolve);
    pauseChannel.port2.postMessage(null);
  });
}
