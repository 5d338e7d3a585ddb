// Ends a handling whose handlers are the listeners of an event. An emitter drops what they return.

import type { Handling } from './handling.ts';
import type { Handoffs } from './handoffs.ts';
import type { CallObserver } from './items.ts';

/** To be called right before the event is emitted. The handling lasts until the first promise of its listeners has settled. */
export function observeListeners({ settlements }: Handoffs, handling: Handling): Required<CallObserver> {
  const promiseOfListener = settlements.captureWork();
  return {
    returned() {
      const promise = promiseOfListener();
      handling.returned();
      return promise;
    },
    fulfilled: () => handling.fulfilled(),
    rejected: (error) => handling.rejected(error),
    lost: () => handling.lost(),
  };
}
