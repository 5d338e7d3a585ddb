// Notices whatever leaves a thread that the tracer does not record as a command or as a call of HTTP: writes to other sockets, changes
// of files, and child processes. The standard streams don't count.

import type { ClientHttp2Stream, OutgoingHttpHeaders } from 'node:http2';
import { basename, dirname } from 'node:path';
import type { FileChange } from '../../model/schedule/lockstep.ts';
import type { OutsideEffect } from '../../model/schedule/outsideEffects.ts';
import { addressOf } from '../../model/schedule/servers.ts';
import { subscribe } from '../../tracer/base/guard.ts';
import { intercept, observe } from '../../tracer/base/patch.ts';
import { beforeSpawn } from '../children/passOn.ts';
import { watchWrites } from '../files/realWrites.ts';
import type { Sites } from '../sites.ts';
import type { WatchedThread } from '../watchProgram.ts';
import { type NodeSocket, type UnderstoodProtocol, watchSocketWrites } from './socketWrites.ts';
import { watchStreamWrites } from './streamWrites.ts';

export interface NoticedEffect extends OutsideEffect {
  /** It is the same for all writes to one connection or file. */
  readonly channel: object | string;
  /** False for a change such as `rename`, whose call reports no error once the change has taken place. */
  readonly canFailAfterward: boolean;
}

export interface EffectListener {
  /** Whether the running code works for a job or a request that the search follows. */
  isFollowed(): boolean;
  /** It is called just before the effect takes place. */
  onEffect(effect: NoticedEffect): void;
  /** A client is about to write to a database or to send a request of HTTP. It returns the bytes to write instead, if any. */
  onCommand?(protocol: UnderstoodProtocol, socket: NodeSocket, readBytes: () => Buffer): Buffer | undefined;
}

const part = 'effects';
const standardOutputs = [1, 2];
const changesContent: Readonly<Record<FileChange['action'], boolean>> = {
  append: true,
  overwrite: true,
  syncedWrite: true,
  touch: false,
  name: false,
  native: false,
};

export function watchEffects(thread: WatchedThread, sites: Sites, listener: EffectListener): void {
  const notice = (effect: NoticedEffect): void => {
    if (listener.isFollowed()) listener.onEffect(effect);
  };
  const noticeWrite = (channel: object, target: string): void => notice({ kind: 'socket', target, channel, canFailAfterward: true });

  watchSocketWrites((socket, protocol, readBytes) => {
    if (!listener.isFollowed()) return undefined;
    if (protocol !== undefined) return listener.onCommand?.(protocol, socket, readBytes);
    noticeWrite(socket, peerOf(socket));
    return undefined;
  });
  watchDatagrams(noticeWrite);
  watchGrpcCalls(noticeWrite);
  watchFiles(thread, sites, listener);
  watchChildren(thread, sites, notice);
}

/** A socket that still connects has no peer, and reading its address would cache that. */
function peerOf({ _handle: handle }: NodeSocket): string {
  const peer = { address: '', port: 0 };
  return handle?.getpeername?.(peer) === 0 ? addressOf(peer.address, peer.port) : '';
}

function watchDatagrams(noticeWrite: (socket: object, target: string) => void): void {
  const { prototype } = process.getBuiltinModule('node:dgram').Socket;
  observe(part, prototype, 'send', { before: (socket) => noticeWrite(socket, '') });
}

/** HTTP/2 writes to its socket in native code. The tracer records its other streams as calls of HTTP. */
function watchGrpcCalls(noticeWrite: (stream: object, target: string) => void): void {
  subscribe<{ stream: ClientHttp2Stream; headers: OutgoingHttpHeaders }>(part, 'http2.client.stream.created', ({ stream, headers }) => {
    if (String(headers['content-type']).startsWith('application/grpc')) noticeWrite(stream, String(headers[':path']));
  });
}

function watchFiles({ internals, folder }: WatchedThread, sites: Sites, listener: EffectListener): void {
  const isStandardOutput = (id: string | null): boolean => standardOutputs.some((fd) => lookup.inodeOf(fd)?.id === id);
  const onChange = ({ action, path, id }: FileChange): void => {
    // The tracer records the statements of SQLite, and a loader can fill its cache during an `import()`.
    if (!listener.isFollowed() || action === 'native' || isStandardOutput(id) || sites.isLoadingModule()) return;
    listener.onEffect({ kind: 'file', target: path, channel: path, canFailAfterward: changesContent[action] });
  };
  const lookup = watchWrites(internals, { own: [folder], scratch: [] }, () => {}, { onChange });
  watchStreamWrites(lookup, () => listener.isFollowed(), onChange);
}

function watchChildren({ internals, contract }: WatchedThread, sites: Sites, notice: (effect: NoticedEffect) => void): void {
  beforeSpawn(internals, (spawned) => {
    const isOfTracer = dirname(String(spawned.args[1])) === dirname(contract.scheduler);
    if (!isOfTracer && !sites.isLoadingModule())
      notice({ kind: 'program', target: basename(spawned.file), channel: spawned, canFailAfterward: true });
    return true;
  });
  // The channel of `fork` has no `Socket`, so its messages go straight to the handle.
  const { prototype } = internals.binding('pipe_wrap').Pipe as { readonly prototype: object };
  for (const method of ['writeUtf8String', 'writeBuffer'])
    intercept(prototype, method, (write, handle, args) => {
      if (Object.hasOwn(handle, 'pendingHandle')) notice({ kind: 'socket', target: '', channel: handle, canFailAfterward: true });
      return Reflect.apply(write, handle, args);
    });
}
