// Passes one kind of event from its source to the features that listen to it.

import { fail, guarded, type Part } from './guard.ts';

/** The listeners of an event, and of those that it causes, share one stack. That is null until the first of them needs it. */
export const currentEvent: { stack: readonly object[] | null | undefined } = { stack: undefined };

export class Topic<Args extends unknown[]> {
  readonly #listeners: { readonly part: Part; readonly listener: (...args: unknown[]) => unknown }[] = [];

  listen(part: Part, listener: (...args: Args) => unknown): void {
    this.#listeners[this.#listeners.length] = { part, listener: listener as () => unknown };
  }

  /** A listener that fails does not keep the event from the others. @returns whether any of them has returned true */
  publish<Given extends Args>(...args: Given): boolean;
  publish(a?: unknown, b?: unknown, c?: unknown, d?: unknown, e?: unknown): boolean {
    const listeners = this.#listeners;
    const isOutermost = currentEvent.stack === undefined;
    let isTrue = false;
    if (isOutermost) currentEvent.stack = null;
    try {
      for (let at = 0; at < listeners.length; at++) {
        const { part, listener } = listeners[at]!;
        // Not through `guarded`, which would add a call to each event and a frame to each stack.
        try {
          if (listener(a, b, c, d, e) === true) isTrue = true;
        } catch (error) {
          guarded(part, fail, part, error);
        }
      }
    } finally {
      if (isOutermost) currentEvent.stack = undefined;
    }
    return isTrue;
  }
}
