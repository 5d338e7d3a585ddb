// Starts the handling of a message that the user's own function takes, by `for await` or `await`, at the moment when that function resumes.

import { guarded } from '../../base/guard.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { isObject } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { TaskObserver } from '../../recording/taskRecorder.ts';
import type { Handling } from './handling.ts';
import type { CallObserver } from './items.ts';
import { part } from './libraryProbes.ts';

/** Tasks are the ids that the probes of async functions pass. */
export class Takers implements TaskObserver {
  readonly #recorder: Recorder;
  /** By iterable: the task that loops over it. */
  readonly #loops = new SafeWeakMap<object, number>();
  /** By task: starts the next round of its loop. */
  readonly #rounds = new Map<number, () => void>();
  readonly #offers = new SafeWeakMap<object, () => Handling>();
  /** A string has no identity, so its offer lasts only until the program is idle. */
  readonly #offeredTexts = new Map<unknown, () => Handling>();
  /** By task: what it has taken with `await`. */
  readonly #taken = new Map<number, Handling>();
  #lastResumed = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  /** To be called before the program gets an iterable of the library. */
  enable(): void {
    this.#recorder.taskObserver = this;
  }

  /** A generator yields `message`. The result observes that `yield`. Without a loop of the user, the message is offered. */
  yielding(iterable: object, message: object, start: () => Handling): CallObserver | undefined {
    const task = this.#loops.get(iterable);
    if (task === undefined) return this.offer(message, start);
    let handling: Handling | undefined;
    this.#rounds.set(task, () => {
      handling = start();
    });
    const leave = (): Handling | undefined => {
      this.#rounds.delete(task);
      handling?.returned();
      return handling;
    };
    return { fulfilled: () => leave()?.fulfilled(), rejected: (error) => leave()?.rejected(error), lost: () => leave()?.lost() };
  }

  /** The first function that gets `value` from an `await` handles it, until it ends or asks for more. */
  offer(value: unknown, start: () => Handling): undefined {
    this.#offersOf(value).set(value as object, start);
  }

  isOffered(value: unknown): boolean {
    return this.#offersOf(value).has(value as object);
  }

  /** The library has converted an offered value. */
  replaceOffer(value: unknown, converted: unknown): void {
    this.offer(converted, this.#withdraw(value));
  }

  forgetTexts(): void {
    this.#offeredTexts.clear();
  }

  /** The function that has resumed last asks for more. */
  asksForMore(): void {
    this.#taken.get(this.#lastResumed)?.returned();
    this.exiting(this.#lastResumed);
  }

  looping(task: number, iterable: unknown): void {
    if (isObject(iterable)) this.#loops.set(iterable, task);
  }

  resumed(task: number, value: unknown): void {
    this.#lastResumed = task;
    const round = this.#rounds.size === 0 ? undefined : this.#rounds.get(task);
    if (round !== undefined) {
      this.#rounds.delete(task);
      guarded(part, round);
    }
    if (this.isOffered(value)) guarded(part, () => this.#take(task, value));
  }

  throwing(task: number): void {
    const handling = this.#taken.size === 0 ? undefined : this.#taken.get(task);
    if (handling !== undefined) guarded(part, () => handling.rejected(undefined));
  }

  exiting(task: number): void {
    const handling = this.#taken.size === 0 ? undefined : this.#taken.get(task);
    if (handling === undefined) return;
    this.#taken.delete(task);
    guarded(part, () => handling.fulfilled());
  }

  #take(task: number, value: unknown): void {
    const start = this.#withdraw(value);
    this.exiting(task);
    if (this.#recorder.hasFullDetail) this.#recorder.observe('callTakes', 0, { activity: this.#recorder.lastActivity + 1 });
    this.#taken.set(task, start());
  }

  #withdraw(value: unknown): () => Handling {
    const offers = this.#offersOf(value);
    const start = offers.get(value as object)!;
    offers.delete(value as object);
    return start;
  }

  #offersOf(
    value: unknown,
  ): Pick<Map<object, () => Handling>, 'has' | 'get' | 'delete'> & { set(value: object, start: () => Handling): unknown } {
    return isObject(value) ? this.#offers : this.#offeredTexts;
  }
}
