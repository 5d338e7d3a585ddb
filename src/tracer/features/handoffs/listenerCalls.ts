// Ends a handling whose handlers are the listeners of an event. An emitter drops what they return.

import type { Handling } from './handling.ts';
import type { Handoffs } from './handoffs.ts';
import type { CallObserver } from './items.ts';
import type { Work } from './settlements.ts';

/**
 * To be called right before the event is emitted. The handling lasts until the first promise of its listeners has settled. The
 * rejection of an async function is a failure. Any other promise may only be a signal, so the end of its chain decides.
 */
export function observeListeners({ settlements }: Handoffs, handling: Handling): Required<CallObserver> {
  const workOfListeners = settlements.captureWork();
  let work: Work | undefined;
  return {
    returned() {
      work = workOfListeners();
      handling.returned();
      return work?.promise;
    },
    fulfilled: () => handling.fulfilled(),
    rejected(error) {
      const endOfChain = work?.findEndOfChain(error);
      if (endOfChain === undefined) handling.rejected(error);
      else settlements.follow(endOfChain, handling);
    },
    lost: () => handling.lost(),
  };
}
