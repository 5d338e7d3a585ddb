// Records the standard streams of a worker that its creator requested. Node sends their data on an internal port.

import { encodeStdio, isStdioStream, nodeInternal, type StdioStream } from '../../../model/wire/nodePorts.ts';
import { guarded } from '../../base/guard.ts';
import { intercept } from '../../base/patch.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { noPorts } from './endpoints.ts';
import type { Ports } from './ports.ts';

/** The streams that these worker options pass to the creator. Node forwards the others to the streams of the process. */
export function requestedStdio(options: unknown): readonly StdioStream[] {
  return (['stdin', 'stdout', 'stderr'] as const).filter((name) => Boolean(dataProperty(options, name)));
}

/** `port`: Node's internal port on this side. All its messages are recorded, because replay matches them by order. */
export function followStdio(port: object, endpoint: number, streams: readonly StdioStream[], ports: Ports, recorder: Recorder): void {
  ports.watchReceives(port, endpoint);
  intercept(port, 'postMessage', (target, self, args) => {
    const time = recorder.now();
    const result = Reflect.apply(target, self, args);
    guarded('messages', () => recorder.begin().send(time, endpoint, describePayload(args[0], streams), noPorts));
    return result;
  });
}

interface Payload {
  readonly type?: unknown;
  readonly stream?: unknown;
  readonly chunks?: readonly { readonly chunk: string | Uint8Array | null; readonly encoding?: BufferEncoding }[];
}

function describePayload(message: unknown, streams: readonly StdioStream[]): number {
  const { type, stream, chunks = [] } = message as Payload;
  if (type !== 'stdioPayload' || !isStdioStream(stream) || !streams.includes(stream)) return nodeInternal;
  let bytes = 0;
  for (let index = 0; index < chunks.length; index++) {
    const { chunk, encoding } = chunks[index]!;
    // A null chunk marks the end of the stream.
    if (chunk !== null) bytes += typeof chunk === 'string' ? Buffer.byteLength(chunk, encoding) : chunk.byteLength;
  }
  return encodeStdio(stream, bytes);
}
