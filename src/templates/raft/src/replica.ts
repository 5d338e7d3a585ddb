// Runs the Raft algorithm: does what it asks for with a real clock, disk, network and state machine.

import type { Clock } from './clock.ts';
import type { Entry, Message } from './core/messages.ts';
import type { Output, RaftOptions, RaftState, SavedState } from './core/state.ts';
import { createNode, type Input, step } from './core/step.ts';
import { type Answer, Store } from './kv/store.ts';
import type { StateMachine } from './stateMachine.ts';
import type { Storage } from './storage/storage.ts';

export interface ReplicaEvents {
  readonly send: (message: Message) => void;
  /** Called after every step, before anything else happens. */
  readonly stepped: (output: Output) => void;
  /** Called when the store has executed an entry. Only commands have answers. */
  readonly applied: (entry: Entry, answer: Answer | null) => void;
  /** Called when the store contains everything that a read has to see. */
  readonly readable: (id: number) => void;
}

export class Replica {
  readonly store: Store;
  readonly node: RaftState;
  readonly #storage: Pick<Storage, 'write' | 'needsSnapshot'>;
  readonly #clock: Clock;
  readonly #events: ReplicaEvents;
  readonly #inputs: Input[] = [];
  #isStepping = false;
  #cancelTimer = (): void => {};
  #timerMs = Number.POSITIVE_INFINITY;

  constructor(
    options: RaftOptions & { readonly machine?: StateMachine },
    saved: SavedState,
    storage: Pick<Storage, 'write' | 'needsSnapshot'>,
    clock: Clock,
    events: ReplicaEvents,
  ) {
    this.node = createNode(options, saved, clock.nowMs());
    this.store = new Store(options.machine);
    this.store.restore(saved.snapshot.state);
    this.#storage = storage;
    this.#clock = clock;
    this.#events = events;
    this.#setTimer();
  }

  /** What one step causes in this server itself, such as a message to itself, is the input of the next one. */
  step(input: Input): void {
    this.#inputs.push(input);
    if (this.#isStepping) return;
    this.#isStepping = true;
    for (let next = this.#inputs.shift(); next !== undefined; next = this.#inputs.shift()) {
      this.#handle(step(this.node, next, this.#clock.nowMs()));
    }
    this.#isStepping = false;
    this.#setTimer();
    this.#takeSnapshot();
  }

  stop(): void {
    this.#cancelTimer();
    this.#timerMs = Number.NEGATIVE_INFINITY;
  }

  #handle(output: Output): void {
    this.#events.stepped(output);
    for (const message of output.send) this.#send(message);
    this.#storage.write(output.write, () => {
      for (const message of output.sendAfterWrite) this.#send(message);
    });
    if (output.restore !== null) this.store.restore(output.restore.state);
    for (const entry of output.apply) {
      this.#events.applied(entry, entry.kind === 'command' ? this.store.apply(entry.command) : null);
    }
    for (const id of output.answerReads) this.#events.readable(id);
  }

  #send(message: Message): void {
    if (message.to === this.node.options.id) this.step({ kind: 'message', message });
    else this.#events.send(message);
  }

  /** The due time mostly moves into the future. Then the timer fires too early once, which costs less than a new timer for every message. */
  #setTimer(): void {
    if (this.node.dueMs >= this.#timerMs) return;
    this.#cancelTimer();
    this.#timerMs = this.node.dueMs;
    this.#cancelTimer = this.#clock.after(Math.max(0, this.node.dueMs - this.#clock.nowMs()), () => {
      this.#timerMs = Number.POSITIVE_INFINITY;
      if (this.#clock.nowMs() >= this.node.dueMs) this.step({ kind: 'timeout' });
      else this.#setTimer();
    });
  }

  #takeSnapshot(): void {
    const { commitIndex: index, log } = this.node;
    if (!this.#storage.needsSnapshot || index === log.snapshot.lastIncludedIndex) return;
    this.step({ kind: 'snapshot', index, state: this.store.save() });
  }
}
