// The wrappers of `emit` and `on`, through which the events of all emitters pass.

import { lowerLimit, raiseLimit } from '../../base/stackTraceLimit.ts';
import type { EmitterThings } from '../history/streamHistory.ts';
import type { ListenerCounts } from '../history/listenerCounts.ts';
import type { MissedEvents } from './missedEvents.ts';
import type { Patch } from './tools.ts';

// Captured at startup, because the program may replace it.
const { apply } = Reflect;

export function patchEvents(prototype: object, patch: Patch, missed: MissedEvents, things: EmitterThings, counts: ListenerCounts): void {
  patch(prototype, 'emit', (emit) => ({
    method(this: object, event, first, second) {
      try {
        things.emitting(this, event, first, second);
      } catch {
        // The stack is full.
      }
      const limit = raiseLimit();
      let wasHeard: unknown;
      try {
        // biome-ignore lint/complexity/noArguments: a rest parameter would be allocated for each call
        wasHeard = apply(emit, this, arguments);
      } finally {
        lowerLimit(limit);
      }
      try {
        if (wasHeard === false) missed.unheard(this, event);
      } catch {
        // The stack is full.
      }
      return wasHeard;
    },
  }));
  for (const name of ['on', 'addListener', 'prependListener'])
    patch(prototype, name, (add) => ({
      method(this: object, event) {
        try {
          if (typeof event === 'string') {
            missed.listening(this, event);
            things.listening(this, event);
            counts.adding(this, event);
          }
        } catch {
          // It only resembles an object of Node.js.
        }
        // biome-ignore lint/complexity/noArguments: a rest parameter would be allocated for each call
        return apply(add, this, arguments);
      },
    }));
}
