// What is sent between two threads. Everything in a frame can be cloned, except perhaps what user code has put into a message or reply.

import type { End } from '../life.ts';
import type { ActorOptions } from '../options.ts';
import type { SystemEvent } from '../registry.ts';
import type { Outcome, ReplyAddress } from '../reply.ts';

export type Frame =
  | { readonly kind: 'messages'; readonly to: string; readonly messages: unknown[] }
  | { readonly kind: 'packedMessages'; readonly to: string; readonly json: string }
  | { readonly kind: 'request'; readonly to: string; readonly request: object; readonly address: ReplyAddress }
  /** This number of messages has found room in the mailbox of the actor. */
  | { readonly kind: 'accepted'; readonly to: string; count: number }
  | { readonly kind: 'outcome'; readonly address: ReplyAddress; readonly outcome: Outcome }
  | { readonly kind: 'event'; readonly event: SystemEvent };

/** The same frames, with one message in each. */
export function splitFrames(frames: readonly Frame[]): Frame[] {
  return frames.flatMap((frame) => {
    if (frame.kind !== 'messages') return [frame];
    return frame.messages.map((message): Frame => ({ ...frame, messages: [message] }));
  });
}

/** The inbox of a worker for requests from the main thread. No actor can have this name. */
export const workerInbox = '/worker';

export type WorkerRequest =
  /** Begins a life of the actor that the module of actors exports under the name `exported`. */
  | { readonly kind: 'start'; readonly name: string; readonly exported: string; readonly options: ActorOptions }
  | { readonly kind: 'stop'; readonly name: string; readonly end: End }
  /** The reply to `exited` comes when the life is over. */
  | { readonly kind: 'exited' | 'close' | 'ping'; readonly name: string };
