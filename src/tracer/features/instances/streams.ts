// Follows data through streams. A call of one node, such as `write` or `uncork`, can release what a stream has kept of another.

import { isProxy } from '../../base/intrinsics.ts';
import { dataProperty, definerOf, symbolOf } from '../../base/properties.ts';
import type { Listening } from '../../sources/feature.ts';
import type { CallStack } from './callStack.ts';
import { decode, decodeUtf8, includes, isBytes, isCopy, isData } from './contents.ts';
import { isProven } from './copies.ts';
import { actingNodeOf, type Frame } from './frame.ts';
import { createHiddenField } from './hiddenField.ts';
import { type Instance, unknownNode } from './instance.ts';
import { departureOf } from './messageFlow.ts';
import type { InstanceParts } from './parts.ts';
import { historyOf, openHistory } from './sendHistory.ts';

/** `unknownNode` if there were several. */
const writers = createHiddenField<Instance>();

export function followChunks(stack: CallStack): Listening {
  return {
    calling(_resource, stream, method, args) {
      if (method !== 'write' && (method !== 'end' || args[0] === undefined)) return;
      const { top } = stack;
      const writer = (isProven(top, [args[0]], stack.parts) && actingNodeOf(top)) || unknownNode;
      top.stream = writers.set(stream, (writers.of(stream) ?? writer) === writer ? writer : unknownNode) === unknownNode ? 'shared' : 'own';
    },
    chunkAdded: (stream, method) => noteWaitingChunk(stream, method, stack.top, stack.parts),
    emitting(_resource, emitter, event, args) {
      const { top } = stack;
      if (event !== 'data' || definerOf(emitter, 'pipe') === undefined) return;
      top.stream ??= top.transit.stream ?? (isCopy(decode(args[1]), decode(top.args[0])) ? 'own' : 'shared');
    },
  };
}

/** `write` or `push` has returned. Node.js has made a buffer of a text, which keeps its identity through pipes. */
function noteWaitingChunk(stream: object, method: 'write' | 'push', frame: Frame, parts: InstanceParts): void {
  if (frame.owner === undefined) return;
  const chunk = method === 'push' ? lastIn(dataProperty(dataProperty(stream, '_readableState'), 'buffer')) : lastWritten(stream);
  if (!isBytes(chunk)) return;
  const isOwn = includes(frame.args, chunk) || (!historyOf(chunk) && includes(frame.args, decodeUtf8(chunk)));
  if (isOwn) openHistory(chunk).leave(departureOf(frame, parts)!, true, true);
}

function lastWritten(stream: object): unknown {
  const state = dataProperty(stream, '_writableState');
  if (!isData(state) || isProxy(state)) return undefined;
  return dataProperty(lastIn(dataProperty(state, symbolOf(state, 'kBufferedValue') ?? 'buffered')), 'chunk');
}

function lastIn(list: unknown): unknown {
  const length = dataProperty(list, 'length');
  return typeof length === 'number' ? dataProperty(list, length - 1) : undefined;
}
