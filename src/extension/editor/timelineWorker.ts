// The worker that reads a trace and answers the requests of its views, so that they don't block the extension host.

import { parentPort, workerData } from 'node:worker_threads';
import { hasStates } from '../../analysis/nodes/checkInvariants.ts';
import { loadInvariants } from '../../host/traces/loadInvariants.ts';
import { assertUnreachable } from '../../model/assertUnreachable.ts';
import { cleanText } from '../../model/texts/cleanText.ts';
import type { Invariant } from '../../model/trace/nodes.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import { packNumbers } from '../../protocol/jsonNumbers.ts';
import type { LiveSource } from '../../protocol/liveSource.ts';
import type { TimelineSource } from '../../protocol/timelineSource.ts';
import { editorWording } from '../../text/editorWording.ts';
import { setLocale } from '../../text/translate.ts';
import { openBytes } from '../../viewmodel/openBytes.ts';
import { setInvariants } from '../../viewmodel/openTrace.ts';
import { serve } from '../../viewmodel/serve.ts';
import type { displayLanguage } from '../displayLanguage.ts';
import { type CreateSource, followTrace } from './followTrace.ts';
import type { StoryReader } from './storyCache.ts';
import type { FromWorker, InvariantsFile, ToWorker } from './workerMessages.ts';

const { texts, language } = workerData as ReturnType<typeof displayLanguage>;
setLocale(texts, language, editorWording);

let storyReader: StoryReader | null = { code: __filename, language };

function useInvariants(file: InvariantsFile): void {
  // Their code, and all that it imports, can change at any time.
  storyReader = null;
  let loaded: readonly Invariant[] | undefined;
  setInvariants((trace) => {
    if (file.isNamed || hasStates(trace)) loaded ??= loadOrExplain(file);
    return loaded ?? [];
  });
}

/** A file that can't be loaded must not keep the trace from opening. The Messages view then shows the error. */
function loadOrExplain({ path: file, obstacle }: InvariantsFile): readonly Invariant[] {
  try {
    if (obstacle !== null) throw new Error(obstacle);
    return loadInvariants(file);
  } catch (error) {
    const holds = (): never => {
      throw error;
    };
    return [{ name: baseName(file), holds }];
  }
}

const port = parentPort!;
const pause = (): Promise<void> => new Promise((resume) => setImmediate(resume));
interface ChannelServer {
  readonly receive: (message: unknown) => void;
  readonly close: () => void;
}
/** Channel servers by view and channel. */
const views = new Map<number, Map<number, ChannelServer>>();
/** Creates a source for one channel. Channels don't share sources, because each has its own rows. */
let createSource: () => Promise<TimelineSource | LiveSource> = () => Promise.reject(new Error('No trace has been read yet.'));
let stopFollowing: () => void = () => undefined;

function post(message: FromWorker, transfer: readonly ArrayBuffer[] = []): void {
  port.postMessage(message, [...transfer]);
}

async function read(from: (ToWorker & { kind: 'read' })['from']): Promise<void> {
  stopFollowing();
  if ('path' in from) {
    const onOpen = (create: CreateSource, live: boolean): void => {
      createSource = async () => create();
      post({ kind: 'read', live });
    };
    stopFollowing = followTrace(from.path, onOpen, postError, undefined, storyReader);
    return;
  }
  const open = await openBytes(from.bytes, pause);
  createSource = async () => open();
  post({ kind: 'read', live: false });
}

function postError(error: unknown): void {
  const code = (error as { readonly code?: unknown } | null)?.code;
  post({
    kind: 'unreadable',
    code: typeof code === 'string' ? code : 'UNKNOWN',
    message: cleanText(error instanceof Error ? error.message : String(error)),
  });
}

function channelServer(view: number, channel: number): ChannelServer {
  const channels = views.get(view) ?? new Map<number, ChannelServer>();
  views.set(view, channels);
  let server = channels.get(channel);
  if (server === undefined) {
    let receive: ChannelServer['receive'] = () => undefined;
    const close = serve(
      {
        // VS Code sends messages to webviews as JSON, except for buffers.
        post: (message, transfer) => post({ kind: 'response', view, channel, message: packNumbers(message) }, transfer),
        listen: (listener) => {
          receive = listener;
        },
      },
      () => createSource(),
    );
    server = { receive, close };
    channels.set(channel, server);
  }
  return server;
}

function closeChannels(view: number, channel: number | null): void {
  for (const [each, { close }] of views.get(view) ?? []) if (channel === null || each === channel) close();
  if (channel === null) views.delete(view);
  else views.get(view)?.delete(channel);
}

port.on('message', (message: ToWorker) => {
  switch (message.kind) {
    case 'read':
      return void read(message.from).catch(postError);
    case 'invariants':
      return useInvariants(message.file);
    case 'request':
      return channelServer(message.view, message.channel).receive(message.message);
    case 'forget':
      return closeChannels(message.view, message.channel);
    default:
      assertUnreachable(message);
  }
});
