// What an actor can do besides changing its state.

import type { Actor } from './life.ts';
import type { SpawnOptions } from './options.ts';
import type { Reference } from './reference.ts';

/** Handles one message and returns the next state. If it returns a promise, the next message waits until that is settled. */
export type Behavior<State, Message> = (state: State, message: Message, context: Context<State, Message>) => State | Promise<State>;

/** Valid for one life of the actor: from a start to the next stop or crash. */
export interface Context<State, Message> {
  readonly self: Reference<Message>;
  /** Aborted at the end of the life. Pass it to `fetch` and to whatever else the behavior waits for. */
  readonly signal: AbortSignal;
  /** The actor with this name, in whichever thread it lives. */
  readonly find: <Other>(name: string) => Reference<Other>;
  /** Starts a child with the name `<own name>/<name>`. It ends with this life at the latest. */
  readonly spawn: <Other>(child: Actor<Other>, options: SpawnOptions) => Promise<Reference<Other>>;
  /** Handles the next messages with another behavior. */
  readonly become: (behavior: Behavior<State, Message>) => void;
  /** Puts the current message aside until `unstash`. */
  readonly stash: () => void;
  /** Handles the messages that were put aside next, in their order. */
  readonly unstash: () => void;
  /** Sends this actor a message later, unless the life ends before. Returns a function that cancels it. */
  readonly after: (delayMs: number, message: Message) => () => void;
  /** Ends the actor when it has handled the current message. */
  readonly stop: () => void;
}
