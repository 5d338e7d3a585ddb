// Remembers who has written to each stream, because the write of one node can release what the stream has kept of another.

import { carries, isData } from './contents.ts';
import type { Copies } from './copies.ts';
import { actingNodeOf, type Flow, type Frame } from './frame.ts';
import { createHiddenField } from './hiddenField.ts';
import { type Instance, unknownNode } from './instance.ts';

interface Writes {
  /** `unknownNode` if there were several. */
  writer: Instance;
  /** How many more chunks have gone in than out. */
  kept: number;
}

const writes = createHiddenField<Writes>();
const creators = createHiddenField<Instance>();

export function noteCreator({ node }: Frame, stream: object): void {
  if (node !== undefined) creators.set(stream, node);
}

/** The latest call of the frame is about to write to the stream, or to end it. */
export function noteWrite(frame: Frame, stream: object, chunk: unknown, copies: Copies): void {
  const isProven = (frame.owner ?? frame.flow) !== undefined || copies.originOf(frame, [chunk]) === 'carrier';
  const flow = isProven ? flowOf(frame) : { chunk: undefined, isMixed: true };
  const isOwn = !flow.isMixed || carries(chunk, flow.chunk);
  const writer = (isOwn && actingNodeOf(frame)) || unknownNode;
  const state = writes.of(stream) ?? writes.set(stream, { writer, kept: 0 });
  if (state.writer !== writer) state.writer = unknownNode;
  const isMixed = state.writer === unknownNode;
  frame.flow = { chunk: isOwn ? chunk : flow.chunk, isMixed, stream, isBehind: state.kept++ > 0 && isMixed };
}

/** The stream is about to emit the chunk, during the latest call of the frame. */
export function noteData(frame: Frame, stream: object, chunk: unknown): void {
  const [flow, state, carrier] = [flowOf(frame), writes.of(stream), actingNodeOf(frame)];
  if (state !== undefined && state.kept > 0) state.kept--;
  if (carrier === undefined) return;
  const isSame = flow.isBehind ? isData(chunk) && chunk === flow.chunk : carries(chunk, flow.chunk);
  // What its peer writes to the duplex stream of a node is not what that node sends with it.
  const isSoleSource = state?.writer === carrier || (flow.stream !== stream && creators.of(stream) === carrier);
  if (isSame || (isSoleSource && !flow.isMixed)) frame.flow = { chunk, isMixed: false, stream: flow.stream };
  else frame.flow = { ...flow, chunk: flow.isBehind && !isData(flow.chunk) ? undefined : flow.chunk, isMixed: true };
}

function flowOf({ flow, transit, passed, passedText }: Frame): Flow {
  return flow ?? transit.flow ?? { chunk: passed ?? passedText, isMixed: false };
}
