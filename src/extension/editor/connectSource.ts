// Connects the extension itself to the worker that reads a trace, for requests about one state of that trace.

import { connect, type TimelineClient } from '../../protocol/channel.ts';
import { unpackNumbers } from '../../protocol/jsonNumbers.ts';
import { t } from '../../text/translate.ts';
import type { OpenedTrace } from './openedTrace.ts';

interface ConnectedSource {
  readonly source: TimelineClient;
  /** Comes before any request. Rejects if the trace can't be read. @param atNs - chooses the part of a long run */
  load(atNs?: number): Promise<void>;
  close(): void;
}

const channel = 1;

/** Takes over the caller's reference to `trace`. */
export function connectSource(trace: OpenedTrace): ConnectedSource {
  const read = Promise.withResolvers<boolean>();
  let receive: (message: unknown) => void;
  let reads = 0;
  const source = connect({ post: (message) => trace.request(view, channel, message), listen: (listener) => (receive = listener) });
  const view = trace.addView((event) => {
    if (event.kind === 'response') return receive(unpackNumbers(event.message));
    if (event.kind === 'unreadable') source.close(event.message);
    else if (++reads > 1) source.close(t('The trace was reopened.'));
    read.resolve(event.kind === 'read' && event.live);
  });
  const close = (): void => {
    source.close('The trace is no longer needed.');
    trace.removeView(view);
    trace.dispose();
  };
  const load = async (atNs?: number): Promise<void> => {
    const isLive = await read.promise;
    await source.open(new ArrayBuffer(0));
    if (isLive) await source.advance();
    else if (atNs !== undefined) await source.load(atNs);
    await source.whenComplete();
  };
  return { source, load, close };
}
