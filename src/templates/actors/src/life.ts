// One life of an actor or supervisor, from a start to the next stop or crash.

import { type Clock, within } from './clock.ts';
import { toError } from './errors.ts';
import type { Mailbox } from './mailbox.ts';
import type { SpawnOptions } from './options.ts';
import type { Reference } from './reference.ts';

/** `normal`: the actor stopped itself. `shutdown`: its supervisor stopped it. */
export type ExitReason = { readonly kind: 'normal' | 'shutdown' } | { readonly kind: 'crashed'; readonly error: Error };

/** When a stopped actor ends: after its current message, or when its mailbox is empty. */
export type End = 'afterMessage' | 'afterMailbox';

export interface Life {
  /** Resolves when the life is over and everything is released. */
  readonly exited: Promise<ExitReason>;
  /** Resolves when the life is over, or was abandoned because it took too long. */
  readonly stop: (end: End) => Promise<void>;
}

/** A definition as others see it: with the type of the messages, but not of the state. */
export interface Actor<Message> {
  /** Begins a life of the actor. Rejects if `start` throws. */
  readonly begin: (environment: Environment) => Promise<Life>;
  /** Never set: it only carries the type. */
  readonly messages?: Message;
}

/** What stays the same for all lives of an actor. */
export interface Environment {
  readonly self: Reference<unknown>;
  readonly mailbox: Mailbox<unknown>;
  readonly clock: Clock;
  readonly messageTimeoutMs: number;
  readonly stopTimeoutMs: number;
  readonly find: (name: string) => Reference<unknown>;
  readonly spawn: (child: Actor<unknown>, options: SpawnOptions) => Promise<Life>;
}

interface Stoppable {
  leave(end: End): void;
  end(): Promise<void>;
}

export function lifeOf(context: Stoppable, over: Promise<void>, { clock, stopTimeoutMs }: Environment): Life {
  let wasStopped = false;
  const exited = over.then(
    (): ExitReason => ({ kind: wasStopped ? 'shutdown' : 'normal' }),
    (error: unknown): ExitReason => ({ kind: 'crashed', error: toError(error) }),
  );
  const stop = async (end: End) => {
    wasStopped = true;
    context.leave(end);
    await within(stopTimeoutMs, exited, clock).catch(() => context.end());
  };
  return { exited, stop };
}
