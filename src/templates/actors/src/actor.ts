// An actor: state that no other code can read or change, and a behavior that handles one message at a time.
//
//   const counter = actor({ start: () => 0, receive: (count, message: Add) => count + message.by });
//
// Two changes of the state never overlap, even if the behavior awaits something in the middle. This replaces locks.

import { ActorContext } from './actorContext.ts';
import type { Behavior, Context } from './context.ts';
import { messageOf } from './errors.ts';
import { yieldToEventLoop } from './eventLoop.ts';
import { type Actor, lifeOf } from './life.ts';
import { isExpired } from './reply.ts';

export type { Actor, Behavior };

export interface Definition<State, Message> {
  /** Returns the first state. Runs again after each crash, because the old state may be what caused it. */
  readonly start: (context: Context<State, Message>) => State | Promise<State>;
  /** The first behavior. `context.become` changes it. */
  readonly receive: Behavior<State, Message>;
  /** Releases what `start` acquired. Also runs after a crash, with the last state. */
  readonly stop?: (state: State) => void | Promise<void>;
}

/** If `start` uses the context, TypeScript can't infer the types: write `actor<State, Message>({ … })`. */
export function actor<State, Message>(definition: Definition<State, Message>): Actor<Message> {
  return {
    async begin(environment) {
      const context = new ActorContext<State, Message>(definition.receive, environment);
      try {
        const state = await context.inTime(definition.start(context));
        return lifeOf(context, receiveMessages(definition, state, context), environment);
      } catch (error) {
        await context.end();
        throw error;
      }
    },
  };
}

/** One life of an actor. If the behavior throws, the actor has crashed: the life is over, and the supervisor decides what happens next. */
async function receiveMessages<State, Message>(
  definition: Definition<State, Message>,
  firstState: State,
  context: ActorContext<State, Message>,
): Promise<void> {
  let state = firstState;
  const release = () => context.release(() => definition.stop?.(state));
  try {
    while (!context.isOver) {
      if (context.mailbox.size === 0) {
        await context.mailbox.filled();
        continue;
      }
      const message = context.take();
      // The sender has given up. To handle its request would only delay the next ones.
      if (isExpired(message)) continue;
      const next = context.behavior(state, message, context);
      state = next instanceof Promise ? await context.inTime(next) : next;
      const pause = yieldToEventLoop();
      if (pause !== undefined) await pause;
    }
  } catch (error) {
    context.failRequest(error);
    await release().catch((stopError) => {
      throw new AggregateError([error, stopError], `${messageOf(error)} Then \`stop\` failed: ${messageOf(stopError)}`);
    });
    throw error;
  }
  await release();
}
