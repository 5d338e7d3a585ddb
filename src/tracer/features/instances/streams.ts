// Follows the data that waits in a stream. One of Node.js makes a buffer of a text, which keeps its identity through pipes.

import { isProxy } from '../../base/intrinsics.ts';
import { dataProperty, definerOf, symbolOf } from '../../base/properties.ts';
import type { Listening } from '../../sources/feature.ts';
import type { CallStack } from './callStack.ts';
import { decodeUtf8, isBytes, isData } from './contents.ts';
import { noteCreator, noteData, noteWrite } from './streamWriters.ts';

export function followChunks(stack: CallStack): Listening {
  return {
    emitterCreated: (_resource, emitter) => noteCreator(stack.top, emitter),
    calling(_resource, stream, method, args) {
      if (method === 'write' || method === 'end') noteWrite(stack.top, stream, args[0], stack.parts.copies);
    },
    chunkAdded: (stream, method) => noteWaitingChunk(stream, method, stack),
    emitting(_resource, emitter, event, args) {
      const { top } = stack;
      if (event !== 'data' || definerOf(emitter, 'pipe') === undefined) return;
      top.isFlushing ||= !top.hasArguments;
      noteData(top, emitter, args[1]);
    },
  };
}

/** `write` or `push` has returned. The call of a node can also move the chunks of others, so only its own argument counts. */
function noteWaitingChunk(stream: object, method: 'write' | 'push', { top: frame, messageFlow, parts: { histories } }: CallStack): void {
  if (frame.owner === undefined) return;
  const chunk = method === 'push' ? lastIn(dataProperty(dataProperty(stream, '_readableState'), 'buffer')) : lastWritten(stream);
  if (!isBytes(chunk)) return;
  const isOwn =
    chunk === frame.passed || (frame.passedText !== undefined && !histories.of(chunk) && decodeUtf8(chunk) === frame.passedText);
  if (isOwn) histories.open(chunk).add(messageFlow.departureOf(frame)!, true, true);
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
