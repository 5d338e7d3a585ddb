// Records for which instance the thread reads and writes its sockets and ports, and prints.

import { SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty, ownerOf } from '../../base/properties.ts';
import type { Listening } from '../../sources/feature.ts';
import { noteEffect } from './arrivals.ts';
import type { CallStack } from './callStack.ts';
import { isData, someValue } from './contents.ts';
import { type Frame, noTransit } from './frame.ts';
import { type Instance, outside } from './instance.ts';

/** The types of the resources of sockets, pipes and ports start with these. */
const handleTypes = ['TCP', 'TLS', 'UDP', 'PIPE', 'HTTP', 'MESSAGEPORT'];
/** By handle and by HTTP request. A connection of a pool belongs to the node of its latest call. */
const owners = new SafeWeakMap<object, Instance>();
/** For a handle without an owner: the node that has got what it last read. */
const readers = new SafeWeakMap<object, Instance>();
/** By the async id of a server, which is the `trigger` of the sockets that it accepts. */
const ofServers: Record<number, Instance> = {};

/** @returns the handle of a new resource; undefined if that carries no messages */
export function noteHandle({ node, site }: Frame, resource: object, type: string, asyncId: number, trigger: number): object | undefined {
  if (!someValue(handleTypes, (start) => type.startsWith(start))) return undefined;
  // A socket gets another resource when a pool lends it again, and the parser of an HTTP server reads in its place.
  const socket = type === 'HTTPINCOMINGMESSAGE' ? (dataProperty(resource, 'socket') as { readonly _handle?: unknown }) : undefined;
  const inner = socket?._handle ?? dataProperty(resource, 'handle');
  const [handle, owner] = [isData(inner) ? inner : resource, node ?? (site === 0 ? ofServers[trigger] : undefined)];
  if (owner === undefined || owners.has(handle)) return handle;
  owners.set(handle, owner);
  if (type.endsWith('SERVERWRAP')) ofServers[asyncId] = owner;
  return handle;
}

/** A callback of the handle has started at `timeNs`. If it has no owner, it works for the first node that the callback calls. */
export function beginReading({ top, parts }: CallStack, handle: object, timeNs: number): void {
  const owner = owners.get(handle);
  let isClaimed = owner !== undefined;
  const fromHandle = (reader: Instance): void => {
    if (isClaimed) return;
    isClaimed = true;
    readers.set(handle, reader);
    parts.deliveries.noteActing(reader, timeNs);
  };
  top.node = owner === outside ? undefined : owner;
  top.transit = { ...noTransit, fromHandle };
  parts.deliveries.noteActing(owner ?? outside, timeNs);
}

export function followHandles(stack: CallStack): Listening {
  const act = (node: Instance = stack.top.node ?? outside, timeNs?: number): void => {
    noteEffect(stack.top, stack.parts);
    stack.parts.deliveries.noteActing(node, timeNs);
  };
  return {
    handleWriting: (handle) => act(writerOf(handle, stack.top)),
    datagramSent: (handle, timeNs) => act(stack.top.node ?? writerOf(handle, stack.top), timeNs),
    callCreated: (call) => void owners.set(call.request, stack.top.node ?? outside),
    callSent: (call) => {
      const owner = owners.get(call.request) ?? outside;
      if (call.socket?._handle) owners.set(call.socket._handle, owner);
      act(owner);
    },
    http2Headers: () => act(),
    posting: () => act(),
    consoleWriting: () => act(),
    outputWritten: () => act(),
  };
}

/** A node can also write to a handle that all share. node:http writes a request before it says so. */
function writerOf(handle: object, { base, node }: Frame): Instance {
  const request = dataProperty(ownerOf(handle), '_httpMessage') as object;
  return owners.get(request) ?? base?.owner ?? owners.get(handle) ?? readers.get(handle) ?? node ?? outside;
}
