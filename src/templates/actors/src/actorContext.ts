// The context of one life of an actor. Timers, children and stashed messages end with it.

import { within } from './clock.ts';
import type { Behavior, Context } from './context.ts';
import { messageOf } from './errors.ts';
import type { Actor, End, Environment, Life } from './life.ts';
import type { Mailbox } from './mailbox.ts';
import { checkName } from './names.ts';
import type { SpawnOptions } from './options.ts';
import type { Reference } from './reference.ts';
import { replyOf } from './reply.ts';

export class ActorContext<State, Message> implements Context<State, Message> {
  behavior: Behavior<State, Message>;
  readonly mailbox: Mailbox<Message>;
  readonly #environment: Environment;
  readonly #aborter = new AbortController();
  readonly #timers = new Set<() => void>();
  readonly #children = new Set<Life>();
  #end: End | undefined;
  #current: Message | undefined;
  #stashed: Message[] = [];

  constructor(behavior: Behavior<State, Message>, environment: Environment) {
    this.behavior = behavior;
    // Actors are found by name at run time, so the type of their messages can only be asserted.
    this.mailbox = environment.mailbox as Mailbox<Message>;
    this.#environment = environment;
  }

  get self(): Reference<Message> {
    return this.#environment.self;
  }

  get signal(): AbortSignal {
    return this.#aborter.signal;
  }

  readonly find = <Other>(name: string): Reference<Other> => this.#environment.find(name);

  readonly spawn = async <Other>(child: Actor<Other>, options: SpawnOptions): Promise<Reference<Other>> => {
    checkName(options.name);
    const name = `${this.self.name}/${options.name}`;
    const life = await this.#environment.spawn(child, { ...options, name });
    this.#children.add(life);
    void life.exited.then(() => this.#children.delete(life));
    if (this.signal.aborted) await life.stop('afterMessage');
    return this.find(name);
  };

  readonly become = (behavior: Behavior<State, Message>): void => {
    this.behavior = behavior;
  };

  readonly stash = (): void => {
    this.#stashed.push(this.#current as Message);
  };

  readonly unstash = (): void => {
    this.mailbox.putBack(this.#stashed.splice(0));
  };

  readonly after = (delayMs: number, message: Message): (() => void) => {
    const cancel = this.#environment.clock.after(delayMs, () => {
      this.#timers.delete(cancel);
      if (!this.signal.aborted) void this.self.tell(message);
    });
    this.#timers.add(cancel);
    return cancel;
  };

  readonly stop = (): void => this.leave('afterMessage');

  // The rest is called by the system.

  get isOver(): boolean {
    return this.#end !== undefined && (this.#end === 'afterMessage' || this.mailbox.size === 0);
  }

  leave(end: End): void {
    this.#end = end;
    this.mailbox.wake();
  }

  take(): Message {
    this.#current = this.mailbox.take();
    return this.#current;
  }

  /** Limits how long the behavior may take. */
  inTime(next: State | Promise<State>): State | Promise<State> {
    const { clock, messageTimeoutMs } = this.#environment;
    return next instanceof Promise ? within(messageTimeoutMs, next, clock) : next;
  }

  /** If the actor crashes while it handles a request, the sender doesn't have to wait for the deadline. */
  failRequest(error: unknown): void {
    replyOf(this.#current)?.fail({ code: 'crashed', actor: this.self.name, details: messageOf(error) });
  }

  /** Ends everything that belongs to this life. Then calls the `stop` of the definition, which can hang. */
  async release(stop: () => void | Promise<void>): Promise<void> {
    const { clock, stopTimeoutMs } = this.#environment;
    await this.end();
    await within(stopTimeoutMs, Promise.resolve(stop()), clock);
  }

  async end(): Promise<void> {
    const end = this.#end ?? 'afterMessage';
    this.stop();
    this.#aborter.abort();
    for (const cancel of this.#timers) cancel();
    this.unstash();
    for (const child of [...this.#children].reverse()) await child.stop(end);
  }
}
