// Follows data through streams. A call of one node, such as `write` or `uncork`, can release what a stream has kept of another.

import { isProxy } from '../../base/intrinsics.ts';
import { dataProperty, definerOf, symbolOf } from '../../base/properties.ts';
import type { Listening } from '../../sources/feature.ts';
import type { CallStack } from './callStack.ts';
import { decode, decodeUtf8, isBytes, isCopy, isData } from './contents.ts';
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
      const writer = (stack.parts.copies.isProven(top, [args[0]]) && actingNodeOf(top)) || unknownNode;
      top.stream = writers.set(stream, (writers.of(stream) ?? writer) === writer ? writer : unknownNode) === unknownNode ? 'shared' : 'own';
    },
    chunkAdded: (stream, method) => noteWaitingChunk(stream, method, stack.top, stack.parts),
    emitting(_resource, emitter, event, args) {
      const { top } = stack;
      if (event !== 'data' || definerOf(emitter, 'pipe') === undefined) return;
      top.stream ??= top.transit.stream ?? (isCopy(decode(args[1]), decode(top.passed ?? top.passedText)) ? 'own' : 'shared');
      if (top.transit.send !== undefined) top.transit.send.proven = args[1];
    },
  };
}

/** `write` or `push` has returned. Node.js has made a buffer of a text, which keeps its identity through pipes. */
function noteWaitingChunk(stream: object, method: 'write' | 'push', frame: Frame, parts: InstanceParts): void {
  if (frame.owner === undefined) return;
  const chunk = method === 'push' ? lastIn(dataProperty(dataProperty(stream, '_readableState'), 'buffer')) : lastWritten(stream);
  if (!isBytes(chunk)) return;
  const isOwn = chunk === frame.passed || (frame.passedText !== undefined && !historyOf(chunk) && decodeUtf8(chunk) === frame.passedText);
  if (isOwn) openHistory(chunk).enqueue(undefined, chunk, departureOf(frame, parts), true);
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
